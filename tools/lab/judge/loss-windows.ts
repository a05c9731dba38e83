// Computes when a group's settings allow acknowledged messages to be lost. A window opens only for a broker that was
// replaced as master or lost unflushed data, and covers only the messages that this broker acknowledged.
import { isOn } from '../../base/input/settings-file.ts';
import { type MasterTerm, masterTerms, recordsOf } from './history/master-terms.ts';
import type { Timed } from './history/events.ts';
import { faultPeriods, type FaultPeriod } from './history/fault-periods.ts';
import type { Allowance, Durability } from './history/reading.ts';

/** With ASYNC_FLUSH, a message is on the disk at most this long after its acknowledgement (flushCommitLogThoroughInterval). */
const flushedAfterMs = 10_000;
/**
 * With the transient store pool, a message reaches the page cache within `commitCommitLogThoroughInterval`, 200 ms. The
 * rest is a margin.
 */
const committedAfterMs = 2_000;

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
  return [...ofFailovers, ...outages.flatMap((outage) => unflushedWindow(outage, durability, stretch))];
}

/** Whether every replica that can be elected has a message before this master acknowledges it. */
export function isReplicatedSafely(master: string, { brokers, controllers }: Durability): boolean {
  const isClean = !controllers.some(({ enableElectUncleanMaster }) => isOn(enableElectUncleanMaster));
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

function failoverWindow({ term, later, outages, history }: Failover, { group, brokers, lagMs }: Durability): Allowance {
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
    outOfSyncSince(history, group, later[0]!),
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
  { brokers }: Durability,
  stretch: number,
): Allowance[] {
  const broker = servers[0]!;
  const lazy = (brokers.get(broker) ?? []).filter(({ flushDiskType }) => flushDiskType !== 'SYNC_FLUSH');
  if (exitMs === null || fault === 'terminated' || lazy.length === 0) return [];
  const isPooled = lazy.some(({ transientStorePoolEnable }) => isOn(transientStorePoolEnable));
  if (fault !== 'power-loss' && !isPooled) return [];
  const writtenAfterMs = fault === 'power-loss' ? flushedAfterMs : committedAfterMs;
  return [
    {
      event: fault === 'power-loss' ? fault : 'crash',
      broker,
      atMs: exitMs,
      afterMs: fromMs - writtenAfterMs * stretch,
      untilMs: exitMs,
    },
  ];
}
