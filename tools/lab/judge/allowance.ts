// Decides whether the loss of a message is allowed: an observed event must have cost its master's copy, and no other
// replica that had to hold it may have kept it.
import type { LossEvent, Fate } from './account.ts';
import { type SendReceipt, storedBy, physicalOffsetOf } from './history/ledger.ts';
import { type MasterTerm, masterTerms } from './history/master-terms.ts';
import type { GroupEvidence, Allowance } from './history/reading.ts';
import { arrivalMs } from './invariants/checker.ts';
import { droppedCopies, covers } from './dropped-copies.ts';
import { Holders } from './holders.ts';

/** A master may notice that its slave is gone, and continue alone, up to this long before the lab does. */
const noticeMs = 500;
/** For steps that tolerate only the loss of a master's last messages: a healthy slave lags by less than this. */
export const replicationLagMs = 2_000;
type Granted = Allowance & LossEvent;

export class Allowances {
  /** The tolerated periods whose event was observed. */
  readonly periods: readonly Granted[];
  readonly #group: GroupEvidence;
  readonly #stretch: number;
  readonly #terms: readonly MasterTerm[];
  readonly #holders: Holders;
  readonly #survivors: readonly SendReceipt[];
  /** The commit log offset of the last message that survived each period. */
  readonly #keptEnds = new Map<Granted, number>();

  /**
   * @param stretch assumes that replication and flushes were this many times slower
   * @param survivors the messages that were found. An event costs only the end of a log, and so none before one of
   * these.
   */
  constructor(group: GroupEvidence, stretch = 1, survivors: readonly SendReceipt[] = []) {
    this.#survivors = survivors;
    const { history, name, durability, tolerance } = group;
    this.#group = group;
    this.#stretch = stretch;
    this.#terms = masterTerms(history, name);
    const ofSettings = durability === undefined ? [] : droppedCopies(history, durability, stretch);
    const tolerated = this.#tolerated(ofSettings);
    const [fromMs, untilMs] = (tolerance.of === 'settings' && tolerance.betweenMs) || [-Infinity, Infinity];
    this.#holders = new Holders(group, [...ofSettings, ...tolerated], stretch);
    this.periods = tolerated
      .map((period) => Object.assign({}, period, { atMs: period.atMs ?? this.#observedMs(period) ?? Infinity }))
      .filter(({ atMs }) => atMs > fromMs && atMs < untilMs);
  }

  /** The fate of a missing message whose loss is allowed. Undefined if it is not. */
  fateOf(send: SendReceipt, keptUntilMs: number): Fate | undefined {
    const by = this.#covering(send, keptUntilMs).find((period) => this.#holders.keepers(send, period).length === 0);
    if (by === undefined) return undefined;
    return { class: 'allowed', by, survivor: this.#holders.survivor(send, by) };
  }

  /**
   * Whether the next master was allowed to lack the message, while another replica had it and truncated it to follow
   * that master.
   */
  wasDiscarded(send: SendReceipt, keptUntilMs: number): boolean {
    return this.#covering(send, keptUntilMs).some((period) => {
      const keepers = this.#holders.keepers(send, period);
      return keepers.length > 0 && !keepers.includes(this.#holders.masterAfter(period));
    });
  }

  #tolerated(ofSettings: readonly Allowance[]): readonly Allowance[] {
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
          untilMs: untilMs + arrivalMs,
        },
      ];
    });
  }

  #observedMs({ event, broker, afterMs }: Allowance): number | undefined {
    if (event === 'failover')
      return this.#terms.find(({ seenMs }, i) => this.#terms[i - 1]?.broker === broker && seenMs > afterMs)?.seenMs;
    return this.#group.history.find(
      (event) => event.kind === 'process' && event.process === broker && event.isExit === true && event.atMs > afterMs,
    )?.atMs;
  }

  /** @param keptUntilMs the message is known to have survived every event before this time */
  #covering(send: SendReceipt, keptUntilMs: number): Granted[] {
    return this.periods.filter(
      (period) =>
        period.atMs > keptUntilMs && this.#isIn(period, send) && physicalOffsetOf(send) > this.#keptEnd(period),
    );
  }

  #isIn(period: Granted, send: SendReceipt): boolean {
    return covers(period, send) && (send.isProxied === true || period.broker === storedBy(send, this.#group.brokers));
  }

  #keptEnd(period: Granted): number {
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
