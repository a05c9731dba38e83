import { oneLine } from '../../../base/text/one-line.ts';
import { checkedReleases, type Unchecked, uncheckedInput } from '../diagnosis/coverage.ts';
import type { SignatureMatch } from '../diagnosis/course.ts';
import type { LogEvidence } from '../input/evidence.ts';
import type { Occurrences, QuotedLine } from '../input/quote.ts';
import { isReason } from '../input/reasons.ts';
import { clockTimeText, dateText } from '../timeline/cluster-logs.ts';

export const width = 110;
const shownMax = 200;
const skippedMax = 10;
export const quoteIndent = ' '.repeat(10);

export function quoteLogLines(places: readonly QuotedLine[]): string {
  const lines = places.map(({ file, line, text }) => {
    const shown = oneLine(text);
    // The end of an exception or a response often has the reason.
    const isCut = shown.length > shownMax && !isReason(shown);
    return `\n${quoteIndent}${oneLine(file)}:${line}  ${isCut ? `${shown.slice(0, shownMax)} …` : shown}`;
  });
  return [...new Set(lines)].join('');
}

export const linesOf = ({ places, laterReasons }: SignatureMatch): QuotedLine[] => [...places, ...laterReasons];

/** @param subject what was not checked, such as `This signature` */
export function uncheckedText({ release, isOtherClient }: Unchecked, subject: string): string {
  const { oldest, newest } = checkedReleases;
  const outside = [...(release === null ? [] : [`release ${release}`]), ...(isOtherClient ? ['this client'] : [])];
  const limit = `${subject} not checked on ${outside.join(' or ')}, so there may be other causes.`;
  if (uncheckedInput(release, isOtherClient) === null) return limit;
  return `${limit} Switchlab knows Apache's servers and Java remoting client, from ${oldest} to ${newest} at most.`;
}

export function occurrencesText({ count, atMs, lastMs }: Occurrences): string {
  const times = count === 1 ? 'once' : `${count} times`;
  if (atMs === null || lastMs === null) return times;
  const first = `${dateText(atMs)} ${clockTimeText(atMs)}`;
  if (lastMs - atMs < 1000) return `${times}, at ${first}`;
  return `${times}, from ${first} to ${dateText(lastMs) === dateText(atMs) ? '' : `${dateText(lastMs)} `}${clockTimeText(lastMs)}`;
}

export function section(title: string, entries: readonly string[]): string {
  return entries.length === 0 ? '' : [title, ...entries.map((entry) => `  ${entry}`)].join('\n');
}

/**
 * A line for each file or member that was not read. Members that are not logs share one, since there can be thousands.
 */
export function unreadLines({ problems, skipped }: Pick<LogEvidence, 'problems' | 'skipped'>): string[] {
  const more = skipped.length > skippedMax ? ` and ${skipped.length - skippedMax} more, which --json lists` : '';
  const others = `not read, because the name has no .log, .out or .txt: ${skipped.slice(0, skippedMax).join(', ')}${more}`;
  return [...problems, ...(skipped.length === 0 ? [] : [others])].map(oneLine);
}
