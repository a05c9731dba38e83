import { oneLine } from '../../../base/text/one-line.ts';
import type { LogEvidence, QuotedLine } from '../input/evidence.ts';

const shownMax = 200;
const skippedMax = 10;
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

/** A line for each file or member that was not read. Members that are not logs share one, since there can be thousands. */
export function unreadLines({ problems, skipped }: Pick<LogEvidence, 'problems' | 'skipped'>): string[] {
  const more = skipped.length > skippedMax ? ` and ${skipped.length - skippedMax} more, which --json lists` : '';
  const others = `not read, because the name has no .log, .out or .txt: ${skipped.slice(0, skippedMax).join(', ')}${more}`;
  return [...problems, ...(skipped.length === 0 ? [] : [others])].map(oneLine);
}
