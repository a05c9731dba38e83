import { existsSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { SurvivingCopies } from '../assertions/messages/surviving-copies.ts';
import { isGrave } from '../judge/checks.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { faultFreePeriodsOf } from '../assertions/messages/fault-free-periods.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { brokerIntervalMs } from '../assertions/intervals.ts';
import { awaitCaughtUp, logFolder } from '../assertions/replication/replica-logs.ts';
import { ConditionFailure, ignoreUnlessLabBug, type Inconclusive, NotYet } from '../../base/errors.ts';
import { allEnded } from '../../base/waiting/all-ended.ts';
import { until } from '../../base/waiting/until.ts';
import { assertNoViolations, causedBy } from '../run/violations.ts';
import { type AssignedEnding, type Ending, endings } from '../settings/endings.ts';
import type { Trial } from '../trial/trial.ts';
import { inAuditPhase } from './audit-phase.ts';
import { EndingMessages } from './ending-messages.ts';
import { DiscardedLogDetector, type LogOwner } from './kept-logs.ts';
import { KnownFindings, notingIssues } from './known-findings.ts';
import { type AvoidsTrigger, knownLossReason, noteLeftOut } from './loss-triggers.ts';
import { auditNotes } from './notes.ts';
import { ScenarioMessages } from './scenario-messages.ts';
import { OperatorChanges } from './changes/operator-changes.ts';
import { checkLookupById } from './found-by-id.ts';
import { checkLookupByKey } from '../assertions/messages/found-by-key.ts';
import { checkLookupByTime } from './found-by-time.ts';
import { checkChangedFilter } from './changes/changed-filter.ts';
import { ChangedSettings } from './changes/changed-settings.ts';
import { uncopiedChanges } from './changes/copied-changes.ts';
import { canCheck, targetsOf } from './declared-capabilities.ts';
import { checkSlowReader } from './slow-reader.ts';
import { conflictingControllers, divergentControllers } from '../assertions/controllers/controller-logs.ts';
import { lostReplies } from './replies.ts';
import { loseRestartedMaster, restartAll } from './restart.ts';
import { routeGapViolations } from './route-gaps.ts';
import { checkSlaveQueueEnds } from './slave-ends.ts';
import { hasSuccessor, failOverTwice } from './succession.ts';
import { wrongRoutes } from './listed-routes.ts';
import { checkLongPollWakeup } from './long-polling.ts';
import type { FailedStep } from '../judge/credit/credit.ts';
import type { KnownLosses } from './known-losses.ts';
import { flushedByMs } from '../judge/invariants/offset-flush.ts';
import { GroupCheck, watchedGroup } from '../assertions/group/group-check.ts';
import type { Probe } from '../judge/probes.ts';
import { compareReplicas } from '../assertions/replication/replica-comparison.ts';
import { lostChanges } from './changes/lost-changes.ts';
import { roleAndFault } from '../cluster/fault-list.ts';

/** A master that responds sooner than this has waited for its slaves. After this time it may have given up on one. */
const slaveAnswerMs = 900;

/**
 * Checks the invariants that hold for a broker group in every scenario. Recording starts with the traffic, and the
 * checks run after the last step.
 */
export class Audit {
  readonly #trial: Trial;
  readonly #changes: OperatorChanges;
  readonly #known: KnownFindings;
  readonly #logs = new DiscardedLogDetector();
  /** The texts of violations that have already been thrown. */
  readonly #reported = new Set<string>();
  readonly #leftOut = new Set<string>();
  #hasRaftLogs?: boolean;

  constructor(trial: Trial) {
    this.#trial = trial;
    const brokers = targetsOf(trial, trial.replicas);
    this.#known = new KnownFindings({
      brokers,
      evidenceFolder: trial.options.evidenceFolder,
      onIssue: notingIssues(trial.observe),
    });
    this.#changes = new OperatorChanges({
      observer: trial.cluster.observer,
      group: trial.group,
      waitsForSlavesMs:
        trial.isElected && canCheck(trial, trial.replicas, 'synchronous-metadata') ? slaveAnswerMs : null,
      hasRelease4: brokers.some(({ release }) => release === 'old'),
      postponesMessageTypes: this.#known.postponesMessageTypes,
      offsetFlushMs: brokerIntervalMs(trial, 'flushConsumerOffsetInterval'),
    });
  }

  async begin(): Promise<void> {
    this.#trial.cluster.afterFault.add((server, fault) => this.#trial.with(SurvivingCopies).record(server, fault));
    this.#logs.record(this.#logOwners);
    await this.#changes.begin();
  }

  /**
   * Runs the full audit after the last step has passed. Throws a `ConditionFailure` that lists every violation.
   * @param assigned the scenario's endings. With null, the cluster is not healed either.
   */
  async check(assigned: readonly AssignedEnding[] | null): Promise<void> {
    const { hasTraffic } = this.#trial;
    const lasting = [
      ...this.#inHistory(),
      ...this.#judged(this.#logs.replaced(this.#logOwners)),
      ...this.#stolenQueues,
    ];
    if (!hasTraffic || !(await this.#isServed())) {
      if (hasTraffic) this.#skips(assigned, 'no master is running');
      this.#assertNone(lasting);
      await this.#checkAfterRecovery();
      return await this.#compareReplicas();
    }
    this.#assertNone(await this.#remainingLosses(true));
    const { failureReason: unmade } = this.#changes;
    if (unmade !== null) this.#leavesOut(`an operator could not change topics and groups: ${unmade}`);
    const { operator, group } = this.#trial;
    const { address } = await this.#trial.listedMaster();
    const readsRaftLogs = this.#readsRaftLogs();
    const hasTopic = await this.#hasTopic(address);
    const now = await allEnded([
      this.#forgotten(),
      wrongRoutes(this.#trial),
      checkLongPollWakeup(operator, group, address).then(this.#judged),
      ...(readsRaftLogs ? [divergentControllers(this.#trial)] : []),
      ...(hasTopic
        ? [
            checkLookupByKey(this.#trial),
            checkLookupById(this.#trial),
            checkSlaveQueueEnds(this.#trial),
            checkLookupByTime(this.#trial, address),
            checkChangedFilter(this.#trial, address).then(this.#judged),
          ]
        : []),
    ]);
    this.#assertNone([...lasting, ...now.flat()]);
    await this.#end(assigned);
    this.#assertNone(await this.#changes.changeMessageTypes());
  }

  /**
   * Runs last, however the scenario ended: checks its acknowledged messages, and the safety of its history. Throws only for a safety
   * violation or missing messages, because after a failed step anything else may be its consequence.
   */
  async checkSafety(): Promise<void> {
    const found = this.#trial.hasTraffic ? await this.#trial.with(ScenarioMessages).stored() : { violations: [] };
    if (found === null) this.#leavesOut(auditNotes.unreadMessages);
    const others = [...this.#trial.with(EndingMessages).losses, ...(await this.#remainingLosses(false))];
    const conflicts = this.#trial.hasTraffic && this.#readsRaftLogs() ? await conflictingControllers(this.#trial) : [];
    const all = [
      ...(found?.violations ?? []),
      ...conflicts,
      ...others,
      ...this.#inHistory(true),
      ...this.#stolenQueues,
    ];
    this.#assertNone(all.filter((one) => isGrave(one) && !this.#reported.has(one.text)));
  }

  get sifted(): KnownFindings['sifted'] {
    return this.#known.sifted;
  }

  get knownLosses(): KnownLosses {
    return this.#known.losses;
  }

  /** Checks the messages after a failed step. Returns true if the step met a known loss, after which the full audit can run. */
  async canFollow(failedStep: FailedStep): Promise<boolean> {
    this.knownLosses.failedStep = failedStep;
    if (this.knownLosses.absorb([])) return true;
    await this.checkSafety();
    return this.knownLosses.setAside.length > 0;
  }

  /** For a scenario that turned out to be unsupported after it had sent messages. If the group does not recover, they stay unchecked. */
  async checkAbandoned(): Promise<void> {
    if (this.#trial.uncheckedSources.length === 0 || (await this.#heal().catch(ignoreUnlessLabBug)) === null) return;
    this.#assertNone(await this.#remainingLosses(true));
  }

  async #remainingLosses(isHealthy: boolean): Promise<Violation[]> {
    return (await allEnded(this.#trial.uncheckedSources.map((source) => source.checkRemaining(isHealthy)))).flat();
  }

  /** For a scenario that ends without a master or without traffic: brings the servers back if messages cannot be checked otherwise. */
  async #checkAfterRecovery(): Promise<void> {
    const found = this.#trial.hasTraffic ? await this.#trial.with(ScenarioMessages).stored() : { violations: [] };
    this.#assertNone(found?.violations.filter(isGrave) ?? []);
    if (found !== null && this.#trial.uncheckedSources.length === 0) return;
    await inAuditPhase('all servers are running again', async () => {
      await this.#heal();
      this.#assertNone(await this.#remainingLosses(true));
    });
  }

  /** The answer is kept, so that the report notes a skipped check only once. */
  #readsRaftLogs(): boolean {
    return (this.#hasRaftLogs ??= canCheck(this.#trial, this.#trial.controllers, 'dledger-index-files'));
  }

  #assertNone(violations: readonly Violation[], after?: Ending, overload?: Inconclusive): void {
    for (const { text } of violations) this.#reported.add(text);
    const left = this.#known.sift(violations, after);
    if (left.length > 0 && !this.knownLosses.absorb(left))
      assertNoViolations(left, this.#trial.options.evidenceFolder, overload);
  }

  /** Throws if the master of the healthy group does not serve the scenario's messages, or if there are other violations. */
  async #assertMessagesKept(others: readonly Violation[] = [], after?: Ending): Promise<void> {
    const { address } = await this.#trial.listedMaster();
    if (await this.#hasTopic(address)) {
      const { violations, overload } = await this.#trial.with(ScenarioMessages).served();
      this.#assertNone([...violations, ...others], after, overload);
    } else this.#assertNone(others, after);
  }

  async #end(assigned: readonly AssignedEnding[] | null): Promise<void> {
    if (assigned === null) {
      this.#leavesOut('a restart of all servers, and further failovers');
      return await this.#compareReplicas();
    }
    // Controllers that lost all of their data never elect a master of this group again, and a removed replica does not come back.
    if (this.#trial.epochsSinceMs > 0) return this.#skips(assigned, 'the controllers lost all of their data');
    if (this.#isRemoved) return this.#skips(assigned, 'a replica was removed from the group');
    await inAuditPhase('all servers are running again', async () => {
      await this.#heal();
      await this.#assertMessagesKept();
      await this.#compareReplicas();
      if (assigned.length === 0) return;
      await this.#changes.restore();
      this.#assertNone(await this.#forgotten());
      const found = await allEnded([
        checkSlowReader(this.#trial),
        lostReplies(this.#trial),
        uncopiedChanges(this.#trial, this.#changes, this.#known),
      ]);
      this.#assertNone(found.flat());
      if (this.#trial.isElected) await awaitCaughtUp(this.#trial);
      this.#trial.with(ScenarioMessages).noteReplicated();
    });
    for (const one of assigned) await this.#endBy(one);
  }

  async #endBy(assigned: AssignedEnding): Promise<void> {
    const isReplaced = assigned.ending === 'succession' && !(await this.#hasSuccessor());
    if (isReplaced) this.#skips([assigned], 'no replica can take over');
    const ending = isReplaced ? 'killed' : assigned.ending;
    this.#trial.observe(auditNotes.ending, ending, `after the last step ${endings[ending]}`);
    await inAuditPhase(endings[ending], async () => {
      const found =
        ending === 'succession'
          ? await failOverTwice(this.#trial, this.#avoids)
          : await this.#restart(ending, assigned.awaitsOffsetFlush);
      await this.#assertMessagesKept([...this.#inHistory(), ...found, ...(await this.#forgotten())], ending);
    });
    if (ending === 'succession') return;
    await inAuditPhase('the master is lost after a restart of all servers', async () => {
      const found = await loseRestartedMaster(this.#trial, this.#avoids);
      await this.#assertMessagesKept([...this.#inHistory(), ...found], ending);
    });
  }

  readonly #avoids: AvoidsTrigger = (trigger) => {
    const isAvoided = this.#known.avoids(trigger);
    if (isAvoided)
      noteLeftOut(this.#trial, trigger, `${knownLossReason} (${this.#known.triggeredBy(trigger).join(', ')})`);
    return isAvoided;
  };

  #skips(assigned: readonly AssignedEnding[] | null, reason: string): void {
    for (const { ending } of assigned ?? [])
      this.#trial.observe(auditNotes.skippedEnding, ending, `the ending "${ending}" was skipped, because ${reason}`);
  }

  async #hasSuccessor(): Promise<boolean> {
    if (!this.#trial.isElected) return false;
    const look = () => hasSuccessor(this.#trial);
    const deadline = this.#trial.within('switch');
    return await until('the controllers report the SyncStateSet', look, () => true, deadline);
  }

  async #restart(ending: 'planned' | 'killed', awaitsFlush: boolean): Promise<Violation[]> {
    const settings = new ChangedSettings(this.#trial);
    const undone = await settings.change();
    // Flush the traffic's offsets first. Otherwise their flush would also persist the last change, even if the broker
    // failed to mark it dirty.
    if (awaitsFlush) await this.#awaitOffsetFlush();
    await this.#changes.beginRestart();
    if (awaitsFlush && ending === 'killed') await this.#awaitOffsetFlush();
    const found = await restartAll(this.#trial, ending === 'planned' ? 'terminated' : 'killed', this.#avoids);
    return [...undone, ...found, ...(await settings.forgotten())];
  }

  /** Waits until the brokers must have flushed their current consumer offsets. No request reports whether they have. */
  async #awaitOffsetFlush(): Promise<void> {
    const flushMs = brokerIntervalMs(this.#trial, 'flushConsumerOffsetInterval');
    const waitMs = flushedByMs(faultFreePeriodsOf(this.#trial), Date.now(), flushMs) - Date.now();
    if (waitMs <= this.#trial.within('online').deadlineMs) await delay(waitMs);
  }

  /** Whether a replica that has started is missing from the controllers' metadata. */
  get #isRemoved(): boolean {
    const { cluster, group, replicas } = this.#trial;
    const last = cluster.observer.history.findLast((event) => event.kind === 'record' && event.group === group);
    const { ids = null } = last !== undefined && last.kind === 'record' ? last : {};
    return (
      ids !== null && replicas.some(({ name }) => cluster.process(name).state !== 'ready to start' && !(name in ids))
    );
  }

  async #heal(): Promise<void> {
    const { cluster, faults, hasTraffic } = this.#trial;
    await cluster.mendTogether(faults.open.filter(({ role }) => role !== 'broker'));
    // Brokers return one by one, because their order decides an election.
    for (const server of faults.open) await cluster.mend(server);
    for (const link of cluster.network.allLinks) if (link.fault !== 'none') await link.heal();
    await awaitGroupOnline(this.#trial);
    if (hasTraffic) await this.#trial.traffic.stop();
  }

  async #isServed(): Promise<boolean> {
    const { observer } = this.#trial.cluster;
    const master = await observer.master(this.#trial.group).catch(ignoreUnlessLabBug);
    const isServed = observer.running('broker').some(({ name }) => name === master?.name);
    if (!isServed) this.#leavesOut('tables and routes, because no master is running');
    return isServed;
  }

  /**
   * A new master that could not copy the metadata tables lacks the traffic's topic. Some scenarios cause this on
   * purpose.
   */
  async #hasTopic(address: string): Promise<boolean> {
    const { operator, traffic } = this.#trial;
    const isThere = (await operator.topicConfigs(address))[traffic.topic] !== undefined;
    if (!isThere) this.#leavesOut('message lookups, because the master lacks their topic');
    return isThere;
  }

  #leavesOut(what: string): void {
    if (this.#leftOut.has(what)) return;
    this.#leftOut.add(what);
    this.#trial.observe(auditNotes.notChecked, what, `not checked in the final audit: ${what}`);
  }

  /**
   * If the history already contains a violation, returns that violation as the cause of the step's error. Otherwise
   * returns the error unchanged.
   */
  explainFailure(thrown: unknown): unknown {
    if (!(thrown instanceof ConditionFailure || thrown instanceof NotYet)) return thrown;
    try {
      const earlier = this.#inHistory(true);
      for (const { text } of earlier) this.#reported.add(text);
      assertNoViolations(earlier, this.#trial.options.evidenceFolder);
      return thrown;
    } catch (broken) {
      return causedBy(broken, thrown);
    }
  }

  #forgotten(): Promise<readonly Violation[]> {
    return lostChanges(this.#trial, this.#changes, this.#known);
  }

  /** A failure may have stopped the group or damaged a replica, so neither is judged after one. */
  get #hasFailed(): boolean {
    return this.knownLosses.failedStep !== undefined || this.knownLosses.setAside.length > 0;
  }

  async #compareReplicas(): Promise<void> {
    if (this.#hasFailed || this.#trial.activities.length === 0) return;
    const after = this.#trial.faults.all.map(roleAndFault).join(', ');
    const readsEpochs = !this.#trial.hasDamagedEpochFile;
    if (!readsEpochs) this.#leavesOut('the epoch lists, because a step has damaged an epoch file');
    const { violations, overload } = await compareReplicas(watchedGroup(this.#trial), after, { readsEpochs });
    this.#assertNone(violations, undefined, overload);
  }

  #inHistory(mayHaveFailed = this.#hasFailed): Violation[] {
    const check = this.#trial.with(GroupCheck);
    const gaps = routeGapViolations(this.#trial.cluster.observer.history, Date.now());
    return [...(mayHaveFailed ? check.elections() : check.timeline()), ...gaps];
  }

  get #stolenQueues(): readonly Violation[] {
    return this.#trial.hasTraffic ? this.#judged(this.#trial.traffic.queueLocks) : [];
  }

  readonly #judged = (probe: Probe): readonly Violation[] => this.#trial.history.record(probe).violations;

  /** The brokers whose commit log exists on disk and was not wiped by a step. */
  get #logOwners(): LogOwner[] {
    const owners = this.#trial.replicas.map((server) => ({
      name: server.name,
      commitLog: logFolder(this.#trial, server),
    }));
    return owners.filter(({ name, commitLog }) => existsSync(commitLog) && !this.#trial.wiped.has(name));
  }
}
