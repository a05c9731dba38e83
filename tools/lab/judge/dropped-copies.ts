// The two ways in which a correct replica drops its copy of a message: it had not flushed it when it crashed, or it
// follows a new master that did not have to hold it. `holders.ts` decides whether the group may then lose the message.
import { isOn, type Settings } from '../../base/input/settings-file.ts';
import { type MasterTerm, masterTerms } from './history/master-terms.ts';
import type { Timed } from './history/events.ts';
import { faultPeriods, type FaultPeriod } from './history/fault-periods.ts';
import type { Allowance, Durability, LossWindow } from './history/reading.ts';
import { arrivalMs } from './invariants/checker.ts';
import type { SendReceipt } from './history/ledger.ts';
import { ReplicaDuties } from './replica-duties.ts';

/** The time that the transient store pool gets to reach the page cache, beyond its configured intervals. */
const commitMarginMs = 1_800;

/** @param stretch the factor by which load delayed replication and flushes */
export function droppedCopies(history: readonly Timed[], durability: Durability, stretch = 1): Allowance[] {
  const terms = masterTerms(history, durability.group);
  const outages = faultPeriods(history);
  const lagMs = durability.lagMs * stretch;
  const duties = new ReplicaDuties(history, { ...durability, lagMs });
  return [
    ...terms.slice(0, -1).flatMap((term, i) => truncated({ term, later: terms.slice(i + 1), history }, duties, lagMs)),
    ...outages.flatMap((outage) => unflushed(outage, outages, durability, stretch)),
  ];
}

interface Failover {
  /** The term of the master that was replaced. */
  readonly term: MasterTerm;
  /** The terms after it; at least one. */
  readonly later: readonly MasterTerm[];
  readonly history: readonly Timed[];
}

/** The messages of a replaced master that its successor did not have to hold. */
function truncated({ term, later, history }: Failover, duties: ReplicaDuties, lagMs: number): Allowance[] {
  const { broker } = term;
  const { broker: successor, seenMs: atMs } = later[0]!;
  const failover = { event: 'failover', atMs, broker } as const;
  const afterMs = duties.heldUntilMs(successor, failover);
  if (afterMs === Infinity) return [];
  // A master that keeps running can acknowledge until it learns of its successor.
  const causes = duties.causesOf(failover);
  const exitMs = Math.min(...causes.map((fault) => fault.exitMs ?? Infinity).filter((ms) => ms >= term.seenMs));
  const learnedMs = Math.max(atMs, ...causes.map(({ untilMs }) => untilMs)) + lagMs;
  const electedAgainMs = later.find((laterCopy) => laterCopy.broker === broker)?.seenMs ?? Infinity;
  const hasEnded = exitMs !== Infinity && !startedBetween(history, broker, exitMs, atMs);
  return [{ ...failover, afterMs, untilMs: Math.min(hasEnded ? exitMs : learnedMs, electedAgainMs) }];
}

export function startedBetween(history: readonly Timed[], name: string, fromMs: number, untilMs: number): boolean {
  const isStart = (event: Timed) => event.kind === 'process' && event.process === name && event.what === 'started';
  return history.some((event) => isStart(event) && event.atMs > fromMs && event.atMs < untilMs);
}

/** The messages that a broker had acknowledged but not yet written when its process exited. */
function unflushed(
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
    (outage) =>
      fault === 'power-loss' &&
      outage.fault === 'stalled-disk' &&
      outage.servers[0] === broker &&
      outage.untilMs >= fromMs,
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
