// Determines which messages a replica was required to have when its master failed. A slave copies the log in order, so
// the answer is a time: the replica must have every message that the master had acknowledged by then.
import { isSettingTrue } from '../../base/input/settings-file.ts';
import type { LossEvent } from './account.ts';
import type { ControllerRecordEvent, TimedEvent } from './history/events.ts';
import { type FaultPeriod, faultPeriods } from './history/fault-periods.ts';
import { controllerRecordsOfGroup } from './history/master-terms.ts';
import type { DurabilitySettings } from './history/reading.ts';
import { allowsUncleanElections } from './quorum.ts';

export class ReplicaDuties {
  readonly #history: readonly TimedEvent[];
  readonly #durability: DurabilitySettings;
  readonly #records: readonly TimedEvent<ControllerRecordEvent>[];
  readonly #faults: readonly FaultPeriod[];
  readonly #known = new Map<string, number>();

  constructor(history: readonly TimedEvent[], durability: DurabilitySettings) {
    this.#history = history;
    this.#durability = durability;
    this.#records = controllerRecordsOfGroup(history, durability.group);
    this.#faults = faultPeriods(history);
  }

  /**
   * Returns the time up to which a replica must have all messages that the failed master acknowledged.
   * @param replica a replica that was elected, or could have been
   */
  heldUntilMs(replica: string, failure: LossEvent): number {
    const key = `${replica} ${failure.event} ${failure.broker} ${failure.atMs}`;
    if (!this.#known.has(key)) {
      const leftMs = this.outsiderSinceMs(replica, failure.atMs);
      const copiedMs = Math.min(leftMs, this.#undisturbedUntilMs(replica, failure)) - this.#durability.lagMs;
      const isAwaited = awaitsReplica(failure.broker, this.#durability, leftMs === Infinity);
      this.#known.set(key, isAwaited ? Infinity : Math.max(copiedMs, this.#caughtUpMs(replica, failure)));
    }
    return this.#known.get(key)!;
  }

  /**
   * Returns when a replica left the SyncStateSet: `Infinity` if it was still a member at `atMs`, and `-Infinity` if it
   * had never been a member. If unclean elections are disabled, any elected replica is treated as a member.
   */
  outsiderSinceMs(replica: string, atMs: number): number {
    if (!allowsUncleanElections(this.#durability.controllers)) return Infinity;
    const before = this.#records.filter((record) => record.atMs < atMs && record.master !== null);
    const lastInSync = before.findLastIndex(({ inSync }) => inSync.includes(replica));
    return lastInSync === -1 ? -Infinity : (before[lastInSync + 1]?.atMs ?? Infinity);
  }

  /**
   * The faults that may have caused a master's failure. The lab observes a failover with a delay, so they may have
   * ended shortly before.
   */
  causesOf({ broker, atMs }: LossEvent): FaultPeriod[] {
    return this.#faults.filter(
      ({ servers, fromMs, untilMs }) =>
        servers.includes(broker) && fromMs <= atMs && untilMs + this.#durability.lagMs > atMs,
    );
  }

  /**
   * Returns the time until which no fault hindered replication to this replica. Faults of the controllers count too,
   * because a master can remove a lagging slave from the SyncStateSet only through them.
   */
  #undisturbedUntilMs(replica: string, failure: LossEvent): number {
    const { brokers, lagMs } = this.#durability;
    const failedMs = Math.min(failure.atMs, ...this.causesOf(failure).map(({ fromMs }) => fromMs));
    // For a crash, the master's own earlier faults count too. A master that has only just recovered from one has had no
    // time to remove a lagging slave from the SyncStateSet.
    const involved = failure.event === 'failover' ? [replica] : [replica, failure.broker];
    const isInvolved = (name: string) => involved.includes(name) || (!brokers.has(name) && !/^namesrv-\d+$/.test(name));
    const hindering = this.#faults.filter(
      ({ servers, untilMs }) => servers.some(isInvolved) && untilMs + lagMs > failedMs,
    );
    return Math.min(failedMs, ...hindering.map(({ fromMs }) => fromMs));
  }

  /**
   * Returns when a replica last started or resumed before it joined a SyncStateSet that had only the master. A slave
   * joins such a set only after copying the master's whole log, so it has every message that was acknowledged before
   * this time.
   */
  #caughtUpMs(replica: string, { broker, atMs: failedMs }: LossEvent): number {
    const { atMs: joinedMs = -Infinity } =
      this.#records.findLast(
        ({ atMs, master, inSync }, i) =>
          atMs < failedMs &&
          master === broker &&
          inSync.includes(replica) &&
          this.#records[i - 1]?.inSync.join() === broker,
      ) ?? {};
    const isReturn = (event: TimedEvent) =>
      event.kind === 'process' && event.process === replica && ['started', 'SIGCONT'].includes(event.what);
    return this.#history.findLast((event) => event.atMs < joinedMs && isReturn(event))?.atMs ?? -Infinity;
  }
}

/** Whether every replica that can be elected has a message before this master acknowledges it. */
export function isReplicatedSafely(master: string, durability: DurabilitySettings): boolean {
  return awaitsReplica(master, durability, !allowsUncleanElections(durability.controllers));
}

function awaitsReplica(master: string, { brokers }: DurabilitySettings, isInSync: boolean): boolean {
  return (brokers.get(master) ?? []).every(({ allAckInSyncStateSet, inSyncReplicas = 1 }) =>
    isSettingTrue(allAckInSyncStateSet) ? isInSync : Number(inSyncReplicas) >= brokers.size,
  );
}
