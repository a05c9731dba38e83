import type { CheckResult } from '../../judge/invariants/checker.ts';
import type { Inconclusive } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Allowance } from '../../judge/allowance.ts';
import { saved } from '../../run/history-file.ts';
import { countMissing, judgeStored, type StoredEvidence, vanishedDeliveries } from '../../judge/stored.ts';
import { fullEvidence, groupEvidence, type Reading, readUntilComplete } from './message-evidence.ts';

export interface LedgerResult extends CheckResult {
  readonly text: string;
  /** Present if the machine was too slow to wait for the missing messages. */
  readonly overload?: Inconclusive;
}

/** Compares a trial's ledger with the messages on its brokers. Remembers what it has checked, so that the final audit can skip that. */
export class LedgerCheck {
  /** Keys of the messages that earlier checks have reported or accepted as lost. */
  readonly settled = new Set<string>();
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

  /** When the master was last read, unless there have been sends since. A message that it had has survived all earlier events. */
  get readMs(): number {
    return this.#lastRead.sends === this.#trial.traffic.ledger.attempts.length ? this.#lastRead.atMs : -Infinity;
  }

  /** @param deliveredUntilMs consumers must have received what was acknowledged before this time */
  async checkAll(allowances: readonly Allowance[], deliveredUntilMs?: number): Promise<LedgerResult> {
    await this.#trial.traffic.stop();
    const { evidence, overload } = await readUntilComplete(this.#trial, () => groupEvidence(this.#trial, allowances));
    // If messages are missing, skip the other checks: their timeouts and errors must not mask that.
    const full = countMissing(evidence).missing === 0 ? await fullEvidence(this.#trial, evidence) : evidence;
    return this.evaluate({ evidence: { ...full, deliveredUntilMs }, overload });
  }

  /** Saves the evidence, and judges it. */
  evaluate({ evidence, overload }: Reading): LedgerResult {
    const { traffic, options } = this.#trial;
    const { lost, violations } = judgeStored(
      saved<StoredEvidence>(options.evidenceFolder, { type: 'stored', ...evidence }),
    );
    for (const key of [...lost.map((one) => one.key), ...violations.flatMap(({ keys = [] }) => keys)])
      this.settled.add(key);
    if (evidence.master.standing === 'confirmed') {
      this.#lastRead = { atMs: Date.now(), sends: traffic.ledger.attempts.length };
      for (const key of vanishedDeliveries(evidence)) this.settled.add(key);
    }
    if (evidence.master.standing !== 'replaced') this.markChecked();
    return { lost, violations, text: traffic.summary(evidence.master.readable), overload };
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
