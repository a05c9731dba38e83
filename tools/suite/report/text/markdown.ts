const joined = (text: string) => text.trim().replaceAll(/\s*\n\s*/g, ' ');

/** Escapes untrusted text as one line of GitHub Markdown, so that it causes no formatting, @mention or #reference. */
export function markdownText(text: string): string {
  const plain = joined(text).replaceAll(/[\\`*_~&{}[\]<>|#]/g, (character) => `\\${character}`);
  return plain.replaceAll(/[@#]/g, (character) => `${character}<!-- -->`);
}

export function markdownCode(text: string): string {
  const fence = fenceOf(text, 1);
  const inner = joined(text);
  return /^`|`$|^$/.test(inner) ? `${fence} ${inner} ${fence}` : `${fence}${inner}${fence}`;
}

export function markdownCodeCell(text: string): string {
  return markdownCode(text.replaceAll('|', String.raw`\|`));
}

export function markdownCodeBlock(text: string, language = ''): string {
  const fence = fenceOf(text, 3);
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`;
}

/** A run of backticks that is longer than any in the text. */
function fenceOf(text: string, least: number): string {
  const longest = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  return '`'.repeat(Math.max(least, longest + 1));
}
