// Which messages a replica had to hold when its master failed. A slave copies a log in order, so the answer is a time:
// it had to hold all that the master had acknowledged by then.
import { isOn } from '../../base/input/settings-file.ts';
import type { LossEvent } from './account.ts';
import type { RecordEvent, Timed } from './history/events.ts';
import { type FaultPeriod, faultPeriods } from './history/fault-periods.ts';
import { recordsOf } from './history/master-terms.ts';
import type { Durability } from './history/reading.ts';
import { allowsUncleanElections } from './quorum.ts';

export class ReplicaDuties {
  readonly #history: readonly Timed[];
  readonly #durability: Durability;
  readonly #records: readonly Timed<RecordEvent>[];
  readonly #faults: readonly FaultPeriod[];
  readonly #known = new Map<string, number>();

  constructor(history: readonly Timed[], durability: Durability) {
    this.#history = history;
    this.#durability = durability;
    this.#records = recordsOf(history, durability.group);
    this.#faults = faultPeriods(history);
  }

  /** @param replica one that was elected, or could have been */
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
   * When a replica had left the SyncStateSet: Infinity if it was still a member, and -Infinity if it had never been
   * one. Without unclean elections, whoever is elected has the duties of a member.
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
   * A master can remove a lagging slave from the SyncStateSet only through the controllers, so their faults count too.
   */
  #undisturbedUntilMs(replica: string, failure: LossEvent): number {
    const { brokers, lagMs } = this.#durability;
    const failedMs = Math.min(failure.atMs, ...this.causesOf(failure).map(({ fromMs }) => fromMs));
    // A master that has only just recovered from another fault has had no time to remove anybody before its crash.
    const involved = failure.event === 'failover' ? [replica] : [replica, failure.broker];
    const isInvolved = (name: string) => involved.includes(name) || (!brokers.has(name) && !/^namesrv-\d+$/.test(name));
    const hindering = this.#faults.filter(
      ({ servers, untilMs }) => servers.some(isInvolved) && untilMs + lagMs > failedMs,
    );
    return Math.min(failedMs, ...hindering.map(({ fromMs }) => fromMs));
  }

  /**
   * A slave joins a master that is alone only with its whole log, and so has what was acknowledged before the slave
   * came back.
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
    const isReturn = (event: Timed) =>
      event.kind === 'process' && event.process === replica && ['started', 'SIGCONT'].includes(event.what);
    return this.#history.findLast((event) => event.atMs < joinedMs && isReturn(event))?.atMs ?? -Infinity;
  }
}

/** Whether every replica that can be elected has a message before this master acknowledges it. */
export function isReplicatedSafely(master: string, durability: Durability): boolean {
  return awaitsReplica(master, durability, !allowsUncleanElections(durability.controllers));
}

function awaitsReplica(master: string, { brokers }: Durability, isInSync: boolean): boolean {
  return (brokers.get(master) ?? []).every(({ allAckInSyncStateSet, inSyncReplicas = 1 }) =>
    isOn(allAckInSyncStateSet) ? isInSync : Number(inSyncReplicas) >= brokers.size,
  );
}
