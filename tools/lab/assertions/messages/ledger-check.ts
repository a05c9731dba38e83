import {
  checkHistory,
  type CheckResult,
  type MessageEvidence,
  type LossWindow,
  missingMessages,
} from '../../check/checker.ts';
import type { Violation } from '../../check/ledger.ts';
import type { Inconclusive } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import { isCurrentMaster } from './certain-loss.ts';
import { lossWindowsUnderAnyTiming } from './loss-windows.ts';
import { fullEvidence, ledgerEvidence, type MasterReadResult, readUntilComplete } from './message-evidence.ts';
import { withLossContext, withOrigins } from './loss-context.ts';

export interface LedgerResult extends CheckResult {
  readonly text: string;
  /** Present if the machine was too slow to wait for the missing messages. */
  readonly overload?: Inconclusive;
}

/**
 * The checks that examine only what was read. An incomplete read, or a read from the wrong broker, cannot make them
 * fail.
 */
const inAnyRead: ReadonlySet<string> = new Set(['contents', 'nothing-invented', 'filter-position']);

/** Compares a trial's ledger with the messages on its brokers. Remembers what it has checked, so that the final audit can skip that. */
export class LedgerCheck {
  /** Keys of the messages that earlier checks have reported or accepted as lost. */
  readonly settled = new Set<string>();
  readonly #trial: Trial;
  #checkedState: string | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Whether the ledger has been checked since the last send and the last fault or process event. */
  get isUpToDate(): boolean {
    return this.#checkedState === this.#state;
  }

  async checkAll(mayLose: readonly LossWindow[]): Promise<LedgerResult> {
    await this.#trial.traffic.stop();
    const ledger = ledgerEvidence(this.#trial, mayLose);
    const reading = await readUntilComplete(this.#trial, ledger);
    // If messages are missing, skip the other checks: their timeouts and errors must not mask that.
    const isComplete = missingMessages({ ...ledger, readable: reading.readable }).length === 0;
    return await this.evaluate(isComplete ? await fullEvidence(this.#trial, ledger, reading) : ledger, reading);
  }

  /** Runs the checker, and marks the violations that unusual timing could have caused. */
  async evaluate(ledger: MessageEvidence, reading: MasterReadResult): Promise<LedgerResult> {
    const { cluster, traffic } = this.#trial;
    const evidence = { ...ledger, readable: reading.readable };
    const { lost, violations } = checkHistory(evidence);
    const certain = violations.length === 0 ? [] : await this.#certainViolations(evidence, reading);
    const marked = violations.map((one) =>
      certain.some(({ check }) => check === one.check) ? one : { ...one, dependsOnTiming: true as const },
    );
    const { history } = cluster.observer;
    for (const key of [...lost.map((one) => one.key), ...violations.flatMap(({ keys = [] }) => keys)])
      this.settled.add(key);
    this.markChecked();
    return {
      lost,
      violations: withLossContext(withOrigins(marked, evidence, history), evidence, history),
      text: traffic.summary(reading.readable),
      overload: reading.overload,
    };
  }

  markChecked(): void {
    this.#checkedState = this.#state;
  }

  /**
   * Returns the violations that timing cannot explain. They remain even if replication is arbitrarily slow and all late messages arrive.
   */
  async #certainViolations(
    evidence: MessageEvidence,
    { master, gone, readable }: MasterReadResult,
  ): Promise<readonly Violation[]> {
    const found = new Set(readable.map(({ key }) => key));
    const isDecided = ({ key }: { readonly key: string }) => found.has(key) || gone.has(key);
    const { violations } = checkHistory({
      ...evidence,
      mayLose: [...evidence.mayLose, ...lossWindowsUnderAnyTiming(this.#trial)],
      attempts: evidence.attempts.map((one) =>
        one.outcome !== 'SEND_OK' || isDecided(one) ? one : { ...one, outcome: 'unknown' },
      ),
      deliveries: evidence.deliveries.filter(isDecided),
      replicas: evidence.givesOutSafely ? evidence.replicas : [],
    });
    const isCurrent = gone.size > 0 || (await isCurrentMaster(this.#trial, master));
    return isCurrent ? violations : violations.filter(({ check }) => inAnyRead.has(check));
  }

  get #state(): string {
    const { cluster, traffic } = this.#trial;
    const events = cluster.observer.history.filter(({ kind }) => kind !== 'route' && kind !== 'record');
    return `${traffic.ledger.attempts.length} ${events.length}`;
  }
}
