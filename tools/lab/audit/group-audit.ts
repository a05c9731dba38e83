import { existsSync } from 'node:fs';
import { awaitAllThenThrow } from '../../base/waiting/all-ended.ts';
import { conflictingControllers, divergentControllers } from '../assertions/controllers/controller-logs.ts';
import {
  clientReleaseOf,
  controllersOf,
  listedMasterOf,
  replicasOf,
  type WatchedGroup,
  type WatchedServer,
} from '../assertions/group/watched-group.ts';
import { checkLookupByKey } from '../assertions/messages/found-by-key.ts';
import { compareReplicas } from '../assertions/replication/replica-comparison.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { SafetyProbeResult } from '../judge/probes.ts';
import { checkApplication } from './application/check-application.ts';
import { applicationName } from './application/copied-topics.ts';
import { checkChangedFilter } from './changes/changed-filter.ts';
import { awaitChangesCopiedToSlaves } from './changes/copied-changes.ts';
import { lostChanges } from './changes/lost-changes.ts';
import { type OperatorChangeOptions, OperatorChanges } from './changes/operator-changes.ts';
import { canRunCapabilityCheck } from './declared-capabilities.ts';
import { checkLookupById } from './found-by-id.ts';
import { checkLookupByTime } from './found-by-time.ts';
import { DiscardedLogDetector, type LogOwner } from './kept-logs.ts';
import type { KnownIssueFilter } from './known-findings.ts';
import { checkRoutes } from './listed-routes.ts';
import { checkLongPollWakeup } from './long-polling.ts';
import { currentMasterTerm } from './master-term.ts';
import { auditNotes } from './notes.ts';
import { ensureReaderGroupsExist } from './reader-groups.ts';
import { routeGapViolations } from './route-gaps.ts';
import { whyClientsAreNotServed } from './served-clients.ts';
import { checkSlaveQueueEnds } from './slave-ends.ts';
import { checkSlowReader } from './slow-reader.ts';

type ChangeTiming = Pick<OperatorChangeOptions, 'waitsForSlavesMs' | 'offsetFlushMs' | 'mustKeep'>;

/**
 * The final checks of one broker group, shared by every kind of run: a scenario, a matrix cell, a search or a
 * rehearsal. Each check returns its violations. The caller decides what a violation means for the run, and which
 * restarts follow.
 */
export class GroupAudit {
  readonly changes: OperatorChanges;
  readonly #watch: () => WatchedGroup;
  readonly #known: KnownIssueFilter;
  readonly #logs = new DiscardedLogDetector();
  readonly #leftOut = new Set<string>();
  /** The master terms in which `checkClients` has already run. */
  readonly #servedTerms = new Set<string>();
  #clientsObstacle: string | null = null;
  #applications = 0;
  #hasRaftLogs?: boolean;

  constructor(watch: () => WatchedGroup, known: KnownIssueFilter, timing: ChangeTiming) {
    const group = watch();
    this.#watch = watch;
    this.#known = known;
    this.changes = new OperatorChanges({
      ...timing,
      observer: group.observer,
      group: group.name,
      hasRelease4: clientReleaseOf(group) === 'old',
      postponesMessageTypes: known.postponesMessageTypes,
    });
  }

  /** Records the state that the group must keep. Call it once the group has messages. */
  async begin(): Promise<void> {
    this.#logs.record(this.#logOwners);
    await this.changes.begin();
  }

  /** Returns violations for brokers that have discarded their commit log since `begin`. */
  discardedLogs(): readonly Violation[] {
    return this.#judged(this.#logs.replaced(this.#logOwners));
  }

