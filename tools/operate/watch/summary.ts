import { toPrintableLine } from '../../base/text/one-line.ts';
import { groupsOf } from '../../model/cluster/groups.ts';
import { allServers, isResponding, type Snapshot } from '../../model/cluster/snapshot.ts';
import { type UncheckedItem, uncheckedKey } from '../../model/cluster/unchecked.ts';
import type { WatchEvent } from './events.ts';
import { type ProbeOutage } from './outages.ts';
import { countWithNoun, secondsText } from '../../base/text/units.ts';
import type { WatchVerdict } from './verdict.ts';

/** Counts the events of a `watch` run. The events themselves are not kept, because `watch` can run for weeks. */
export class EventTally {
  events = 0;
  readonly #lastMasters = new Map<string, unknown>();
  /** How often the master of each group changed to another broker. */
  readonly masters = new Map<string, number>();
  /** Everything that could not be checked at some point, with the latest reason. */
  readonly unchecked = new Map<string, UncheckedItem>();

  addUnchecked(unchecked: readonly UncheckedItem[]): void {
    for (const entry of unchecked) this.unchecked.set(uncheckedKey(entry), entry);
  }

  add(events: readonly WatchEvent[]): void {
    this.events += events.length;
    for (const { event, about, facts } of events) {
      if (event !== 'master') continue;
      // The same broker becoming master again after a period without a master is not a change of master.
      const former = facts.former ?? this.#lastMasters.get(about);
      this.#lastMasters.set(about, facts.master ?? former);
      if (facts.master !== null && facts.master !== former) this.masters.set(about, (this.masters.get(about) ?? 0) + 1);
    }
  }
}

export function watchSummary(
  watchedMs: number,
  last: Snapshot,
  { events, masters, unchecked }: EventTally,
  outages: readonly ProbeOutage[] | null,
  { lost, isIncomplete }: WatchVerdict,
): string[] {
  const changes = groupsOf(last).flatMap(({ name, master, record }) => {
    const count = masters.get(name);
    if (count === undefined) return [];
    const times = count === 1 ? 'once' : `${count} times`;
    return [
      `${name} changed its master ${times}: now ${master?.address ?? 'none'}${record === undefined ? '' : `, epoch ${record.masterEpoch}`}.`,
    ];
  });
  const silent = allServers(last)
    .filter((server) => !isResponding(server))
    .map(({ address }) => address);
  const stopped = (outages ?? []).map(({ group, what, times, ms, longestMs, isOpen, isReadOnly }) => {
    if (isOpen)
      return `${group}: ${what} has been stopped for ${secondsText(ms)}${isReadOnly ? ': no writable queue' : ''}.`;
    const often = times === 1 ? '' : ` ${times} times,`;
    const longest = times === 1 ? '' : ` in total (longest: ${secondsText(longestMs)})`;
    return `${group}: ${what} stopped${often} for ${secondsText(ms)}${longest}.`;
  });
  const count = events === 0 ? 'nothing changed' : `${events} ${events === 1 ? 'event' : 'events'}`;
  const lasting = new Set(last.unchecked.map(uncheckedKey));
  const gaps = Array.from(unchecked, ([key, { subject, what, reason }]) => {
    return `Not checked${lasting.has(key) ? '' : ' for part of the time'}: ${subject} (${what}: ${reason})`;
  });
  const loss =
    lost === 0 ? '' : ` ${countWithNoun(lost, 'acknowledged message was', 'acknowledged messages were')} lost.`;
  const incomplete = isIncomplete ? ' The check is incomplete.' : '';
  const wasRead = ![...unchecked.values()].some(({ what }) => what === 'reading');
  return [
    `Watched for ${secondsText(watchedMs)}: ${count}.${loss}${incomplete}`,
    ...changes,
    ...(silent.length === 0 ? [] : [`No response from ${[...new Set(silent)].join(', ')}.`]),
    ...gaps,
    ...(outages?.length === 0 ? [`Sending ${wasRead ? 'and reading ' : ''}never stopped.`] : stopped),
  ].map(toPrintableLine);
}
