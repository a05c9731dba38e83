// Finds the periods in which a correct replica may have dropped its copy of a message. There are two causes: the
// replica crashed before flushing the message, or it follows a new master that was not required to have it.
// `holders.ts` decides whether the group as a whole may then lose the message.
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import { type MasterTerm, masterTerms } from './history/master-terms.ts';
import type { TimedEvent } from './history/events.ts';
import { faultPeriods, type FaultPeriod } from './history/fault-periods.ts';
import type { LossAllowance, DurabilitySettings, LossWindow } from './history/reading.ts';
import { maxResponseArrivalMs } from './invariants/checker.ts';
import type { SendReceipt } from './history/ledger.ts';
import { ReplicaDuties } from './replica-duties.ts';

/**
 * The extra time, beyond the configured commit intervals, that data in the transient store pool is given to reach the
 * page cache.
 */
const commitMarginMs = 1_800;

/**
 * Returns the periods in which each broker's messages may have been dropped by a failover, a crash or a power loss.
 * @param stretch the factor by which load delayed replication and flushes
 */
export function droppedCopyWindows(
  history: readonly TimedEvent[],
  durability: DurabilitySettings,
  stretch = 1,
): LossAllowance[] {
  const terms = masterTerms(history, durability.group);
  const outages = faultPeriods(history);
  const lagMs = durability.lagMs * stretch;
  const duties = new ReplicaDuties(history, { ...durability, lagMs });
  return [
    ...terms
      .slice(0, -1)
      .flatMap((term, i) => truncationWindows({ term, later: terms.slice(i + 1), history }, duties, lagMs)),
    ...outages.flatMap((outage) => unflushedWindows(outage, outages, durability, stretch)),
  ];
}

interface Failover {
  /** The term of the master that was replaced. */
  readonly term: MasterTerm;
  /** The terms of all later masters. There is at least one. */
  readonly later: readonly MasterTerm[];
  readonly history: readonly TimedEvent[];
}

/** Returns the period in which a replaced master acknowledged messages that its successor was not required to have. */
function truncationWindows({ term, later, history }: Failover, duties: ReplicaDuties, lagMs: number): LossAllowance[] {
  const { broker } = term;
  const { broker: successor, seenMs: atMs } = later[0]!;
  const failover = { event: 'failover', atMs, broker } as const;
  const afterMs = duties.heldUntilMs(successor, failover);
  if (afterMs === Infinity) return [];
  // A master that keeps running can acknowledge until it learns of its successor.
  const causes = duties.causesOf(failover);
  const exitMs = Math.min(...causes.map((fault) => fault.exitMs ?? Infinity).filter((ms) => ms >= term.seenMs));
  const learnedMs = Math.max(atMs, ...causes.map(({ untilMs }) => untilMs)) + lagMs;
  const electedAgainMs = later.find((laterTerm) => laterTerm.broker === broker)?.seenMs ?? Infinity;
  const hasEnded = exitMs !== Infinity && !wasStartedBetween(history, broker, exitMs, atMs);
  return [{ ...failover, afterMs, untilMs: Math.min(hasEnded ? exitMs : learnedMs, electedAgainMs) }];
}

export function wasStartedBetween(
  history: readonly TimedEvent[],
  name: string,
  fromMs: number,
  untilMs: number,
): boolean {
  const isStart = (event: TimedEvent) => event.kind === 'process' && event.process === name && event.what === 'started';
  return history.some((event) => isStart(event) && event.atMs > fromMs && event.atMs < untilMs);
}

/**
 * Returns the period in which a broker acknowledged messages that it may not have written out before its process
 * exited.
 */
function unflushedWindows(
  { servers, fault, fromMs, exitMs }: FaultPeriod,
  outages: readonly FaultPeriod[],
  { brokers }: DurabilitySettings,
  stretch: number,
): LossAllowance[] {
  const broker = servers[0]!;
  const lazy = (brokers.get(broker) ?? []).filter(({ flushDiskType }) => flushDiskType !== 'SYNC_FLUSH');
  if (exitMs === null || fault === 'terminated' || lazy.length === 0) return [];
  const isPooled = lazy.some(({ transientStorePoolEnable }) => isSettingTrue(transientStorePoolEnable));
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

/**
 * Returns the longest time until a flush or commit service writes a partial page. The service wakes every `intervalMs`,
 * and writes a partial page in its first round after `thoroughMs` has passed.
 */
function thoroughRoundMs(intervalMs: number, thoroughMs: number): number {
  return intervalMs > 0 ? Math.max(1, Math.ceil(thoroughMs / intervalMs)) * intervalMs : thoroughMs;
}

/**
 * Whether a send was acknowledged within a loss window. The response may arrive shortly after the window ends with the
 * broker's failure, but only if the message was sent before that.
 */
export function windowCoversSend({ afterMs, untilMs }: LossWindow, { sentMs, answeredMs }: SendReceipt): boolean {
  return answeredMs > afterMs && answeredMs <= untilMs + (sentMs <= untilMs ? maxResponseArrivalMs : 0);
}