  routeGaps(): Violation[] {
    return routeGapViolations(this.#watch().observer.history, Date.now());
  }

  stolenQueues(): readonly Violation[] {
    const { traffic } = this.#watch();
    return traffic === null ? [] : this.#judged(traffic.queueLocks);
  }

  lostChanges(): Promise<readonly Violation[]> {
    return lostChanges(this.#watch(), this.changes, this.#known);
  }

  /** Waits until the slaves have the operator's changes, and returns what they still lack. */
  uncopiedChanges(): Promise<Violation[]> {
    return awaitChangesCopiedToSlaves(this.#watch(), this.changes, this.#known);
  }

  async conflictingControllers(): Promise<Violation[]> {
    return this.#readsRaftLogs() ? await conflictingControllers(this.#watch()) : [];
  }

  /**
   * Checks what operators and clients get from the group: routes, lookups and long polls. It needs a running master.
   */
  async checkServing(): Promise<Violation[]> {
    const group = this.#watch();
    const { failureReason } = this.changes;
    if (failureReason !== null) this.leavesOut(`an operator could not change topics and groups: ${failureReason}`);
    const master = await listedMasterOf(group);
    const hasTopic = await this.hasTopic(master.address);
    await ensureReaderGroupsExist(group, master);
    const found = await awaitAllThenThrow([
      checkRoutes(group),
      checkLongPollWakeup(group.observer.operator, group.name, master.address).then(this.#judged),
      ...(this.#readsRaftLogs() ? [divergentControllers(group)] : []),
      ...(hasTopic ? this.#lookups(group, master) : []),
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
    const term = await currentMasterTerm(this.#watch());
    if (this.#servedTerms.has(term.id) || (term.isFirst && !hasChanged)) return [];
    const group = this.#watch();
    const master = await listedMasterOf(group);
    this.#clientsObstacle = await whyClientsAreNotServed(group, master);
    if (this.#clientsObstacle !== null) return [];
    await ensureReaderGroupsExist(group, master);
    const probes = await checkApplication(group, master, () => `${applicationName}${++this.#applications}`);
    // The slow reader relies on ordinary sends and pulls, and would only time out where the application has failed.
    const hasFailed = probes.some(({ unexpected }) => unexpected.length > 0);
    if (hasFailed) this.leavesOut('slow readers, because the requests of an application failed');
    const others = hasFailed ? [] : await checkSlowReader(group, master.address);
    if (term.id !== (await currentMasterTerm(group)).id) {
      this.#clientsObstacle = 'the master changed meanwhile';
      return [];
    }
    this.#servedTerms.add(term.id);
    return [...probes.flatMap(this.#judged), ...others];
  }

  /** Says in the report if the last call of `checkClients` could not use the master. */
  noteUncheckedClients(): void {
    if (this.#clientsObstacle !== null)
      this.leavesOut(`the requests of an application, because ${this.#clientsObstacle}`);
  }

  /**
   * Compares the slaves' logs and queues with the master's, and notes in the report if that was not possible.
   * @param after the faults that preceded the comparison
   */
  async compareReplicas(after: string, readsEpochs = true): ReturnType<typeof compareReplicas> {
    const group = this.#watch();
    const comparison = await compareReplicas(group, after, { readsEpochs });
    const { obstacle } = comparison;
    if (obstacle !== undefined && replicasOf(group).length > 1)
      this.leavesOut(`the logs and queues of the slaves, because ${obstacle}`);
    return comparison;
  }

  /**
   * Returns true if the master has the traffic's topic. A new master that could not copy the metadata tables lacks it,
   * which some scenarios cause on purpose.
   */
  async hasTopic(masterAddress: string): Promise<boolean> {
    const { observer, traffic } = this.#watch();
    const isThere = traffic !== null && traffic.topic in (await observer.operator.topicConfigs(masterAddress));
    if (!isThere) this.leavesOut('message lookups, because the master lacks their topic');
    return isThere;
  }

  /** Says in the report, once, what was not checked and why. */
  leavesOut(what: string): void {
    if (this.#leftOut.has(what)) return;
    this.#leftOut.add(what);
    this.#watch().observe(auditNotes.notChecked, what, `not checked in the final audit: ${what}`);
  }

  #lookups(group: WatchedGroup, master: WatchedServer): Promise<readonly Violation[]>[] {
    return [
      checkLookupByKey(group),
      checkLookupById(group, master),
      checkSlaveQueueEnds(group, master.address),
      checkLookupByTime(group, master.address),
      checkChangedFilter(group, master.address).then(this.#judged),
    ];
  }

  /**
   * Returns true if the controllers' Raft logs can be read. The answer is cached, so that the report notes a skipped
   * check only once.
   */
  #readsRaftLogs(): boolean {
    const group = this.#watch();
    return (this.#hasRaftLogs ??= canRunCapabilityCheck(group, controllersOf(group), 'dledger-index-files'));
  }

  readonly #judged = (probe: SafetyProbeResult): readonly Violation[] => this.#watch().history.record(probe).violations;

  /** The brokers whose commit log exists on disk and was not wiped by a step. */
  get #logOwners(): LogOwner[] {
    const kept = replicasOf(this.#watch()).filter(({ isWiped }) => !isWiped);
    return kept.flatMap(({ name, logFolders: [commitLog] }) =>
      commitLog !== undefined && existsSync(commitLog) ? { name, commitLog } : [],
    );
  }
}
