// The rule behind every allowance: which replicas had to hold a message, and did one of them keep it?
//
// A replica had to hold it if `ReplicaDuties` says so, or if it was seen with a copy. It kept it unless it dropped its
// copy (`dropped-copies.ts`), or the group could not turn to it.
import type { Allowance, GroupEvidence, LossWindow } from './history/reading.ts';
import { type FaultPeriod, faultPeriods } from './history/fault-periods.ts';
import type { LossEvent } from './account.ts';
import { type MasterTerm, masterTerms, recordsOf } from './history/master-terms.ts';
import { isProcessFault, type RecordEvent, type Timed } from './history/events.ts';
import type { SendReceipt } from './history/ledger.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { copiesRequired } from './quorum.ts';
import { covers, startedBetween } from './dropped-copies.ts';
import { ReplicaDuties } from './replica-duties.ts';

/** Faults during which a slave copies nothing. */
const isBlocking = (fault: string | null) => fault !== null && (fault === 'disconnected' || isProcessFault({ fault }));

export class Holders {
  readonly #group: GroupEvidence;
  readonly #duties: ReplicaDuties | undefined;
  readonly #records: readonly Timed<RecordEvent>[];
  readonly #terms: readonly MasterTerm[];
  readonly #faults: readonly FaultPeriod[];
  /** What a power loss or a crash may have erased from a replica's disk. */
  readonly #erased: readonly Allowance[];
  /** What the winner of each permitted unclean election need not have had. */
  readonly #givenUp: readonly LossWindow[];

  /** @param exposed what each event may have cost the replica that it hit */
  constructor(group: GroupEvidence, exposed: readonly Allowance[], stretch: number) {
    const { history, name, durability, tolerance } = group;
    this.#group = group;
    // A step that tolerates the loss of a tail says itself how far the slaves may lag.
    this.#duties =
      durability &&
      new ReplicaDuties(history, {
        ...durability,
        lagMs: tolerance.of === 'tail' ? Infinity : durability.lagMs * stretch,
      });
    this.#records = recordsOf(history, name);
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

  /** The replicas of which at least one must still have a message after an event has cost its master's copy. */
  keepers(send: SendReceipt, event: LossEvent): string[] {
    if (this.#givenUp.some((window) => covers(window, send))) return [];
    const last = this.#records.findLast(({ atMs, master }) => atMs < event.atMs && master === event.broker);
    const intact = this.#intactBeside(send, event);
    const usable =
      this.#records.length === 0 ? intact : intact.filter((name) => last && this.#isElectable(name, last, event));
    const known = usable.filter((name) => last && this.#hadToHold(name, send, event));
    if (known.length > 0) return known;
    // The lab does not see which slaves an acknowledgement counted, so they may have been those that are of no use now.
    const size = new Set(this.#group.brokers.values()).size;
    const copies = Math.min(...this.#settingsOf(event.broker).map((settings) => copiesRequired(settings, size)));
    return size - usable.length < copies ? usable : [];
  }

  /** A replica that was seen to have a message whose loss is allowed. */
  survivor(send: SendReceipt, event: LossEvent): string | undefined {
    return this.#intactBeside(send, event).find((name) => this.#hasCopy(name, send));
  }

  #hadToHold(name: string, send: SendReceipt, event: LossEvent): boolean {
    return send.answeredMs <= (this.#duties?.heldUntilMs(name, event) ?? -Infinity) || this.#hasCopy(name, send);
  }

  /** An election cannot wait for a replica that is down, and without `allAckInSyncStateSet` it need not. */
  #isElectable(name: string, last: Timed<RecordEvent>, event: LossEvent): boolean {
    const { inSync } = this.#leftBehind(last, event) ?? last;
    const isDown =
      event.event === 'failover' &&
      this.#faults.some(
        ({ servers, fault, fromMs, untilMs }) =>
          isBlocking(fault) && servers[0] === name && fromMs <= event.atMs && untilMs > event.atMs,
      );
    return name === this.masterAfter(event) || (inSync.includes(name) && !isDown);
  }

  /**
   * The first record after a crash, if the master was still down and had no successor. It shows a shrink that the last
   * poll missed.
   */
  #leftBehind(last: Timed<RecordEvent>, { event, broker, atMs }: LossEvent): RecordEvent | undefined {
    if (event === 'failover') return undefined;
    const after = this.#records[this.#records.indexOf(last) + 1];
    if (after === undefined || (after.master ?? broker) !== broker || !after.inSync.includes(broker)) return undefined;
    // A controller that has lost the end of its log reports an earlier set, which the master no longer used.
    if (after.syncStateSetEpoch < last.syncStateSetEpoch) return undefined;
    return startedBetween(this.#group.history, broker, atMs, after.atMs) ? undefined : after;
  }

  /** The other replicas whose disks kept what they had of this message. */
  #intactBeside(send: SendReceipt, { broker }: LossEvent): string[] {
    const wasErased = (name: string) =>
      this.#erased.some((erasure) => erasure.broker === name && covers(erasure, send));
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
