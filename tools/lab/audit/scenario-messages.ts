import { parseOffsetMsgId } from '../../../reference-impl/message/ids.ts';
import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { storedKeys, certainlyMissing } from '../assertions/messages/certain-loss.ts';
import { LedgerCheck, type LedgerResult } from '../assertions/messages/ledger-check.ts';
import { logEnds } from '../assertions/replication/log-files.ts';
import { allowedLossWindows, lossWindowsUnderAnyTiming } from '../assertions/messages/loss-windows.ts';
import { ledgerEvidence, readMaster, readUntilComplete } from '../assertions/messages/message-evidence.ts';
import { withLossContext, withOrigins } from '../assertions/messages/loss-context.ts';
import { type MessageEvidence, missingMessages } from '../check/checker.ts';
import type { SendAttempt, Delivery } from '../check/ledger.ts';
import { noAcknowledgedLoss } from '../check/messages.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { Trial } from '../trial/trial.ts';
import { logStartsMayDiffer } from '../assertions/replication/log-files.ts';

type Found = Pick<LedgerResult, 'violations' | 'overload'>;

/** Checks that the messages acknowledged during the scenario still exist, as far as the settings guarantee it. */
export class ScenarioMessages {
  readonly #trial: Trial;
  readonly #check: LedgerCheck;
  /** The time at which all protected messages were verified to be replicated. No later failover may lose them. */
  #verifiedMs = Infinity;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#check = trial.with(LedgerCheck);
  }

  /** Checks a healthy group, waiting until its master serves every message. */
  async served(): Promise<Found> {
    await this.#trial.traffic.stop();
    if (this.#check.isUpToDate) return { violations: [] };
    if (logStartsMayDiffer(this.#trial)) return (await this.stored()) ?? { violations: [] };
    const ledger = this.#unsettled();
    return await this.#check.evaluate(ledger, await readUntilComplete(this.#trial, ledger));
  }

  /** Call this once every in-sync replica has the whole log. */
  noteReplicated(): void {
    this.#verifiedMs = Math.min(this.#verifiedMs, Date.now());
  }

  /**
   * Checks a group in any state. Does not wait, and accepts a message that is in the commit log but not served. Without
   * a master, some replica must have it. Returns null if neither a master nor the files can be read.
   */
  async stored(): Promise<Found | null> {
    const { traffic, cluster } = this.#trial;
    await traffic.stop();
    if (this.#check.isUpToDate) return { violations: [] };
    const read = await readMaster(this.#trial).catch(ignoreUnlessLabBug);
    if (read === null) return this.#inAnyLog();
    const missingIn = (ledger: MessageEvidence) => missingMessages({ ...ledger, readable: read.readable });
    const missing = missingIn(this.#unsettled());
    const gone = await certainlyMissing(this.#trial, read, missing);
    const inLog = missing.length === gone.size ? null : storedKeys(this.#trial, cluster.server(read.master));
    // Get the log's start offset after the reads, because the master may be deleting old files.
    const ledger = await this.#retained(cluster.server(read.master));
    const pending = new Set(missingIn(ledger).map(({ key }) => key)).difference(gone);
    if (gone.size === 0 && !pending.isSubsetOf(inLog ?? new Set())) return this.#inAnyLog();
    return await this.#check.evaluate(
      without(ledger, ({ key }) => pending.has(key)),
      { ...read, gone },
    );
  }

  #inAnyLog(): Found | null {
    const { replicas, cluster } = this.#trial;
    const started = replicas.filter(({ name }) => cluster.process(name).state !== 'ready to start');
    const logs = started.map((server) => storedKeys(this.#trial, server));
    if (logs.includes(null) || logStartsMayDiffer(this.#trial)) return null;
    const isStored = ({ key }: SendAttempt | Delivery) => logs.some((keys) => keys!.has(key));
    const ledger = { ...without(this.#unsettled(), isStored), deliveries: [] };
    const lost = missingMessages(ledger) as SendAttempt[];
    const isCertain = missingMessages({ ...ledger, mayLose: lossWindowsUnderAnyTiming(this.#trial) }).length > 0;
    const violations = noAcknowledgedLoss(lost, []).map((one) =>
      isCertain ? one : Object.assign(one, { dependsOnTiming: true as const }),
    );
    const { history } = cluster.observer;
    this.#check.markChecked();
    return { violations: withLossContext(withOrigins(violations, ledger, history), ledger, history) };
  }

  #unsettled(): MessageEvidence {
    const windows = allowedLossWindows(this.#trial).filter(({ untilMs }) => untilMs < this.#verifiedMs);
    return without(ledgerEvidence(this.#trial, windows), ({ key }) => this.#check.settled.has(key));
  }

  /** Returns the evidence without the messages before the start of the master's log, which it may have deleted or never copied. */
  async #retained(master: PlannedServer): Promise<MessageEvidence> {
    if (!logStartsMayDiffer(this.#trial)) return this.#unsettled();
    const { minOffset } = await logEnds(this.#trial, master);
    return without(this.#unsettled(), (row) => physicalOffsetOf(row) < minOffset);
  }
}

/** Returns the evidence with the exempt messages made optional: they may or may not be readable. */
function without(evidence: MessageEvidence, isExempt: (row: SendAttempt | Delivery) => boolean): MessageEvidence {
  return {
    ...evidence,
    attempts: evidence.attempts.map((one) =>
      one.outcome === 'SEND_OK' && isExempt(one) ? { ...one, outcome: 'unknown' } : one,
    ),
    deliveries: evidence.deliveries.filter((one) => !isExempt(one)),
  };
}

function physicalOffsetOf(row: SendAttempt | Delivery): number {
  return 'physicalOffset' in row
    ? row.physicalOffset
    : (parseOffsetMsgId(row.offsetMsgId ?? '')?.physicalOffset ?? Infinity);
}
