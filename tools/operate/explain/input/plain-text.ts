const escape = '\u001b';
const colors = new RegExp(String.raw`${escape}\[[\d;]*[mK]`, 'g');

/** What web pages and chat programs put in place of plain characters. */
const substitutes: readonly (readonly [RegExp, string])[] = [
  [/[\u00a0\u2000-\u200a\u202f\u205f\u3000]|&(?:nbsp|#160|#x[aA]0);/g, ' '],
  [/[\u00ad\u200b-\u200f\u2060\ufeff]/g, ''],
  [/[\u2010-\u2013]/g, '-'],
  [/[\u2018\u2019]|&(?:apos|#0?39|#x27);/g, "'"],
  [/[\u201c\u201d]|&(?:quot|#34|#x22);/g, '"'],
  [/&lt;/g, '<'],
  [/&gt;/g, '>'],
  // Markdown's escapes. A backslash after a drive letter belongs to a Windows path.
  [/\\(?=[[\]_])(?<!\b[A-Za-z]:\\\S{0,260})/g, ''],
];
const anySubstitute = new RegExp(substitutes.map(([{ source }]) => source).join('|'));

/**
 * Matches a logged setting, in which a stray character comes from the configuration, and a JSON line, which a replaced
 * quote would break. The message in a JSON line is converted after parsing.
 */
const verbatim = /^(?:[ -~]{1,200} - )?\w+ *=|^\{"/;

/** Log lines as their process wrote them, without what a terminal or a web page changed. */
export function plainText(text: string): string {
  const lines = text.includes(escape) ? text.replaceAll(colors, '') : text;
  return anySubstitute.test(lines) ? lines.split('\n').map(plainLine).join('\n') : lines;
}

function plainLine(line: string): string {
  if (!anySubstitute.test(line) || verbatim.test(line)) return line;
  return substitutes.reduce((text, [pattern, plain]) => text.replaceAll(pattern, plain), line);
}
