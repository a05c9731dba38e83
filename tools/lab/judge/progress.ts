// Judges liveness, also while faults last. If a majority of the controllers and enough replicas are healthy, then by a
// deadline the group has a master, each topic accepts writes, consumers advance, and healthy replicas are in sync.
import type { CheckName } from './checks.ts';
import type { ControllerRecordEvent, TimedEvent } from './history/events.ts';
import { type SteadyPeriod, type TimelineServer, steadyPeriods } from './history/steady-periods.ts';
import { type Violation, violation } from './history/ledger.ts';
import { controllerRecordsOfGroup } from './history/master-terms.ts';
import type { TimelineReading, ProgressEvidence } from './history/timeline-reading.ts';

/** One kind of progress that a broker group was required to make during a steady period. */
export interface ProgressObligation {
  readonly check: CheckName;
  /** The name of the group, replica or topic that had to make progress. */
  readonly subject: string;
  readonly period: SteadyPeriod;
  /** Whether the progress was made in time. `open` means that the period ended before the deadline. */
  readonly state: 'met' | 'missed' | 'open';
}

type Judged = TimelineReading & { readonly progress: ProgressEvidence };
type Records = readonly TimedEvent<ControllerRecordEvent>[];

export function progressObligations({ progress, ...rest }: TimelineReading): ProgressObligation[] {
  if (progress === undefined) return [];
  const records = currentRecords(controllerRecordsOfGroup(rest.events, rest.group));
  return steadyPeriods(rest.events, rest.servers, rest.atMs)
    .filter(({ untilMs }) => untilMs > progress.sinceMs)
    .flatMap((period) =>
      obligationsInPeriod({ ...period, fromMs: Math.max(period.fromMs, progress.sinceMs) }, records, {
        ...rest,
        progress,
      }),
    );
}

/** Returns the violations for missed obligations, one for each check and period. */
export function missedObligationViolations(
  obligations: readonly ProgressObligation[],
  { deadlineMs, rejoinMs }: ProgressEvidence,
): Violation[] {
  const missed = obligations.filter(({ state }) => state === 'missed');
  return Array.from(Map.groupBy(missed, ({ check, period }) => `${check} ${period.fromMs}`).values(), (same) => {
    const { check, period } = same[0]!;
    const seconds = Math.round((check === 'rejoin' ? rejoinMs : deadlineMs) / 1000);
    const healthy = period.healthy.map(({ name }) => name).join(', ');
    const rows = same.map(({ subject }) => ({ subject, healthy, sinceMs: period.fromMs }));
    return violation(check, `${symptoms[check]} for ${seconds} s, although enough servers were healthy`, rows);
  });
}

const symptoms: Partial<Record<CheckName, string>> = {
  failover: 'no replica replaced the master',
  rejoin: 'a replica stayed outside the SyncStateSet',
  'write-progress': 'a topic accepted no writes',
  'consumer-progress': 'a consumer got none of the new messages',
};

/**
 * Filters out the stale records that a partitioned controller reported after another controller had reported a newer
 * epoch.
 */
function currentRecords(records: Records): Records {
  const current: TimedEvent<ControllerRecordEvent>[] = [];
  for (const record of records) {
    const last = current.at(-1);
    const isOlder =
      last !== undefined &&
      (record.masterEpoch < last.masterEpoch || record.syncStateSetEpoch < last.syncStateSetEpoch);
    if (!isOlder || record.controller === last.controller) current.push(record);
  }
  return current;
}

function obligationsInPeriod(period: SteadyPeriod, records: Records, reading: Judged): ProgressObligation[] {
  const { group, roles, servers, progress } = reading;
  const { fromMs, untilMs } = period;
  const replicas = reliableServerNames(period, 'broker');
  const hasMajority = (role: TimelineServer['role']) =>
    2 * reliableServerNames(period, role).length > servers.filter((server) => server.role === role).length;
  if (roles !== 'elected') {
    const hasMaster =
      roles === 'dledger' ? hasMajority('broker') : period.healthy.some((server) => server.isFixedMaster);
    // Require no progress while any server is silent. Without epochs, a NameServer may list a silent master until its
    // registration expires.
    return hasMaster && period.silent.length === 0 ? clientObligations(period, fromMs, progress) : [];
  }
  const dueMs = fromMs + progress.deadlineMs * progress.stretch;
  const seen = recordsDuring(records, fromMs, Math.min(dueMs, untilMs));
  if (!hasMajority('controller') || !seen.at(-1)?.inSync.some((name) => replicas.includes(name))) return [];
  const led = seen.find(({ master }) => period.healthy.some(({ name }) => name === master));
  const failover = { check: 'failover', subject: group, period } as const;
  if (led === undefined) return [{ ...failover, state: untilMs > dueMs ? 'missed' : 'open' }];
  return [
    ...(led === seen[0] ? [] : [{ ...failover, state: 'met' } as const]),
    ...rejoinObligations(period, records, progress),
    ...clientObligations(period, Math.max(fromMs, led.atMs), progress),
  ];
}

