/** A word longer than `width`, such as a path, stays whole. */
export function wrapLines(text: string, width: number): string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const last = lines.at(-1)!;
    if (last !== '' && last.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = last === '' ? word : `${last} ${word}`;
  }
  return lines;
}

export function wrap(text: string, width: number, indent: string): string {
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
    return line.length <= columns ? line : indent + wrap(rest, columns - hanging.length, hanging);
  });
}
