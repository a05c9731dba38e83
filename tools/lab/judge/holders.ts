// Decides which replicas were required to have a message, and whether one of them must have kept it. Every allowed loss
// is based on this rule.
//
// A replica was required to have the message if `ReplicaDuties` says so, or if it was seen with a copy. It must have
// kept the message unless it could drop its copy (see `dropped-copies.ts`), or the group could not fail over to it.
import type { LossAllowance, GroupEvidence, LossWindow } from './history/reading.ts';
import { type FaultPeriod, faultPeriods } from './history/fault-periods.ts';
import type { LossEvent } from './account.ts';
import { type MasterTerm, masterTerms, controllerRecordsOfGroup } from './history/master-terms.ts';
import { isProcessFault, type ControllerRecordEvent, type TimedEvent } from './history/events.ts';
import type { SendReceipt } from './history/ledger.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { copiesRequired } from './quorum.ts';
import { windowCoversSend, wasStartedBetween } from './dropped-copies.ts';
import { ReplicaDuties } from './replica-duties.ts';

/** Whether a fault stops a slave from replicating anything. */
const isBlocking = (fault: string | null) => fault !== null && (fault === 'disconnected' || isProcessFault({ fault }));

export class MessageHolders {
  readonly #group: GroupEvidence;
  readonly #duties: ReplicaDuties | undefined;
  readonly #records: readonly TimedEvent<ControllerRecordEvent>[];
  readonly #terms: readonly MasterTerm[];
  readonly #faults: readonly FaultPeriod[];
  /** The periods whose messages a power loss or a crash may have erased from a replica's disk. */
  readonly #erased: readonly LossAllowance[];
  /** The periods whose messages the winner of a permitted unclean election was not required to have. */
  readonly #givenUp: readonly LossWindow[];

  /**
   * Prepares the group's history for questions about individual messages.
   * @param exposed for each event, the period whose messages the affected replica may have lost
   */
  constructor(group: GroupEvidence, exposed: readonly LossAllowance[], stretch: number) {
    const { history, name, durability, tolerance } = group;
    this.#group = group;
    // A step that tolerates the loss of a master's last messages sets its own limit on the slaves' lag, so no limit is
    // applied here.
    this.#duties =
      durability &&
      new ReplicaDuties(history, {
        ...durability,
        lagMs: tolerance.of === 'tail' ? Infinity : durability.lagMs * stretch,
      });
    this.#records = controllerRecordsOfGroup(history, name);
    this.#terms = masterTerms(history, name);
    this.#faults = faultPeriods(history);
    this.#erased = exposed.filter(({ event }) => event !== 'failover');
    const unclean = this.#terms.filter(
      ({ broker, seenMs }) => (this.#duties?.outsiderSinceMs(broker, seenMs) ?? Infinity) !== Infinity,
    );
    this.#givenUp = exposed.filter(
      ({ event, atMs }) => event === 'failover' && unclean.some(({ seenMs }) => seenMs === atMs),
    );
  }

  /**
   * Returns the replicas of which at least one must still have a message after an event has destroyed the master's
   * copy. Empty if the message may be lost.
   */
  keepers(send: SendReceipt, event: LossEvent): string[] {
    if (this.#givenUp.some((window) => windowCoversSend(window, send))) return [];
    const last = this.#records.findLast(({ atMs, master }) => atMs < event.atMs && master === event.broker);
    const intact = this.#otherIntactReplicas(send, event);
    const usable =
      this.#records.length === 0 ? intact : intact.filter((name) => last && this.#isElectable(name, last, event));
    const known = usable.filter((name) => last && this.#hadToHold(name, send, event));
    if (known.length > 0) return known;
    // The lab does not see which slaves confirmed a message, so assume the worst case: that they were the replicas that
    // are unusable now.
    const size = new Set(this.#group.brokers.values()).size;
    const copies = Math.min(...this.#settingsOf(event.broker).map((settings) => copiesRequired(settings, size)));
    return size - usable.length < copies ? usable : [];
  }

  /** Returns a replica that was seen to have the message even though its loss is allowed, if there is one. */
  survivor(send: SendReceipt, event: LossEvent): string | undefined {
    return this.#otherIntactReplicas(send, event).find((name) => this.#hasCopy(name, send));
  }

  #hadToHold(name: string, send: SendReceipt, event: LossEvent): boolean {
    return send.answeredMs <= (this.#duties?.heldUntilMs(name, event) ?? -Infinity) || this.#hasCopy(name, send);
  }

  /**
   * Whether a replica could have become master after the event. An election cannot wait for a replica that is down, and
   * without `allAckInSyncStateSet` it need not.
   */
  #isElectable(name: string, last: TimedEvent<ControllerRecordEvent>, event: LossEvent): boolean {
    const { inSync } = this.#recordAfterCrash(last, event) ?? last;
    const isDown =
      event.event === 'failover' &&
      this.#faults.some(
        ({ servers, fault, fromMs, untilMs }) =>
          isBlocking(fault) && servers[0] === name && fromMs <= event.atMs && untilMs > event.atMs,
      );
    return name === this.masterAfter(event) || (inSync.includes(name) && !isDown);
  }

  /**
   * Returns the controllers' first record after a crash, if the master was still down then and had no successor. That
   * record shows any shrinking of the SyncStateSet that the last poll before the crash missed.
   */
  #recordAfterCrash(
    last: TimedEvent<ControllerRecordEvent>,
    { event, broker, atMs }: LossEvent,
  ): ControllerRecordEvent | undefined {
    if (event === 'failover') return undefined;
    const after = this.#records[this.#records.indexOf(last) + 1];
    if (after === undefined || (after.master ?? broker) !== broker || !after.inSync.includes(broker)) return undefined;
    // A controller that has lost the end of its log reports an earlier set, which the master no longer used.
    if (after.syncStateSetEpoch < last.syncStateSetEpoch) return undefined;
    return wasStartedBetween(this.#group.history, broker, atMs, after.atMs) ? undefined : after;
  }

  /**
   * Returns the replicas, other than the failed broker, whose copy of this message cannot have been erased by a crash
   * or a power loss.
   */
  #otherIntactReplicas(send: SendReceipt, { broker }: LossEvent): string[] {
    const wasErased = (name: string) =>
      this.#erased.some((erasure) => erasure.broker === name && windowCoversSend(erasure, send));
    return [...new Set(this.#group.brokers.values())].filter((name) => name !== broker && !wasErased(name));
  }

  #hasCopy(name: string, { key }: SendReceipt): boolean {
    return this.#group.copies.some(({ broker, keys }) => broker === name && keys.has(key));
  }

  /** The master after an event: the successor, or the same broker if it came back before one was elected. */
  masterAfter({ event, broker, atMs }: LossEvent): string {
    const servesMs =
      this.#faults.find(({ servers, exitMs }) => servers[0] === broker && exitMs === atMs)?.untilMs ?? Infinity;
    return this.#terms.findLast(({ seenMs }) => seenMs <= (event === 'failover' ? atMs : servesMs))?.broker ?? broker;
  }

  #settingsOf(broker: string): readonly Settings[] {
    return this.#group.durability?.brokers.get(broker) ?? [{}];
  }
}
