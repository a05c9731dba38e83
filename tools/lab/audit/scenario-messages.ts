import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { LedgerCheck, type LedgerResult } from '../assertions/messages/ledger-check.ts';
import { newestMaster, readMessagesFromMaster, keysInBrokerLog } from '../assertions/messages/master-read.ts';
import { groupEvidence, ledgerReading } from '../assertions/messages/message-evidence.ts';
import { fetchLogOffsetRange, logStartsMayDiffer } from '../assertions/replication/log-files.ts';
import type { Trial } from '../trial/trial.ts';
import { isMissingMessage } from '../judge/checks.ts';
import type { LossTolerance } from '../judge/history/reading.ts';
import { arrivalEvidence } from '../judge/history/messages-reading.ts';
import { keyRows } from '../judge/history/ledger.ts';

type Found = Pick<LedgerResult, 'violations' | 'overload'>;

/** Checks that the messages acknowledged during the scenario still exist, as far as the settings guarantee it. */
export class ScenarioMessageCheck {
  readonly #trial: Trial;
  readonly #check: LedgerCheck;
  /** The time at which all protected messages were verified to be replicated. No later failover may lose them. */
  #verifiedMs = Infinity;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#check = trial.with(LedgerCheck);
  }

  /** Checks the messages of a healthy group, waiting until its master serves all of them. */
  async served(): Promise<Found> {
    await this.#trial.traffic.stop();
    if (this.#check.isUpToDate) return { violations: [] };
    if (logStartsMayDiffer(this.#trial)) return (await this.stored()) ?? { violations: [] };
    return await this.#check.checkServed(this.#tolerance);
  }

  /** Records that all messages are replicated. Call this once every in-sync replica has the whole log. */
  noteReplicated(): void {
    this.#verifiedMs = Math.min(this.#verifiedMs, Date.now());
  }

  /**
   * Checks the messages of a group that may be unhealthy. It does not wait, and accepts a message that is in the commit
   * log but not served. If there is no master, each message must be in some replica's log. Returns null if neither a
   * master nor the log files can be read.
   */
  async stored(): Promise<Found | null> {
    const { traffic, cluster } = this.#trial;
    await traffic.stop();
    if (this.#check.isUpToDate) return { violations: [] };
    if ((await newestMaster(this.#trial).catch(ignoreUnlessLabBug)) === null) return this.#inAnyLog();
    const master = await readMessagesFromMaster(this.#trial).catch(ignoreUnlessLabBug);
    // A master is running but its queues could not be read reliably. The commit logs can then reveal a loss, but cannot
    // show that the messages are served.
    if (master === null || master.standing === 'replaced') return this.#inAnyLog(false);
    // Get the log's start offset after the reads, because the master may be deleting old files.
    const { minOffset } = logStartsMayDiffer(this.#trial)
      ? await fetchLogOffsetRange(this.#trial, cluster.server(master.name))
      : {};
    const evidence = {
      ...ledgerReading(this.#trial, master, this.#tolerance),
      minOffset,
      skipsReported: true,
      tolerates: ['slow-queues', 'unserved'] as const,
    };
    const missing = this.#trial.history.preview(evidence).violations.filter(isMissingMessage);
    const isUndecided =
      missing.length > 0 &&
      (master.logKeys === null || master.standing === 'listed') &&
      missing.every(({ dependsOnTiming }) => dependsOnTiming);
    return isUndecided ? this.#inAnyLog(false) : this.#check.evaluate(evidence);
  }

  /**
   * Looks for the acknowledged messages in the commit logs of all replicas. Returns null if the result is undecided.
   * @param isEnough whether a message in some replica's log counts as found. If false, this method can only detect
   * losses.
   */
  #inAnyLog(isEnough = true): Found | null {
    const { replicas, cluster, traffic, history } = this.#trial;
    const started = replicas.filter(({ name }) => cluster.process(name).state !== 'ready to start');
    const logs = started.map((server) => keysInBrokerLog(this.#trial, server));
    const found =
      logs.includes(null) || logStartsMayDiffer(this.#trial)
        ? null
        : new Set(logs.flatMap((keys) => Array.from(keys!)));
    const sent = traffic.ledger.attempts;
    const group = groupEvidence(this.#trial, this.#tolerance);
    const check = (keys: ReadonlySet<string> | null) =>
      history.record({
        ...arrivalEvidence(sent, keys && keyRows(keys)),
        wait: 'full',
        skipsReported: true,
        group,
      }).violations;
    const violations = found === null ? [] : check(found);
    const isDecided = found !== null && isEnough;
    if (!isDecided) check(null);
    if (!isDecided && violations.length === 0) return null;
    this.#check.markChecked();
    return { violations };
  }

  /**
   * The message losses that the settings permit. Only an event between the last read and the verified replication can
   * justify the loss of a message that has not been checked yet.
   */
  get #tolerance(): LossTolerance {
    return { of: 'settings', betweenMs: [this.#check.readMs, this.#verifiedMs] };
  }
}
