import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';

/**
 * Breaks a text between words into lines of at most `width` columns. A longer word, such as a path, is not split, except
 * in Chinese, which has no spaces between its words.
 */
export function wrapLines(text: string, width: number): string[] {
  return wrapAnsi(text, width, { hard: /\p{Script=Han}/u.test(text) }).split('\n');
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
    return stringWidth(line) <= columns ? line : indent + wrapWithIndent(rest, columns - hanging.length, hanging);
  });
}
