import type { FaultFreePeriod } from '../invariants/consumer-offsets.ts';
import { type TimedEvent, isProcessFault } from './events.ts';

/** Returns the periods in which none of these brokers, and no link between two of them, had a fault. */
export function faultFreePeriods(timeline: readonly TimedEvent[], brokers: ReadonlySet<string>): FaultFreePeriod[] {
  const broken = new Set<string>();
  const times: FaultFreePeriod[] = [];
  let fromMs: number | null = null;
  for (const event of timeline) {
    const faults = faultsOf(event, brokers).filter(({ what, ends }) => !ends || broken.has(what));
    if (faults.length === 0) continue;
    if (fromMs !== null) times.push({ fromMs, untilMs: event.atMs });
    for (const { what, ends } of faults) {
      if (ends) broken.delete(what);
      else broken.add(what);
    }
    fromMs = broken.size === 0 ? event.atMs : null;
  }
  return fromMs === null ? times : [...times, { fromMs, untilMs: Infinity }];
}

interface Fault {
  readonly what: string;
  readonly ends: boolean;
}

/**
 * The faults that an event starts or ends. A starting broker does not replicate yet, so it counts as faulty until a
 * NameServer lists it.
 */
function faultsOf(event: TimedEvent, brokers: ReadonlySet<string>): Fault[] {
  if (event.kind === 'route')
    return [event.master, ...event.slaves].map((name) => ({ what: `${name} joins`, ends: true }));
  if (event.kind === 'fault') {
    const isCoveredElsewhere = isProcessFault(event) || !brokers.has(event.server);
    return isCoveredElsewhere ? [] : [{ what: `${event.server} ${event.fault}`, ends: event.what === 'mended' }];
  }
  if (event.kind === 'link') {
    const isWithin = event.link.every((name) => brokers.has(name));
    return isWithin ? [{ what: event.link.join(' '), ends: event.what === 'healed' }] : [];
  }
  if (event.kind !== 'process' || !brokers.has(event.process) || event.what === 'serves') return [];
  const { process, what } = event;
  const isAway = { what: `${process} is down`, ends: what === 'started' || what === 'SIGCONT' };
  return what === 'started' ? [isAway, { what: `${process} joins`, ends: false }] : [isAway];
}
