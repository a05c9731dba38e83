import { existsSync } from 'node:fs';
import { awaitAllThenThrow } from '../../base/waiting/all-ended.ts';
import { conflictingControllers, divergentControllers } from '../assertions/controllers/controller-logs.ts';
import { compareReplicas } from '../assertions/replication/replica-comparison.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { checkApplication } from './application/check-application.ts';
import { applicationName } from './application/copied-topics.ts';
import { type OperatorChangeOptions, OperatorChanges } from '../assertions/metadata/records/operator-changes.ts';
import { lostChanges, uncopiedChanges } from './kept-records.ts';
import { canRunCapabilityCheck } from './declared-capabilities.ts';
import { DiscardedLogDetector, type LogOwner } from './kept-logs.ts';
import { KnownIssueFilter, knownIssueReporter } from './known-findings.ts';
import { currentMasterTerm } from './master-term.ts';
import { routeGapViolations } from './route-gaps.ts';
import { whyClientsAreNotServed } from './served-clients.ts';
import type { Trial } from '../trial/trial.ts';
import { auditChecks } from '../assertions/checks/audit-checks.ts';
import { checkStaleRoutes } from './listed-routes.ts';
import { ensureReaderGroupsExist } from '../assertions/checks/reader-groups.ts';
import { runCheck } from '../assertions/checks/check.ts';

type ChangeTiming = Pick<OperatorChangeOptions, 'waitsForSlavesMs' | 'offsetFlushMs' | 'mustKeep'>;

/**
 * The final checks of one broker group, shared by every kind of run: a scenario, a matrix cell, a search or a
 * rehearsal. Each check returns its violations. The caller decides what a violation means for the run, and which
 * restarts follow.
 */
export class GroupAudit {
  readonly changes: OperatorChanges;
  readonly known: KnownIssueFilter;
  readonly #trial: Trial;
  readonly #logs = new DiscardedLogDetector();
  /** The master terms in which `checkClients` has already run. */
  readonly #servedTerms = new Set<string>();
  readonly #lostChanges = new Map<string, Promise<readonly Violation[]>>();
  #clientsObstacle: string | null = null;
  #applications = 0;
  #hasRaftLogs?: boolean;

  constructor(trial: Trial, timing: ChangeTiming) {
    this.#trial = trial;
    this.known = new KnownIssueFilter({
      brokers: trial.replicas.flatMap(({ targets }) => targets),
      present: () => trial.brokerReleases,
      evidenceFolder: trial.replicas[0]!.prepared.evidenceFolder,
      onIssue: knownIssueReporter(trial.observe),
    });
    this.changes = trial.with(OperatorChanges);
    this.changes.options = { ...timing, postponesMessageTypes: this.known.postponesMessageTypes };
  }

  /** Records the state that the group must keep. Call it once the group has messages. */
  async begin(): Promise<void> {
    this.#logs.record(this.#logOwners);
    await this.changes.begin();
  }

