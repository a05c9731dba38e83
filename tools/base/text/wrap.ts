/**
 * Breaks a text between words into lines of at most `width` characters. A longer word, such as a path, is not split.
 */
export function wrapLines(text: string, width: number): string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const last = lines.at(-1)!;
    if (last !== '' && last.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = last === '' ? word : `${last} ${word}`;
  }
  return lines;
}

export function wrapWithIndent(text: string, width: number, indent: string): string {
  return wrapLines(text, width).join(`\n${indent}`);
}

/** Breaks each line between words, with a hanging indent. Text for a file or a pipe is unchanged. */
export function wrapForTerminal(
  text: string,
  { isTTY, columns }: Pick<NodeJS.WriteStream, 'isTTY' | 'columns'>,
): string {
  if (!isTTY || !columns) return text;
  return text.replaceAll(/^( *)(.*)$/gm, (line, indent: string, rest: string) => {
    const hanging = indent || '  ';
    return line.length <= columns ? line : indent + wrapWithIndent(rest, columns - hanging.length, hanging);
  });
}
