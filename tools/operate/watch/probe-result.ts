import { escapeUnprintable } from '../../base/text/printable.ts';
import { countWithNoun, secondsText } from '../../base/text/units.ts';
import type { Verdict } from '../../base/verdict.ts';
import { localTimeText } from './events.ts';
import type { SingleOutage } from './outages.ts';
import type { ReadBackResult } from './read-back.ts';

/** What the probe found in a whole run of `watch`. */
export interface ProbeResult {
  readonly atMs: number;
  readonly groups: readonly ReadBackResult[];
  /** The latest outages, oldest first. */
  readonly outages: readonly SingleOutage[];
  /** The number of earlier outages, which were not kept. */
  readonly omittedOutages: number;
}

const printedOutages = 20;

const sum = (counts: Iterable<number>): number => [...counts].reduce((a, b) => a + b, 0);
const isoTime = (ms: number): string => new Date(ms).toISOString();

export function totalsOf(groups: readonly ReadBackResult[]) {
  return {
    acknowledged: sum(groups.map(({ acknowledged }) => acknowledged)),
    lost: sum(groups.map(({ lost }) => lost.length)),
    duplicated: sum(groups.map(({ duplicated }) => duplicated)),
    unchecked: sum(groups.flatMap(({ unchecked }) => [...unchecked.values()])),
  };
}

function totalsText(groups: readonly ReadBackResult[]): string {
  const { acknowledged, lost, duplicated, unchecked } = totalsOf(groups);
  const start = `${countWithNoun(acknowledged, 'message')} acknowledged`;
  if (acknowledged === 0) return `${start}, so loss was not checked.`;
  if (unchecked === acknowledged) return `${start}; none could be checked.`;
  const found = `${lost === 0 ? '0 lost' : `${lost} LOST`}, ${duplicated} duplicated`;
  return unchecked === 0 ? `${start}: ${found}.` : `${start}; ${unchecked} not checked. Of the others: ${found}.`;
}

export function probeResultLines({ groups, outages, omittedOutages }: ProbeResult): string[] {
  const printed = outages.slice(-printedOutages);
  const earlier = omittedOutages + outages.length - printed.length;
  const outageLines = printed.map(({ group, what, beganMs, ms, isOpen, failure }) => {
    return `  ${localTimeText(beganMs)} ${group}: no ${what} for ${secondsText(ms)}${isOpen ? ' so far' : ''} (${failure.text})`;
  });
  const groupLines = groups.flatMap(({ group, lost, duplicated, unchecked }) => [
    ...(lost.length === 0
      ? []
      : [
          `  ${group}: ${lost.length} lost, acknowledged from ${localTimeText(lost[0]!.atMs)} to ${localTimeText(lost.at(-1)!.atMs)}`,
        ]),
    ...(duplicated === 0 ? [] : [`  ${group}: ${duplicated} stored more than once`]),
    ...Array.from(unchecked, ([reason, count]) => `  ${group}: ${count} not checked: ${reason}`),
  ]);
  return [
    ...(printed.length === 0 ? [] : [earlier === 0 ? 'Outages:' : `Outages, after ${earlier} earlier ones:`]),
    ...outageLines,
    totalsText(groups),
    ...groupLines,
  ].map(escapeUnprintable);
}

export function probeResultJson({ atMs, groups, outages, omittedOutages }: ProbeResult, { outcome }: Verdict): string {
  return JSON.stringify({
    time: isoTime(atMs),
    event: 'summary',
    about: 'probe',
    text: totalsText(groups),
    outcome,
    ...totalsOf(groups),
    groups: groups.map((group) => ({
      group: group.group,
      ...totalsOf([group]),
      lostMessages: group.lost.map(({ queueId, queueOffset, atMs: sentMs }) => ({
        time: isoTime(sentMs),
        queueId,
        queueOffset,
      })),
      uncheckedReasons: [...group.unchecked.keys()],
    })),
    outages: outages.map(({ group, what, beganMs, ms, isOpen, failure }) => {
      return { group, what, began: isoTime(beganMs), ms, ongoing: isOpen, cause: failure.cause };
    }),
    omittedOutages,
  });
}
