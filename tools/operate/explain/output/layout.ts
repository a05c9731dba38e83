import { oneLine } from '../../../base/text/one-line.ts';
import type { QuotedLine } from '../input/evidence.ts';

const shownMax = 200;
export const quoteIndent = ' '.repeat(10);

export function quoteLogLines(places: readonly QuotedLine[]): string {
  const lines = places.map(({ file, line, text }) => {
    const shown = oneLine(text);
    return `\n${quoteIndent}${oneLine(file)}:${line}  ${shown.length > shownMax ? `${shown.slice(0, shownMax)} …` : shown}`;
  });
  return [...new Set(lines)].join('');
}

export function section(title: string, entries: readonly string[]): string {
  return entries.length === 0 ? '' : [title, ...entries.map((entry) => `  ${entry}`)].join('\n');
}