function rejoinObligations(
  period: SteadyPeriod,
  records: Records,
  { rejoinMs, stretch }: ProgressEvidence,
): ProgressObligation[] {
  // A slave cannot be required to rejoin without working routes, because it asks a NameServer for its master's address.
  if (!hasRoutes(period)) return [];
  const { fromMs, untilMs } = period;
  const allowedMs = rejoinMs * stretch;
  const seen = recordsDuring(records, fromMs, untilMs);
  return reliableServerNames(period, 'broker').flatMap((subject): ProgressObligation | [] => {
    const isMember = ({ inSync }: ControllerRecordEvent) => inSync.includes(subject);
    if (seen.every(isMember) || !records.some((record) => record.atMs < untilMs && isMember(record))) return [];
    const leftMs = seen[seen.findLastIndex(isMember) + 1]?.atMs;
    const state = leftMs === undefined ? 'met' : untilMs > Math.max(fromMs, leftMs) + allowedMs ? 'missed' : 'open';
    return { check: 'rejoin', subject, period, state };
  });
}

/**
 * Returns the obligations to accept writes and deliver messages in a period.
 * @param ledMs since when the group has had a healthy master. Messages that the previous master acknowledged do not
 * count as progress.
 */
function clientObligations(period: SteadyPeriod, ledMs: number, progress: ProgressEvidence): ProgressObligation[] {
  if (!hasRoutes(period) || reliableServerNames(period, 'broker').length < progress.replicasNeeded) return [];
  const within = (times: readonly number[]) => times.filter((ms) => ms >= period.fromMs && ms < period.untilMs);
  const stateOf = (demands: readonly number[], successes: readonly number[]): ProgressObligation['state'] => {
    if (hasStall(within(demands), within(successes), progress.deadlineMs * progress.stretch)) return 'missed';
    return within(successes).some((ms) => ms > ledMs) ? 'met' : 'open';
  };
  return progress.flows.flatMap(({ topic: subject, acknowledgedMs, failedMs, deliveredMs }): ProgressObligation[] => [
    { check: 'write-progress', subject, period, state: stateOf(failedMs, acknowledgedMs) },
    ...(deliveredMs === undefined
      ? []
      : [{ check: 'consumer-progress', subject, period, state: stateOf(acknowledgedMs, deliveredMs) } as const]),
  ]);
}

/**
 * A stall is reported only if requests continue without a success for this long after the deadline. A burst after an
 * idle period then has time to be served.
 */
const confirmedAfterMs = 5_000;

function hasStall(demands: readonly number[], successes: readonly number[], allowedMs: number): boolean {
  let next = 0;
  let sinceMs = Infinity;
  let lateMs = Infinity;
  for (const ms of demands) {
    for (; (successes[next] ?? Infinity) <= ms; next++) sinceMs = lateMs = Infinity;
    sinceMs = Math.min(sinceMs, ms);
    if (ms > sinceMs + allowedMs) lateMs = Math.min(lateMs, ms);
    if (ms > lateMs + confirmedAfterMs) return true;
  }
  return false;
}

/**
 * Whether clients can rely on current routes: some NameServer is healthy, and none is silent. Clients may keep asking a
 * silent NameServer, which has no current routes.
 */
function hasRoutes({ healthy, silent }: SteadyPeriod): boolean {
  return healthy.some(({ role }) => role === 'namesrv') && silent.every(({ role }) => role !== 'namesrv');
}

function reliableServerNames({ healthy }: SteadyPeriod, role: TimelineServer['role']): string[] {
  return healthy.filter((server) => server.role === role && !server.isUnreliable).map(({ name }) => name);
}

/** The record that held at the start of a time span, and those that followed within it. */
function recordsDuring(records: Records, fromMs: number, untilMs: number): Records {
  const start = records.findLastIndex(({ atMs }) => atMs <= fromMs);
  return records.slice(Math.max(0, start)).filter(({ atMs }) => atMs <= untilMs);
}
