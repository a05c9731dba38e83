// A group whose servers are all healthy has no reason to refuse a send, or to lack its topic's route. The check of
// progress alone would tolerate any outage that is shorter than a failover.
import type { TimedEvent } from './history/events.ts';
import { occurrenceViolations, type Violation } from './history/ledger.ts';
import { steadyPeriods } from './history/steady-periods.ts';
import type { TimelineReading } from './history/timeline-reading.ts';

/** Shorter outages are not reported, because clients learn of a change only at their next poll. */
const shortestOutageMs = 1_000;
/** Refusals that are further apart belong to different outages. */
const longestGapMs = 2_500;

interface Outage {
  readonly fromMs: number;
  untilMs: number;
}

export function unexplainedRefusals({ events, servers, roles, atMs, progress }: TimelineReading): Violation[] {
  const replicas = servers.filter(({ role, isUnreliable }) => role === 'broker' && !isUnreliable);
  if (progress === undefined || replicas.length < progress.replicasNeeded) return [];
  const { flows, deadlineMs, stretch, sinceMs, reconfiguredMs = Infinity } = progress;
  const healthy = steadyPeriods(events, servers, atMs).filter((period) => period.healthy.length === servers.length);
  // A starved master misses its heartbeats and is replaced. Controllers record that; with DLedger only a route shows it.
  const isStarvedElection = (event: TimedEvent) =>
    roles === 'dledger' && stretch > 1 && event.kind === 'route' && event.master === null;
  const disturbances = events.filter((event) => isDisturbance(event) || isStarvedElection(event));
  const rows = flows.flatMap(({ topic, beganMs = 0, refusedMs = [] }) => {
    // The start of the cluster explains nothing once the traffic has begun.
    const causes = disturbances.filter((event) => event.atMs > beganMs || event.kind === 'fault');
    const isExplained = ({ fromMs, untilMs }: Outage) =>
      // An earlier reading has judged an outage that began before this one.
      fromMs < sinceMs + longestGapMs ||
      untilMs > reconfiguredMs ||
      !healthy.some((period) => period.fromMs <= fromMs && untilMs <= period.untilMs) ||
      causes.some((event) => event.atMs > fromMs - deadlineMs * stretch && event.atMs < untilMs + longestGapMs);
    return outagesIn(refusedMs)
      .filter((outage) => outage.untilMs - outage.fromMs >= shortestOutageMs * stretch && !isExplained(outage))
      .map(({ fromMs, untilMs }) => ({ topic, sinceMs: fromMs, lastedMs: untilMs - fromMs }));
  });
  const what = 'a topic refused sends or had no route, and no fault or step explains that';
  return occurrenceViolations('write-progress', rows, what).map((found) => Object.assign(found, { id: 'unexplained' }));
}

const isDisturbance = ({ kind }: TimedEvent) => kind !== 'route' && kind !== 'claim';

function outagesIn(timesMs: readonly number[]): Outage[] {
  const outages: Outage[] = [];
  for (const ms of timesMs) {
    const last = outages.at(-1);
    if (last !== undefined && ms - last.untilMs <= longestGapMs) last.untilMs = ms;
    else outages.push({ fromMs: ms, untilMs: ms });
  }
  return outages;
}
