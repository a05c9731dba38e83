// Computes when a group's settings allow acknowledged messages to be lost. A window opens only for a broker that was
// replaced as master or lost unflushed data, and covers only the messages that this broker acknowledged.
import { starvation } from '../../../base/waiting/starvation.ts';
import { type FaultName, faults } from '../../faults/faults.ts';
import { isOn, type Settings } from '../../../base/input/settings-file.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Allowance } from '../../judge/allowance.ts';
import { syncRemovalRangeMs } from '../intervals.ts';
import { type MasterTerm, masterTerms } from '../../judge/history/master-terms.ts';
import type { Timed } from '../../judge/history/events.ts';

/** With ASYNC_FLUSH, a message is on the disk at most this long after its acknowledgement (flushCommitLogThoroughInterval). */
const flushedAfterMs = 10_000;
/**
 * With the transient store pool, a message reaches the page cache within `commitCommitLogThoroughInterval`, 200 ms. The
 * rest is a margin.
 */
const committedAfterMs = 2_000;

/** The settings that decide what a group may lose. Each server has one entry for its file, and one for each change at run time. */
export interface Durability {
  readonly group: string;
  /** Keyed by replica name. */
  readonly brokers: ReadonlyMap<string, readonly Settings[]>;
  readonly controllers: readonly Settings[];
  /** How far a slave in the SyncStateSet may lag behind. */
  readonly lagMs: number;
  /** The factor by which load delayed flushes. Default: 1. */
  readonly stretch?: number;
}

function durabilityOf(trial: Trial): Durability {
  const { cluster, replicas, controllers, group } = trial;
  return {
    group,
    brokers: new Map(replicas.map((server) => [server.name, cluster.settingsOverTime(server)])),
    controllers: controllers.flatMap((server) => cluster.settingsOverTime(server)),
    lagMs: syncRemovalRangeMs(trial)[1],
  };
}

/** The periods in which the settings allow a loss, assuming that the servers meet their timeouts. */
export function allowedLossWindows(trial: Trial): Allowance[] {
  return lossWindows(trial.cluster.observer.history, durabilityOf(trial));
}

/** The loss windows if replication and flushes were as slow as the machine. Load cannot explain a loss outside them. */
export function lossWindowsUnderLoad(trial: Trial): Allowance[] {
  const [{ history }, durability] = [trial.cluster.observer, durabilityOf(trial)];
  const stretch = starvation.stretchIn(history[0]?.atMs ?? Date.now(), Date.now());
  return lossWindows(history, { ...durability, lagMs: durability.lagMs * stretch, stretch });
}

/** Whether the settings let this master acknowledge a message that a possible successor lacks. */
export function acknowledgesEarly(trial: Trial, master: string): boolean {
  return !isReplicatedSafely(master, durabilityOf(trial));
}

export function lossWindows(history: readonly Timed[], durability: Durability): Allowance[] {
  const terms = masterTerms(history, durability.group);
  const outages = outagesIn(history);
  const ofFailovers = terms.slice(0, -1).flatMap((term, i) => {
    if (isReplicatedSafely(term.broker, durability)) return [];
    return failoverWindow({ term, later: terms.slice(i + 1), outages, history }, durability);
  });
  return [...ofFailovers, ...outages.flatMap((outage) => unflushedWindow(outage, durability))];
}

/** Whether every replica that can be elected has a message before this master acknowledges it. */
function isReplicatedSafely(master: string, { brokers, controllers }: Durability): boolean {
  const isClean = !controllers.some(({ enableElectUncleanMaster }) => isOn(enableElectUncleanMaster));
  return (brokers.get(master) ?? []).every(({ allAckInSyncStateSet, inSyncReplicas = 1 }) =>
    isOn(allAckInSyncStateSet) ? isClean : Number(inSyncReplicas) >= brokers.size,
  );
}

interface Outage {
  readonly servers: readonly string[];
  readonly fault: FaultName | null;
  readonly fromMs: number;
  readonly untilMs: number;
  /** When the process of the server exited, for a fault that ends it. */
  readonly exitMs: number | null;
}

function outagesIn(history: readonly Timed[]): Outage[] {
  return history.flatMap((event, i): Outage[] => {
    const nextMs = (matches: (later: Timed) => boolean) =>
      history.find((one, j) => j > i && matches(one))?.atMs ?? Infinity;
    if (event.kind === 'link' && event.what !== 'healed') {
      const untilMs = nextMs((one) => one.kind === 'link' && one.link.join() === event.link.join());
      return [{ servers: event.link, fault: null, fromMs: event.atMs, untilMs, exitMs: null }];
    }
    if (event.kind !== 'fault' || event.what !== 'begins') return [];
    const { server, atMs: fromMs } = event;
    const fault = event.fault as FaultName;
    const untilMs = nextMs(
      (one) => one.kind === 'fault' && one.what === 'mended' && one.server === server && one.fault === fault,
    );
    const isExit = (one: Timed) => one.kind === 'process' && one.process === server && one.isExit === true;
    return [{ servers: [server], fault, fromMs, untilMs, exitMs: faults[fault].endsProcess ? nextMs(isExit) : null }];
  });
}

interface Failover {
  /** The term of the master that was replaced. */
  readonly term: MasterTerm;
  /** The terms after it; at least one. */
  readonly later: readonly MasterTerm[];
  readonly outages: readonly Outage[];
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
    broker,
    afterMs: behindMs - lagMs,
    untilMs: Math.min(hasEnded ? exitMs : learnedMs, electedAgainMs),
  };
}

/**
 * Returns when a master had left the SyncStateSet before its election: Infinity if it was still a member, and -Infinity
 * if it had never been one.
 */
function outOfSyncSince(history: readonly Timed[], group: string, { broker, seenMs }: MasterTerm): number {
  const records = history.filter((event) => event.kind === 'record').filter((record) => record.group === group);
  const before = records.filter(({ atMs, master }) => atMs < seenMs && master !== null);
  const lastInSync = before.findLastIndex(({ inSync }) => inSync.includes(broker));
  return lastInSync === -1 ? -Infinity : (before[lastInSync + 1]?.atMs ?? Infinity);
}

function startedBetween(history: readonly Timed[], name: string, fromMs: number, untilMs: number): boolean {
  const isStart = (event: Timed) => event.kind === 'process' && event.process === name && event.what === 'started';
  return history.some((event) => isStart(event) && event.atMs > fromMs && event.atMs < untilMs);
}

/** The window of messages that a broker had acknowledged but not yet written when its process exited. */
function unflushedWindow(
  { servers, fault, fromMs, exitMs }: Outage,
  { brokers, stretch = 1 }: Durability,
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
      afterMs: fromMs - writtenAfterMs * stretch,
      untilMs: exitMs,
    },
  ];
}
