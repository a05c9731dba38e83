const escape = '\u001b';
const colors = new RegExp(String.raw`${escape}\[[\d;]*[mK]`, 'g');

/**
 * Patterns for the characters and HTML entities that web pages and chat programs put in place of plain characters, each
 * with the original text.
 */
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
 * Matches the lines that must not be converted: a logged setting, in which an unusual character really comes from the
 * configuration, and a JSON line, which replacing a quote would break. The message in a JSON line is converted after
 * parsing.
 */
const verbatim = /^(?:[ -~]{1,200} - )?\w+ *=|^\{"/;

/**
 * Restores log lines to what their process wrote, by removing terminal color codes and undoing the substitutions of web
 * pages.
 */
export function restorePlainText(text: string): string {
  const lines = text.includes(escape) ? text.replaceAll(colors, '') : text;
  return anySubstitute.test(lines) ? lines.split('\n').map(plainLine).join('\n') : lines;
}

function plainLine(line: string): string {
  if (!anySubstitute.test(line) || verbatim.test(line)) return line;
  return substitutes.reduce((text, [pattern, plain]) => text.replaceAll(pattern, plain), line);
}
