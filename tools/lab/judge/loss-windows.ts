// Computes what an event can cost the replica that it hits: the messages that it need not have flushed yet, or, as a replaced master,
// that its successor need not have copied yet. `holders.ts` decides whether the group may lose them.
import { isOn, type Settings } from '../../base/input/settings-file.ts';
import { type MasterTerm, masterTerms, recordsOf } from './history/master-terms.ts';
import type { Timed } from './history/events.ts';
import { faultPeriods, type FaultPeriod } from './history/fault-periods.ts';
import type { Allowance, Durability } from './history/reading.ts';
import { type LossWindow, arrivalMs } from './invariants/checker.ts';
import type { SendReceipt } from './history/ledger.ts';
import { allowsUncleanElections } from './quorum.ts';

/** The time that the transient store pool gets to reach the page cache, beyond its configured intervals. */
const commitMarginMs = 1_800;

/** @param stretch the factor by which load delayed replication and flushes */
export function lossWindows(history: readonly Timed[], durability: Durability, stretch = 1): Allowance[] {
  const terms = masterTerms(history, durability.group);
  const outages = faultPeriods(history);
  const ofFailovers = terms.slice(0, -1).flatMap((term, i) => {
    if (isReplicatedSafely(term.broker, durability)) return [];
    return failoverWindow(
      { term, later: terms.slice(i + 1), outages, history },
      { ...durability, lagMs: durability.lagMs * stretch },
    );
  });
  return [...ofFailovers, ...outages.flatMap((outage) => unflushedWindow(outage, outages, durability, stretch))];
}

/** Whether every replica that can be elected has a message before this master acknowledges it. */
export function isReplicatedSafely(master: string, { brokers, controllers }: Durability): boolean {
  const isClean = !allowsUncleanElections(controllers);
  return (brokers.get(master) ?? []).every(({ allAckInSyncStateSet, inSyncReplicas = 1 }) =>
    isOn(allAckInSyncStateSet) ? isClean : Number(inSyncReplicas) >= brokers.size,
  );
}

interface Failover {
  /** The term of the master that was replaced. */
  readonly term: MasterTerm;
  /** The terms after it; at least one. */
  readonly later: readonly MasterTerm[];
  readonly outages: readonly FaultPeriod[];
  readonly history: readonly Timed[];
}

function failoverWindow(
  { term, later, outages, history }: Failover,
  { group, brokers, controllers, lagMs }: Durability,
): Allowance {
  const { broker } = term;
  const { broker: successor, seenMs: replacedMs } = later[0]!;
  // The lab observes a failover with a delay, so an outage that ended shortly before may have caused it.
  const own = outages.filter(
    ({ servers, fromMs, untilMs }) => servers.includes(broker) && fromMs <= replacedMs && untilMs + lagMs > replacedMs,
  );
  const lostMs = Math.min(replacedMs, ...own.map(({ fromMs }) => fromMs));
  // A lagging successor is removed from the SyncStateSet only if the controllers are reachable, so their outages count
  // too.
  const isInvolved = (name: string) => name === successor || (!brokers.has(name) && !/^namesrv-\d+$/.test(name));
  const hindering = outages.filter(
    ({ servers, fromMs, untilMs }) => servers.some(isInvolved) && fromMs <= replacedMs && untilMs + lagMs > lostMs,
  );
  const behindMs = Math.min(
    lostMs,
    allowsUncleanElections(controllers) ? outOfSyncSince(history, group, later[0]!) : Infinity,
    ...hindering.map(({ fromMs }) => fromMs),
  );
  // A master that keeps running can acknowledge until it learns of its successor.
  const exitMs = Math.min(...own.map((outage) => outage.exitMs ?? Infinity).filter((ms) => ms >= term.seenMs));
  const learnedMs = Math.max(replacedMs, ...own.map(({ untilMs }) => untilMs)) + lagMs;
  const electedAgainMs = later.find((one) => one.broker === broker)?.seenMs ?? Infinity;
  const hasEnded = exitMs !== Infinity && !startedBetween(history, broker, exitMs, replacedMs);
  return {
    event: 'failover',
    atMs: replacedMs,
    broker,
    afterMs: behindMs - lagMs,
    untilMs: Math.min(hasEnded ? exitMs : learnedMs, electedAgainMs),
  };
}

/**
 * Returns when a master had left the SyncStateSet before its election: Infinity if it was still a member, and -Infinity
 * if it had never been one.
 */
export function outOfSyncSince(history: readonly Timed[], group: string, { broker, seenMs }: MasterTerm): number {
  const records = recordsOf(history, group);
  const before = records.filter(({ atMs, master }) => atMs < seenMs && master !== null);
  const lastInSync = before.findLastIndex(({ inSync }) => inSync.includes(broker));
  return lastInSync === -1 ? -Infinity : (before[lastInSync + 1]?.atMs ?? Infinity);
}

export function startedBetween(history: readonly Timed[], name: string, fromMs: number, untilMs: number): boolean {
  const isStart = (event: Timed) => event.kind === 'process' && event.process === name && event.what === 'started';
  return history.some((event) => isStart(event) && event.atMs > fromMs && event.atMs < untilMs);
}

/** The window of messages that a broker had acknowledged but not yet written when its process exited. */
function unflushedWindow(
  { servers, fault, fromMs, exitMs }: FaultPeriod,
  outages: readonly FaultPeriod[],
  { brokers }: Durability,
  stretch: number,
): Allowance[] {
  const broker = servers[0]!;
  const lazy = (brokers.get(broker) ?? []).filter(({ flushDiskType }) => flushDiskType !== 'SYNC_FLUSH');
  if (exitMs === null || fault === 'terminated' || lazy.length === 0) return [];
  const isPooled = lazy.some(({ transientStorePoolEnable }) => isOn(transientStorePoolEnable));
  if (fault !== 'power-loss' && !isPooled) return [];
  const writtenAfterMs = Math.max(...lazy.map(fault === 'power-loss' ? flushedAfterMs : committedAfterMs));
  const stalls = outages.filter(
    (one) =>
      fault === 'power-loss' && one.fault === 'stalled-disk' && one.servers[0] === broker && one.untilMs >= fromMs,
  );
  return [
    {
      event: fault === 'power-loss' ? fault : 'crash',
      broker,
      atMs: exitMs,
      afterMs: Math.min(fromMs, ...stalls.map((stall) => stall.fromMs)) - writtenAfterMs * stretch,
      untilMs: exitMs,
    },
  ];
}

function flushedAfterMs({ flushIntervalCommitLog = 500, flushCommitLogThoroughInterval = 10_000 }: Settings): number {
  return thoroughRoundMs(Number(flushIntervalCommitLog), Number(flushCommitLogThoroughInterval));
}

function committedAfterMs({ commitIntervalCommitLog = 200, commitCommitLogThoroughInterval = 200 }: Settings): number {
  return thoroughRoundMs(Number(commitIntervalCommitLog), Number(commitCommitLogThoroughInterval)) + commitMarginMs;
}

/** A service that wakes at one interval writes a partial page in its first round after the other. */
function thoroughRoundMs(intervalMs: number, thoroughMs: number): number {
  return intervalMs > 0 ? Math.max(1, Math.ceil(thoroughMs / intervalMs)) * intervalMs : thoroughMs;
}

/** A response can arrive shortly after its broker failed, but only for a message that was sent before. */
export function covers({ afterMs, untilMs }: LossWindow, { sentMs, answeredMs }: SendReceipt): boolean {
  return answeredMs > afterMs && answeredMs <= untilMs + (sentMs <= untilMs ? arrivalMs : 0);
}
