// Judges liveness, also while faults last. If a majority of the controllers and enough replicas are healthy, then by a
// deadline the group has a master, each topic accepts writes, consumers advance, and healthy replicas are in sync.
import type { Check } from './checks.ts';
import type { RecordEvent, Timed } from './history/events.ts';
import { type SteadyPeriod, type TimelineServer, steadyPeriods } from './history/steady-periods.ts';
import { type Violation, violation } from './history/ledger.ts';
import { recordsOf } from './history/master-terms.ts';
import type { TimelineReading, ProgressEvidence } from './history/timeline-reading.ts';

/** Something that a group owed during a steady period. */
export interface Obligation {
  readonly check: Check;
  /** The group, a replica or a topic. */
  readonly subject: string;
  readonly period: SteadyPeriod;
  /** `open`: the period ended before the deadline. */
  readonly state: 'met' | 'missed' | 'open';
}

type Judged = TimelineReading & { readonly progress: ProgressEvidence };
type Records = readonly Timed<RecordEvent>[];

export function obligationsOf({ progress, ...rest }: TimelineReading): Obligation[] {
  if (progress === undefined) return [];
  const records = currentRecords(recordsOf(rest.events, rest.group));
  return steadyPeriods(rest.events, rest.servers, rest.atMs)
    .filter(({ untilMs }) => untilMs > progress.sinceMs)
    .flatMap((period) =>
      owedIn({ ...period, fromMs: Math.max(period.fromMs, progress.sinceMs) }, records, { ...rest, progress }),
    );
}

/** One violation for each check and period. */
export function missedObligations(
  obligations: readonly Obligation[],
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

const symptoms: Partial<Record<Check, string>> = {
  failover: 'no replica replaced the master',
  rejoin: 'a replica stayed outside the SyncStateSet',
  'write-progress': 'a topic accepted no writes',
  'consumer-progress': 'a consumer got none of the new messages',
};

/** Leaves out what a partitioned controller reported after another had moved on. */
function currentRecords(records: Records): Records {
  const current: Timed<RecordEvent>[] = [];
  for (const record of records) {
    const last = current.at(-1);
    const isOlder =
      last !== undefined &&
      (record.masterEpoch < last.masterEpoch || record.syncStateSetEpoch < last.syncStateSetEpoch);
    if (!isOlder || record.controller === last.controller) current.push(record);
  }
  return current;
}

function owedIn(period: SteadyPeriod, records: Records, reading: Judged): Obligation[] {
  const { group, roles, servers, progress } = reading;
  const { fromMs, untilMs } = period;
  const replicas = reliable(period, 'broker');
  const hasMajority = (role: TimelineServer['role']) =>
    2 * reliable(period, role).length > servers.filter((server) => server.role === role).length;
  if (roles !== 'elected') {
    const hasMaster =
      roles === 'dledger' ? hasMajority('broker') : period.healthy.some((server) => server.isFixedMaster);
    // Without epochs, a NameServer may list a silent master until its registration expires.
    return hasMaster && period.silent.length === 0 ? ofClients(period, fromMs, progress) : [];
  }
  const dueMs = fromMs + progress.deadlineMs * progress.stretch;
  const seen = recordsDuring(records, fromMs, Math.min(dueMs, untilMs));
  if (!hasMajority('controller') || !seen.at(-1)?.inSync.some((name) => replicas.includes(name))) return [];
  const led = seen.find(({ master }) => period.healthy.some(({ name }) => name === master));
  const failover = { check: 'failover', subject: group, period } as const;
  if (led === undefined) return [{ ...failover, state: untilMs > dueMs ? 'missed' : 'open' }];
  return [
    ...(led === seen[0] ? [] : [{ ...failover, state: 'met' } as const]),
    ...ofSlaves(period, records, progress),
    ...ofClients(period, Math.max(fromMs, led.atMs), progress),
  ];
}

function ofSlaves(period: SteadyPeriod, records: Records, { rejoinMs, stretch }: ProgressEvidence): Obligation[] {
  // A slave asks a NameServer for its master's address.
  if (!hasRoutes(period)) return [];
  const { fromMs, untilMs } = period;
  const allowedMs = rejoinMs * stretch;
  const seen = recordsDuring(records, fromMs, untilMs);
  return reliable(period, 'broker').flatMap((subject): Obligation | [] => {
    const isMember = ({ inSync }: RecordEvent) => inSync.includes(subject);
    if (seen.every(isMember) || !records.some((record) => record.atMs < untilMs && isMember(record))) return [];
    const leftMs = seen[seen.findLastIndex(isMember) + 1]?.atMs;
    const state = leftMs === undefined ? 'met' : untilMs > Math.max(fromMs, leftMs) + allowedMs ? 'missed' : 'open';
    return { check: 'rejoin', subject, period, state };
  });
}

/** @param ledMs since when the group has had a healthy master. What its predecessor acknowledged shows no progress. */
function ofClients(period: SteadyPeriod, ledMs: number, progress: ProgressEvidence): Obligation[] {
  if (!hasRoutes(period) || reliable(period, 'broker').length < progress.replicasNeeded) return [];
  const within = (times: readonly number[]) => times.filter((ms) => ms >= period.fromMs && ms < period.untilMs);
  const stateOf = (demands: readonly number[], successes: readonly number[]): Obligation['state'] => {
    if (hasStall(within(demands), within(successes), progress.deadlineMs * progress.stretch)) return 'missed';
    return within(successes).some((ms) => ms > ledMs) ? 'met' : 'open';
  };
  return progress.flows.flatMap(({ topic: subject, acknowledgedMs, failedMs, deliveredMs }): Obligation[] => [
    { check: 'write-progress', subject, period, state: stateOf(failedMs, acknowledgedMs) },
    ...(deliveredMs === undefined
      ? []
      : [{ check: 'consumer-progress', subject, period, state: stateOf(acknowledgedMs, deliveredMs) } as const]),
  ]);
}

/**
 * After a deadline, demands must go on for this long without a success. A burst after an idle period then has time to
 * be served.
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

/** Clients may keep asking a silent NameServer, which has no current routes. */
function hasRoutes({ healthy, silent }: SteadyPeriod): boolean {
  return healthy.some(({ role }) => role === 'namesrv') && silent.every(({ role }) => role !== 'namesrv');
}

function reliable({ healthy }: SteadyPeriod, role: TimelineServer['role']): string[] {
  return healthy.filter((server) => server.role === role && !server.isUnreliable).map(({ name }) => name);
}

/** The record that held at the start of a time span, and those that followed within it. */
function recordsDuring(records: Records, fromMs: number, untilMs: number): Records {
  const start = records.findLastIndex(({ atMs }) => atMs <= fromMs);
  return records.slice(Math.max(0, start)).filter(({ atMs }) => atMs <= untilMs);
}
