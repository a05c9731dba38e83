import type { CheckResult } from '../../judge/invariants/checker.ts';
import type { Inconclusive } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import { fullEvidence, groupEvidence, type LedgerReading, ledgerReading, bySettings } from './message-evidence.ts';
import { isMissingMessage } from '../../judge/checks.ts';
import { keysOf } from '../../judge/history/ledger.ts';
import type { Tolerance } from '../../judge/history/reading.ts';
import { readMaster } from './master-read.ts';
import { Allowances } from '../../judge/allowance.ts';
import { overloadOf } from '../../run/violations.ts';
import { tolerates } from '../../judge/history/messages-reading.ts';

export interface LedgerResult extends CheckResult {
  readonly text: string;
  /** Present if the machine was too slow to wait for the missing messages. */
  readonly overload?: Inconclusive;
}

/**
 * Compares a trial's ledger with the messages on its brokers. Remembers what it has checked, so that the final audit
 * can skip that.
 */
export class LedgerCheck {
  #lastRead = { atMs: -Infinity, sends: 0 };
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
   * When the master was last read, unless there have been sends since. A message that it had has survived all earlier
   * events.
   */
  get readMs(): number {
    return this.#lastRead.sends === this.#trial.traffic.ledger.attempts.length ? this.#lastRead.atMs : -Infinity;
  }

  /** @param deliveredUntilMs consumers must have received what was acknowledged before this time */
  async checkAll(tolerance: Tolerance, deliveredUntilMs?: number): Promise<LedgerResult> {
    await this.#trial.traffic.stop();
    const { reading, overload, address } = await this.#read(tolerance, false);
    // If messages are missing, skip the other checks: their timeouts and errors must not mask that.
    const isIncomplete = this.#trial.history.preview(reading).violations.some(isMissingMessage);
    const full = isIncomplete ? reading : await fullEvidence(this.#trial, reading, address);
    return { ...this.evaluate({ ...full, deliveredUntilMs }), overload };
  }

  /**
   * Like `checkAll`, for a group that has recovered. Unless a loss is allowed, the consumer must also get every
   * message.
   */
  async checkDelivered(): Promise<LedgerResult> {
    const { traffic } = this.#trial;
    await traffic.stopProducing();
    if (new Allowances(groupEvidence(this.#trial)).periods.length > 0) return await this.checkAll(bySettings);
    const stoppedMs = Date.now();
    const overload = await overloadOf(traffic.awaitDelivered({ unlessLost: true }));
    const result = await this.checkAll(bySettings, overload === undefined ? stoppedMs : undefined);
    if (overload !== undefined && result.violations.length === 0) throw overload;
    return result;
  }

  /** Checks only that the master serves the messages, except those that an earlier check has reported. */
  async checkServed(tolerance: Tolerance): Promise<LedgerResult> {
    const { reading, overload } = await this.#read(tolerance, true);
    return { ...this.evaluate(reading), overload };
  }

  evaluate(reading: LedgerReading): LedgerResult {
    const { traffic, history } = this.#trial;
    const { sends, stored, standing, logKeys } = reading;
    const { violations, settles } = history.record(reading);
    if (standing === 'confirmed') this.#lastRead = { atMs: Date.now(), sends: traffic.ledger.attempts.length };
    // What was only found in the log must be served once the group is healthy.
    if (standing !== 'replaced' && !(tolerates(reading, 'unserved') && logKeys !== undefined)) this.markChecked();
    const absent = new Set(settles).difference(keysOf(stored));
    const lost = sends.filter(({ key, outcome }) => outcome === 'SEND_OK' && absent.has(key));
    return { lost, violations, text: traffic.summary(stored) };
  }

  /** A master serves only what is confirmed, so the last messages may become readable a moment later. */
  async #read(tolerance: Tolerance, skipsReported: boolean) {
    const trial = this.#trial;
    let address = '';
    const read = async () => {
      const master = await readMaster(trial);
      address = master.address;
      return { ...ledgerReading(trial, master, tolerance), skipsReported };
    };
    const { reading, overload } = await trial.history.poll(
      'every acknowledged message is readable',
      read,
      trial.within('switch'),
    );
    // With slow queues no deadline decides a loss, so it does not matter how the wait ended.
    return { reading: { ...reading, wait: 'full' } as const, overload, address };
  }

  markChecked(): void {
    this.#checkedState = this.#state;
  }

  get #state(): string {
    const { cluster, traffic } = this.#trial;
    const events = cluster.observer.history.filter(({ kind }) => kind !== 'route' && kind !== 'record');
    return `${traffic.ledger.attempts.length} ${events.length}`;
  }
}
