import type { MessageCheckResult } from '../../judge/invariants/checker.ts';
import type { Inconclusive } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import {
  withFullEvidence,
  groupEvidence,
  type LedgerReading,
  ledgerReading,
  lossAllowedBySettings,
} from './message-evidence.ts';
import { isMissingMessage } from '../../judge/checks.ts';
import { keysOf } from '../../judge/history/ledger.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';
import { readMessagesFromMaster } from './master-read.ts';
import { LossAllowances } from '../../judge/allowance.ts';
import { awaitIgnoringTimeout } from '../../run/violations.ts';
import { isAnomalyTolerated } from '../../judge/history/messages-reading.ts';

export interface LedgerResult extends MessageCheckResult {
  readonly text: string;
  /** Present if the machine was too slow to wait for the missing messages. */
  readonly overload?: Inconclusive;
}

/**
 * Compares a trial's ledger with the messages on its brokers. Remembers what it has checked, so that the final audit
 * can skip that.
 */
export class LedgerCheck {
  #lastRead = { atMs: -Infinity, sends: '' };
  readonly #trial: Trial;
  #checkedState: string | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Whether the ledger has been checked since the last send and the last fault or process event. */
  get isUpToDate(): boolean {
    return this.#checkedState === this.#state;
  }

  /**
   * When the master was last read, or -Infinity if there have been sends since. A message that the master had at that
   * time has survived all earlier events.
   */
  get readMs(): number {
    return this.#lastRead.sends === this.#sends ? this.#lastRead.atMs : -Infinity;
  }

  /**
   * Stops the traffic, and runs all checks of its messages.
   * @param deliveredUntilMs consumers must have received every message that was acknowledged before this time
   */
  async checkAll(tolerance: LossTolerance, deliveredUntilMs?: number): Promise<LedgerResult> {
    await this.#trial.traffic.stop();
    const { reading, overload, address } = await this.#read(tolerance, false);
    // If messages are missing, skip the other checks: their timeouts and errors must not mask that.
    const isIncomplete = this.#trial.history.preview(reading).violations.some(isMissingMessage);
    const full = isIncomplete ? reading : await withFullEvidence(this.#trial, reading, address);
    return { ...this.evaluate({ ...full, deliveredUntilMs }), overload };
  }

  /**
   * Like `checkAll`, for a group that has recovered. Unless a loss is allowed, the consumer must also get every
   * message.
   */
  async checkDelivered(): Promise<LedgerResult> {
    const { traffic } = this.#trial;
    await traffic.stopProducing();
    if (new LossAllowances(groupEvidence(this.#trial)).periods.length > 0)
      return await this.checkAll(lossAllowedBySettings);
    const stoppedMs = Date.now();
    const overload = await awaitIgnoringTimeout(traffic.awaitDelivered({ unlessLost: true }));
    const result = await this.checkAll(lossAllowedBySettings, overload === undefined ? stoppedMs : undefined);
    if (overload !== undefined && result.violations.length === 0) throw overload;
    return result;
  }

  /** Checks only that the master serves the messages, except those that an earlier check has reported. */
  async checkServed(tolerance: LossTolerance): Promise<LedgerResult> {
    const { reading, overload } = await this.#read(tolerance, true);
    return { ...this.evaluate(reading), overload };
  }

  evaluate(reading: LedgerReading): LedgerResult {
    const { traffic, history } = this.#trial;
    const { sends, stored, standing, logKeys } = reading;
    const { violations, settles } = history.record(reading);
    if (standing === 'confirmed') this.#lastRead = { atMs: Date.now(), sends: this.#sends };
    // Do not mark the ledger as checked if messages were only found in the commit log. A later check must see them
    // served once the group is healthy.
    if (standing !== 'replaced' && !(isAnomalyTolerated(reading, 'unserved') && logKeys !== undefined))
      this.markChecked();
    const absent = new Set(settles).difference(keysOf(stored));
    const lost = sends.filter(({ key, outcome }) => outcome === 'SEND_OK' && absent.has(key));
    return { lost, violations, text: traffic.summary(stored) };
  }

  /**
   * Polls the master until every acknowledged message is readable, or the deadline passes. A master serves only
   * confirmed messages, so the last ones may become readable a moment later.
   */
  async #read(tolerance: LossTolerance, skipsReported: boolean) {
    const trial = this.#trial;
    let address = '';
    const read = async () => {
      const master = await readMessagesFromMaster(trial);
      address = master.address;
      return { ...ledgerReading(trial, master, tolerance), skipsReported };
    };
    const { reading, overload } = await trial.history.poll(
      'every acknowledged message is readable',
      read,
      trial.within('switch'),
    );
    // Record the wait as complete, however it ended. This reading tolerates `slow-queues`, so the judge never decides a
    // loss by a deadline.
    return { reading: { ...reading, wait: 'full' } as const, overload, address };
  }

  markChecked(): void {
    this.#checkedState = this.#state;
  }

  get #state(): string {
    const events = this.#trial.cluster.observer.history.filter(({ kind }) => kind !== 'route' && kind !== 'record');
    return `${this.#sends} ${events.length}`;
  }

  /** Changes with each send, and with each generation of the topic. */
  get #sends(): string {
    const { attempts } = this.#trial.traffic.ledger;
    return `${attempts.length} ${attempts[0]?.key}`;
  }
}
