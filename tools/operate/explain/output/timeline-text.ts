import { countWithNoun, secondsText } from '../../../base/text/units.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import type { ClockSkew } from '../timeline/clocks.ts';
import { clockTimeText, dateText, type LoggedEvent } from '../timeline/cluster-logs.ts';
import type { FixedMaster } from '../timeline/fixed-roles.ts';
import { type GroupTimeline, masterChanges, type LogTimeline } from '../timeline/timeline.ts';
import { quoteLogLines, formatSection } from './layout.ts';

/** If a group had more failovers than this, the summary lists only the last one. */
const listedMax = 4;
const lossTitle = 'acknowledged messages may have been lost';

/** Summarizes a group in one line: `broker-a had 2 failovers, starting from …: at 14:02:11 … took over because …` */
export function groupSummary(group: GroupTimeline): string {
  const { name, fixed, losses } = group;
  if (fixed !== null) return toPrintableLine(`${name} has fixed roles: ${fixedSummary(fixed)}`);
  const [first, ...changes] = masterChanges(group);
  if (first === undefined) return `${toPrintableLine(name)}: these logs do not show which broker was master.`;
  const loss = losses.length === 0 ? '' : ` In ${countWithNoun(losses.length, 'place')}, ${lossTitle}.`;
  const isElected = first.cause !== null && first.cause !== 'first';
  const election = `${first.master} was elected at ${clockTimeText(first.atMs)} (${first.why}). These logs show no earlier master.`;
  if (changes.length === 0)
    return toPrintableLine(
      isElected ? `${name}: ${election}${loss}` : `${name} had one master: ${first.master}.${loss}`,
    );
  const isOneDay = dateText(first.atMs) === dateText(changes.at(-1)!.atMs);
  const failovers = changes.map(({ atMs, master, cause, why }) => {
    return `${isOneDay ? '' : `on ${dateText(atMs)} `}at ${clockTimeText(atMs)} ${master} took over${cause === 'unknown' ? `: ${why}` : ` because ${why}`}`;
  });
  const listed = failovers.length > listedMax ? `the last time ${failovers.at(-1)}` : failovers.join('; ');
  return toPrintableLine(
    `${name} had ${countWithNoun(changes.length, 'failover')}, starting from ${first.master}: ${listed}.${loss}`,
  );
}

function fixedSummary({ address, absences }: FixedMaster): string {
  const [first, ...more] = absences;
  if (first === undefined) return `${address} was master throughout.`;
  const others = more.length === 0 ? '' : `, and ${more.length} more times`;
  const until = first.backMs === null ? 'onwards and did not return' : `to ${clockTimeText(first.backMs)}`;
  return `its master ${address} was unavailable from ${clockTimeText(first.atMs)} ${until}${others}, because it ${first.reason}. No slave took over.`;
}

/**
 * Returns the report's sections for the timeline of each broker group, possible message losses, and clock skew.
 * @param isVerbose if false, events that lost no messages are left out; `groupSummary` summarizes them
 */
export function timelineSections({ groups, otherLosses, clocks }: LogTimeline, isVerbose: boolean): string[] {
  return [
    ...groups.flatMap((group) => groupSections(group, isVerbose)),
    formatSection(`Unidentified brokers: where ${lossTitle}`, byDay(otherLosses)),
    formatSection('Clock skew', clocks.map(clockText)),
  ];
}

function groupSections({ name, terms, fixed, setChanges, losses }: GroupTimeline, isVerbose: boolean): string[] {
  const masters = terms.map(({ atMs, places, master, epoch, why }) => {
    return { atMs, places, text: `${master} is master, epoch ${epoch}: ${why}` };
  });
  const events = [...masters, ...(fixed?.absences ?? []), ...setChanges].sort((a, b) => a.atMs - b.atMs);
  return [
    formatSection(toPrintableLine(name), isVerbose ? byDay(events) : []),
    formatSection(`${toPrintableLine(name)}: where ${lossTitle}`, byDay(losses)),
  ];
}

function byDay(events: readonly LoggedEvent[]): string[] {
  return events.flatMap(({ atMs, text, places }, i) => {
    const isNew = i === 0 || dateText(events[i - 1]!.atMs) !== dateText(atMs);
    return [
      ...(isNew ? [dateText(atMs)] : []),
      `${clockTimeText(atMs)}  ${toPrintableLine(text)}${quoteLogLines(places)}`,
    ];
  });
}

function clockText({ source, aheadMs }: ClockSkew): string {
  return `${toPrintableLine(source)} is ${secondsText(Math.abs(aheadMs), 0)} ${aheadMs > 0 ? 'ahead' : 'behind'}; its times are corrected in the timeline`;
}