  /** What has happened since `begin`, and needs no running master to be seen: discarded logs and stolen queues. */
  lasting(): Violation[] {
    return [...this.#trial.judge(this.#logs.replaced(this.#logOwners)), ...this.stolenQueues()];
  }

  routeGaps(): Violation[] {
    return routeGapViolations(this.#trial.observer.history, Date.now());
  }

  stolenQueues(): readonly Violation[] {
    return this.#trial.hasTraffic ? this.#trial.judge(this.#trial.traffic.queueLocks) : [];
  }

  /** Compares the brokers' answers with the operator's changes, unless nothing has happened since it last did. */
  lostChanges(): Promise<readonly Violation[]> {
    const state = `${this.#trial.observer.history.length} ${this.changes.lastAnsweredMs}`;
    return this.#lostChanges.getOrInsertComputed(state, () => lostChanges(this.#trial, this.known));
  }

  /** Waits until the slaves answer as their master does, and returns what still differs. */
  uncopiedChanges(): Promise<readonly Violation[]> {
    return uncopiedChanges(this.#trial, this.known);
  }

  async conflictingControllers(): Promise<Violation[]> {
    return this.#readsRaftLogs() ? await conflictingControllers(this.#trial) : [];
  }

  /**
   * Checks what operators and clients get from the group: routes, lookups and long polls. It needs a running master.
   */
  async checkServing(): Promise<Violation[]> {
    const trial = this.#trial;
    const { failureReason } = this.changes;
    if (failureReason !== null)
      this.#trial.leavesOut(`an operator could not change topics and groups: ${failureReason}`);
    await ensureReaderGroupsExist(trial, await trial.listedMaster());
    const found = await awaitAllThenThrow([
      checkStaleRoutes(trial),
      ...(this.#readsRaftLogs() ? [divergentControllers(trial)] : []),
      ...auditChecks
        .filter((check) => !check.followsApplication && !check.hasOwnOccasions)
        .map((check) => runCheck(trial, check)),
    ]);
    return found.flat();
  }

  /**
   * Uses the master as applications do, once after each failover or restart. Returns no violations if the group has a
   * valid reason to serve no clients.
   * @param hasChanged true if something else has changed that clients could notice, so that even the first master is
   * checked
   */
  async checkClients(hasChanged = false): Promise<Violation[]> {
    const term = await currentMasterTerm(this.#trial);
    if (this.#servedTerms.has(term.id) || (term.isFirst && !hasChanged)) return [];
    const trial = this.#trial;
    const master = await trial.listedMaster();
    this.#clientsObstacle = await whyClientsAreNotServed(trial, master);
    if (this.#clientsObstacle !== null) return [];
    await ensureReaderGroupsExist(trial, master);
    const probes = await checkApplication(trial, master, () => `${applicationName}${++this.#applications}`);
    const hasFailed = probes.some(({ unexpected }) => unexpected.length > 0);
    const others: Violation[] = [];
    for (const check of auditChecks.filter(({ followsApplication }) => followsApplication)) {
      if (hasFailed) trial.leavesOut(`whether ${check.expects}, because the requests of an application failed`);
      else others.push(...(await runCheck(trial, check)));
    }
    if (term.id !== (await currentMasterTerm(trial)).id) {
      this.#clientsObstacle = 'the master changed meanwhile';
      return [];
    }
    this.#servedTerms.add(term.id);
    return [...probes.flatMap((probe) => trial.judge(probe)), ...others];
  }

  /** Says in the report if the last call of `checkClients` could not use the master. */
  noteUncheckedClients(): void {
    if (this.#clientsObstacle !== null)
      this.#trial.leavesOut(`the requests of an application, because ${this.#clientsObstacle}`);
  }

  /**
   * Compares the slaves' logs and queues with the master's, and notes in the report if that was not possible.
   * @param after the faults that preceded the comparison
   */
  async compareReplicas(after: string, readsEpochs = true): ReturnType<typeof compareReplicas> {
    const trial = this.#trial;
    const comparison = await compareReplicas(trial, after, { readsEpochs });
    const { obstacle } = comparison;
    if (obstacle !== undefined && trial.replicas.length > 1)
      this.#trial.leavesOut(`the logs and queues of the slaves, because ${obstacle}`);
    return comparison;
  }

  /**
   * Returns true if the controllers' Raft logs can be read. The answer is cached, so that the report notes a skipped
   * check only once.
   */
  #readsRaftLogs(): boolean {
    const trial = this.#trial;
    return (this.#hasRaftLogs ??= canRunCapabilityCheck(trial, trial.controllers, 'dledger-index-files'));
  }

  /** The brokers whose commit log exists on disk and was not wiped by a step. */
  get #logOwners(): LogOwner[] {
    const kept = this.#trial.replicas.filter(({ isWiped }) => !isWiped);
    return kept.flatMap(({ name, logFolders: [commitLog] }) =>
      commitLog !== undefined && existsSync(commitLog) ? { name, commitLog } : [],
    );
  }
}
