import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { LedgerCheck, type LedgerResult } from '../assertions/messages/ledger-check.ts';
import { newestMaster, readMaster, storedKeys } from '../assertions/messages/master-read.ts';
import { groupEvidence, ledgerReading } from '../assertions/messages/message-evidence.ts';
import { logEnds, logStartsMayDiffer } from '../assertions/replication/log-files.ts';
import type { Trial } from '../trial/trial.ts';
import { isMissingMessage } from '../judge/checks.ts';
import type { Tolerance } from '../judge/history/reading.ts';
import { arrivalsOf } from '../judge/history/messages-reading.ts';
import { keyRows } from '../judge/history/ledger.ts';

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
    return await this.#check.checkServed(this.#tolerance);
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
    if ((await newestMaster(this.#trial).catch(ignoreUnlessLabBug)) === null) return this.#inAnyLog();
    const master = await readMaster(this.#trial).catch(ignoreUnlessLabBug);
    // What is in the logs says nothing about a running master that fails to serve its queues.
    if (master === null || master.standing === 'replaced') return this.#inAnyLog(false);
    // Get the log's start offset after the reads, because the master may be deleting old files.
    const { minOffset } = logStartsMayDiffer(this.#trial)
      ? await logEnds(this.#trial, cluster.server(master.name))
      : {};
    const evidence = {
      ...ledgerReading(this.#trial, master, this.#tolerance),
      minOffset,
      skipsReported: true,
      tolerates: ['slow-queues', 'unserved'] as const,
    };
    const missing = this.#trial.history.preview(evidence).violations.filter(isMissingMessage);
    const isOpen =
      missing.length > 0 &&
      (master.logKeys === null || master.standing === 'listed') &&
      missing.every(({ dependsOnTiming }) => dependsOnTiming);
    return isOpen ? this.#inAnyLog(false) : this.#check.evaluate(evidence);
  }

  /** @param isEnough whether a message in some replica's log counts as found. If not, this can only detect losses. */
  #inAnyLog(isEnough = true): Found | null {
    const { replicas, cluster, traffic, history } = this.#trial;
    const started = replicas.filter(({ name }) => cluster.process(name).state !== 'ready to start');
    const logs = started.map((server) => storedKeys(this.#trial, server));
    const found =
      logs.includes(null) || logStartsMayDiffer(this.#trial)
        ? null
        : new Set(logs.flatMap((keys) => Array.from(keys!)));
    const sent = traffic.ledger.attempts;
    const group = groupEvidence(this.#trial, this.#tolerance);
    const check = (keys: ReadonlySet<string> | null) =>
      history.record({
        ...arrivalsOf(sent, keys && keyRows(keys)),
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

  /** Only an event between the last read and the verified replication can cost a message that is not settled yet. */
  get #tolerance(): Tolerance {
    return { of: 'settings', betweenMs: [this.#check.readMs, this.#verifiedMs] };
  }
}
