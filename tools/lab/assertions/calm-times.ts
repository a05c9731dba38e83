import type { CalmTime } from '../check/progress.ts';
import { starvation } from '../../base/waiting/starvation.ts';
import { isOfProcess, type Timed } from '../run/timeline.ts';
import type { Trial } from '../trial/trial.ts';

/** Times in which all brokers of a trial's group that had started ran as its members, and reached each other. */
export function calmTimesOf({ cluster, group }: Trial): CalmTime[] {
  const times = calmTimes(cluster.observer.history, new Set(cluster.replicas(group).map(({ name }) => name)));
  return times.map(({ fromMs, untilMs }) => ({ fromMs, untilMs, stretch: starvation.stretchIn(fromMs, untilMs) }));
}

/** The same by a timeline. Whatever the lab does to one of these brokers, or to a link between two, ends a calm time. */
export function calmTimes(timeline: readonly Timed[], brokers: ReadonlySet<string>): CalmTime[] {
  const broken = new Set<string>();
  const times: CalmTime[] = [];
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

/** What an event breaks or fixes. A broker that starts copies nothing yet: it is a member once a NameServer lists it. */
function faultsOf(event: Timed, brokers: ReadonlySet<string>): Fault[] {
  if (event.kind === 'route')
    return [event.master, ...event.slaves].map((name) => ({ what: `${name} joins`, ends: true }));
  if (event.kind === 'fault') {
    const isCoveredElsewhere = isOfProcess(event) || !brokers.has(event.server);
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
