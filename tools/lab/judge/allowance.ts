// Decides whether the loss of a message is allowed. An observed event must have destroyed the master's copy, and there
// must be no other replica that was required to store the message and still had it afterwards.
import type { LossEvent, MessageFate } from './account.ts';
import { type SendReceipt, storingBrokerName, physicalOffsetOf } from './history/ledger.ts';
import { type MasterTerm, masterTerms } from './history/master-terms.ts';
import type { GroupEvidence, LossAllowance } from './history/reading.ts';
import { maxResponseArrivalMs } from './invariants/checker.ts';
import { droppedCopyWindows, windowCoversSend } from './dropped-copies.ts';
import { MessageHolders } from './holders.ts';

/** A master may notice that its slave is gone, and continue alone, up to this long before the lab does. */
const noticeMs = 500;
/** The greatest lag of a healthy slave. It is used by steps that tolerate only the loss of a master's last messages. */
export const replicationLagMs = 2_000;
type ObservedAllowance = LossAllowance & LossEvent;

export class LossAllowances {
  /**
   * The periods in which message loss is tolerated, limited to those whose failover, crash or power loss was actually
   * observed.
   */
  readonly periods: readonly ObservedAllowance[];
  readonly #group: GroupEvidence;
  readonly #stretch: number;
  readonly #terms: readonly MasterTerm[];
  readonly #holders: MessageHolders;
  readonly #survivors: readonly SendReceipt[];
  /** The commit log offset of the last message that survived each period. */
  readonly #keptEnds = new Map<ObservedAllowance, number>();

  /**
   * Determines the periods in which the group was allowed to lose messages.
   * @param stretch the factor by which replication and flushes are assumed to have been slower than usual
   * @param survivors the messages that were found. An event can destroy only the end of a log, so it cannot explain the
   * loss of a message stored before one of these.
   */
  constructor(group: GroupEvidence, stretch = 1, survivors: readonly SendReceipt[] = []) {
    this.#survivors = survivors;
    const { history, name, durability, tolerance } = group;
    this.#group = group;
    this.#stretch = stretch;
    this.#terms = masterTerms(history, name);
    const ofSettings = durability === undefined ? [] : droppedCopyWindows(history, durability, stretch);
    const tolerated = this.#tolerated(ofSettings);
    const [fromMs, untilMs] = (tolerance.of === 'settings' && tolerance.betweenMs) || [-Infinity, Infinity];
    this.#holders = new MessageHolders(group, [...ofSettings, ...tolerated], stretch);
    this.periods = tolerated
      .map((period) => Object.assign({}, period, { atMs: period.atMs ?? this.#observedMs(period) ?? Infinity }))
      .filter(({ atMs }) => atMs > fromMs && atMs < untilMs);
  }

  /**
   * Returns the fate `allowed`, with the event that explains it, if the loss of this message is allowed. Otherwise
   * returns undefined.
   */
  fateOf(send: SendReceipt, keptUntilMs: number): MessageFate | undefined {
    const by = this.#covering(send, keptUntilMs).find((period) => this.#holders.keepers(send, period).length === 0);
    if (by === undefined) return undefined;
    return { class: 'allowed', by, survivor: this.#holders.survivor(send, by) };
  }

  /**
   * Whether the next master was allowed to lack the message, while another replica had the message and truncated it in
   * order to follow that master.
   */
  wasDiscarded(send: SendReceipt, keptUntilMs: number): boolean {
    return this.#covering(send, keptUntilMs).some((period) => {
      const keepers = this.#holders.keepers(send, period);
      return keepers.length > 0 && !keepers.includes(this.#holders.masterAfter(period));
    });
  }

  #tolerated(ofSettings: readonly LossAllowance[]): readonly LossAllowance[] {
    const { tolerance } = this.#group;
    const lagMs = replicationLagMs * this.#stretch;
    if (tolerance.of === 'nothing') return [];
    if (tolerance.of === 'settings') return ofSettings;
    if (tolerance.of === 'periods') return tolerance.periods;
    if (tolerance.of === 'first-master') return ofSettings.filter(({ broker }) => broker === this.#terms[0]?.broker);
    if (tolerance.of === 'tail') {
      const { event, broker, untilMs, awayMs } = tolerance;
      return [
        { event, broker, untilMs, afterMs: awayMs === undefined ? untilMs - lagMs : awayMs - noticeMs * this.#stretch },
      ];
    }
    return ofSettings.flatMap(({ event, broker, atMs, afterMs, untilMs }) => {
      const fault = tolerance.faults.find(
        (fault) => fault.broker === broker && fault.atMs >= afterMs && fault.atMs <= untilMs,
      );
      if (fault === undefined) return [];
      return [
        {
          event,
          broker,
          atMs,
          afterMs: Math.max(fault.atMs - lagMs, tolerance.replicatedMs),
          untilMs: untilMs + maxResponseArrivalMs,
        },
      ];
    });
  }

  #observedMs({ event, broker, afterMs }: LossAllowance): number | undefined {
    if (event === 'failover')
      return this.#terms.find(({ seenMs }, i) => this.#terms[i - 1]?.broker === broker && seenMs > afterMs)?.seenMs;
    return this.#group.history.find(
      (event) => event.kind === 'process' && event.process === broker && event.isExit === true && event.atMs > afterMs,
    )?.atMs;
  }

  /**
   * Returns the loss periods that could explain the loss of a message.
   * @param keptUntilMs the message is known to have survived every event before this time
   */
  #covering(send: SendReceipt, keptUntilMs: number): ObservedAllowance[] {
    return this.periods.filter(
      (period) =>
        period.atMs > keptUntilMs && this.#isIn(period, send) && physicalOffsetOf(send) > this.#keptEnd(period),
    );
  }

  #isIn(period: ObservedAllowance, send: SendReceipt): boolean {
    return (
      windowCoversSend(period, send) &&
      (send.isProxied === true || period.broker === storingBrokerName(send, this.#group.brokers))
    );
  }

  #keptEnd(period: ObservedAllowance): number {
    if (!this.#keptEnds.has(period)) {
      const kept = this.#survivors.filter((send) => send.answeredMs <= period.atMs && this.#isIn(period, send));
      this.#keptEnds.set(
        period,
        kept
          .map(physicalOffsetOf)
          .filter(Number.isFinite)
          .reduce((a, b) => Math.max(a, b), -1),
      );
    }
    return this.#keptEnds.get(period)!;
  }
}
