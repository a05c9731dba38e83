import { toPrintableLine } from '../../../base/text/one-line.ts';
import { checkedReleases, type UncheckedLogSource, uncheckedInput } from '../diagnosis/coverage.ts';
import type { SignatureMatch } from '../diagnosis/course.ts';
import type { LogEvidence } from '../input/evidence.ts';
import type { LogOccurrences, QuotedLine } from '../input/quote.ts';
import { hasExceptionOrResponse } from '../input/reasons.ts';
import { clockTimeText, dateText } from '../timeline/cluster-logs.ts';

export const explainTextWidth = 110;
const shownMax = 200;
const skippedMax = 10;
export const quoteIndent = ' '.repeat(10);

export function quoteLogLines(places: readonly QuotedLine[]): string {
  const lines = places.map(({ file, line, text }) => {
    const shown = toPrintableLine(text);
    // Never shorten an exception or a response, because the reason is often at its end.
    const isCut = shown.length > shownMax && !hasExceptionOrResponse(shown);
    return `\n${quoteIndent}${toPrintableLine(file)}:${line}  ${isCut ? `${shown.slice(0, shownMax)} …` : shown}`;
  });
  return [...new Set(lines)].join('');
}

export const quotedLinesOfMatch = ({ places, laterReasons }: SignatureMatch): QuotedLine[] => [
  ...places,
  ...laterReasons,
];

/**
 * Returns a caveat that the signatures were not checked on the log's release or client.
 * @param subject the start of the sentence, which names what was not checked, such as `This signature was`
 */
export function describeUncheckedSource({ release, isOtherClient }: UncheckedLogSource, subject: string): string {
  const { oldest, newest } = checkedReleases;
  const outside = [...(release === null ? [] : [`release ${release}`]), ...(isOtherClient ? ['this client'] : [])];
  const limit = `${subject} not checked on ${outside.join(' or ')}, so there may be other causes.`;
  if (uncheckedInput(release, isOtherClient) === null) return limit;
  return `${limit} Switchlab knows Apache's servers and Java remoting client, from ${oldest} to ${newest} at most.`;
}

export function occurrencesText({ count, atMs, lastMs }: LogOccurrences): string {
  const times = count === 1 ? 'once' : `${count} times`;
  if (atMs === null || lastMs === null) return times;
  const first = `${dateText(atMs)} ${clockTimeText(atMs)}`;
  if (lastMs - atMs < 1000) return `${times}, at ${first}`;
  return `${times}, from ${first} to ${dateText(lastMs) === dateText(atMs) ? '' : `${dateText(lastMs)} `}${clockTimeText(lastMs)}`;
}

export function formatSection(title: string, entries: readonly string[]): string {
  return entries.length === 0 ? '' : [title, ...entries.map((entry) => `  ${entry}`)].join('\n');
}

/**
 * Returns a message for each file or archive member that was not read. Members that are not logs share a single
 * message, since there can be thousands of them.
 */
export function describeUnreadFiles({ problems, skipped }: Pick<LogEvidence, 'problems' | 'skipped'>): string[] {
  const more = skipped.length > skippedMax ? ` and ${skipped.length - skippedMax} more, which --json lists` : '';
  const others = `not read, because the name has no .log, .out or .txt: ${skipped.slice(0, skippedMax).join(', ')}${more}`;
  return [...problems, ...(skipped.length === 0 ? [] : [others])].map(toPrintableLine);
}
