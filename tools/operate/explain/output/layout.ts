import { oneLine } from '../../../base/text/one-line.ts';
import type { QuotedLine } from '../input/evidence.ts';

/** Maximum number of characters shown of a log line. */
const shownMax = 200;
export const quoteIndent = ' '.repeat(10);

/** Formats log lines for quotation: indented, with file and line number, each preceded by a line break. */
export function quoteLogLines(places: readonly QuotedLine[]): string {
  const lines = places.map(({ file, line, text }) => {
    const shown = oneLine(text);
    return `\n${quoteIndent}${oneLine(file)}:${line}  ${shown.length > shownMax ? `${shown.slice(0, shownMax)} …` : shown}`;
  });
  return [...new Set(lines)].join('');
}

/** Formats a title with indented entries. Returns an empty string if there are no entries. */
export function section(title: string, entries: readonly string[]): string {
  return entries.length === 0 ? '' : [title, ...entries.map((entry) => `  ${entry}`)].join('\n');
}
