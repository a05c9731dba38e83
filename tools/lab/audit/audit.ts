import { setTimeout as delay } from 'node:timers/promises';
import { SurvivingCopies } from '../assertions/messages/surviving-copies.ts';
import { isSafetyViolationOrLoss } from '../judge/checks.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { faultFreePeriodsOf } from '../assertions/messages/fault-free-periods.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { brokerIntervalMs } from '../assertions/intervals.ts';
import { awaitCaughtUp } from '../assertions/replication/replica-logs.ts';
import { ConditionFailure, ignoreUnlessLabBug, type Inconclusive, NotYet } from '../../base/errors.ts';
import { awaitAllThenThrow } from '../../base/waiting/all-ended.ts';
import { until } from '../../base/waiting/until.ts';
import { assertNoViolations, failureWithConsequence } from '../run/violations.ts';
import { type AssignedEnding, type AuditEnding, auditEndings } from '../settings/endings.ts';
import type { Trial } from '../trial/trial.ts';
import { awaitApplicationTopicsCopied } from './application/copied-topics.ts';
import { inAuditPhase } from './audit-phase.ts';
import { FinalRestartMessages } from './ending-messages.ts';
import type { KnownIssueFilter } from './known-findings.ts';
import { type TriggerAvoidanceCheck, knownLossReason, noteSkippedTrigger, triggerScenarios } from './loss-triggers.ts';
import { ScenarioMessageCheck } from './scenario-messages.ts';
import { RunningSettings } from '../assertions/metadata/records/running-settings.ts';
import { lostMessageTypes, lostSettings } from './kept-records.ts';
import { canRunCapabilityCheck } from './declared-capabilities.ts';
import { GroupAudit } from './group-audit.ts';
import { failRestartedMaster, restartAll } from './restart.ts';
import { awaitRouteOfHealthyMaster } from './healthy-master.ts';
import { hasSuccessor, failOverTwice } from './succession.ts';
import type { FailedStep } from '../judge/credit/credit.ts';
import type { KnownLosses } from './known-losses.ts';
import { offsetFlushDeadlineMs } from '../judge/invariants/offset-flush.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { FaultName } from '../faults/faults.ts';
import { describeRoleAndFault } from '../cluster/fault-list.ts';
import { TimelineCheck } from '../assertions/group/timeline-check.ts';
import { auditNotes } from '../run/notes.ts';
import { lacksTrafficTopic } from '../assertions/checks/check.ts';

/**
 * A master that responds to a metadata change sooner than this has waited for its slaves to copy it. After this time it
 * may have given up on a slave.
 */
const slaveAnswerMs = 900;

/**
 * Ends a scenario or a simulated run: applies `GroupAudit` and the checks of its messages, heals the cluster, and makes
 * the final restarts. Recording starts with the first clients, and the checks run after the last step.
 */
export class Audit {
  readonly #trial: Trial;
  readonly #checks: GroupAudit;
  readonly #known: KnownIssueFilter;
  /** The texts of violations that have already been thrown. */
  readonly #reported = new Set<string>();
  readonly #hasSynchronousMetadata: boolean;
  #hasBegun = false;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#hasSynchronousMetadata =
      trial.isElected && canRunCapabilityCheck(trial, trial.replicas, 'synchronous-metadata');
    this.#checks = new GroupAudit(trial, {
      waitsForSlavesMs: this.#hasSynchronousMetadata ? slaveAnswerMs : null,
      offsetFlushMs: brokerIntervalMs(trial, 'flushConsumerOffsetInterval'),
    });
    this.#known = this.#checks.known;
  }

  async begin(): Promise<void> {
    this.#hasBegun = true;
    this.#trial.cluster.afterFault.add(this.#recordCopies);
    await this.#checks.begin();
  }

  /**
   * Runs the full audit after the last step has passed. Throws a `ConditionFailure` that lists every violation.
   * @param assigned the final restarts to make. With null, there are none, and the cluster is not healed either.
   */
  async check(assigned: readonly AssignedEnding[] | null): Promise<void> {
    const { hasTraffic } = this.#trial;
    const lasting = [...this.#inHistory(), ...this.#checks.lasting()];
    if (!hasTraffic || !(await this.#isServed())) {
      if (hasTraffic) this.#noteSkippedEndings(assigned, 'no master is running');
      this.#assertNone(lasting);
      await this.#checkAfterRecovery();
      if (!hasTraffic && this.#hasBegun) await this.#checkWithoutTraffic();
      return await this.#compareReplicas();
    }
    this.#assertNone(await this.#remainingLosses(true));
    const now = await awaitAllThenThrow([this.#checks.lostChanges(), this.#checks.checkServing()]);
    this.#assertNone([...lasting, ...now.flat()]);
    await this.#checkClients();
    await this.#runEndings(assigned);
    this.#checks.noteUncheckedClients();
    this.#assertNone(await lostMessageTypes(this.#trial));
  }

  /**
   * Runs last, however the scenario ended: checks its acknowledged messages, and the safety of its history. Throws only
   * for a safety violation or missing messages, because other problems may only result from a failed step.
   */
  async checkSafety(): Promise<void> {
    const found = this.#trial.hasTraffic ? await this.#trial.with(ScenarioMessageCheck).stored() : { violations: [] };
    if (found === null) this.#trial.leavesOut(auditNotes.unreadMessages);
    const others = [...this.#trial.with(FinalRestartMessages).losses, ...(await this.#remainingLosses(false))];
    const conflicts = this.#trial.hasTraffic ? await this.#checks.conflictingControllers() : [];
    const all = [
      ...(found?.violations ?? []),
      ...conflicts,
      ...others,
      ...this.#inHistory(true),
      ...this.#checks.stolenQueues(),
    ];
    this.#assertNone(
      all.filter((violation) => isSafetyViolationOrLoss(violation) && !this.#reported.has(violation.text)),
    );
  }

  get explainedViolations(): KnownIssueFilter['explainedViolations'] {
    return this.#known.explainedViolations;
  }

  get checks(): GroupAudit {
    return this.#checks;
  }

  get knownLosses(): KnownLosses {
    return this.#known.losses;
  }

  /**
   * Checks the messages after a failed step. Returns true if the step failed because of a loss that a known issue
   * explains, in which case the full audit can still run.
   */
  async canFollow(failedStep: FailedStep): Promise<boolean> {
    this.knownLosses.failedStep = failedStep;
    if (this.knownLosses.absorb([])) return true;
    await this.checkSafety();
    return this.knownLosses.setAside.length > 0;
  }

  /**
   * Checks the messages of a scenario that turned out to be unsupported after it had sent some. If the group does not
   * recover, they stay unchecked.
   */
  async checkAbandoned(): Promise<void> {
    if (this.#trial.uncheckedSources.length === 0 || (await this.#heal().catch(ignoreUnlessLabBug)) === null) return;
    this.#assertNone(await this.#remainingLosses(true));
  }

  async #remainingLosses(isHealthy: boolean): Promise<Violation[]> {
    return (
      await awaitAllThenThrow(this.#trial.uncheckedSources.map((source) => source.checkRemaining(isHealthy)))
    ).flat();
  }

  /**
   * Checks the messages of a scenario that ends without a master or without traffic. The servers are brought back if
   * the messages cannot be checked otherwise.
   */
  async #checkAfterRecovery(): Promise<void> {
    const found = this.#trial.hasTraffic ? await this.#trial.with(ScenarioMessageCheck).stored() : { violations: [] };
    this.#assertNone(found?.violations.filter(isSafetyViolationOrLoss) ?? []);
    if (found !== null && this.#trial.uncheckedSources.length === 0) return;
    await inAuditPhase('all servers are running again', async () => {
      await this.#heal();
      this.#assertNone(await this.#remainingLosses(true));
    });
  }

  /**
   * Audits a scenario whose only clients are a workload or a program. Message lookups are skipped, because they need
   * the topic of the ordinary traffic.
   */
  async #checkWithoutTraffic(): Promise<void> {
    if (!(await this.#isServed())) return;
    this.#assertNone(await this.#checks.lostChanges());
    await this.#checkClients();
    this.#checks.noteUncheckedClients();
  }

  /**
   * Runs the checks of client requests, unless the scenario has already failed. After a known loss, any further failure
   * could be a consequence of that loss.
   */
  async #checkClients(): Promise<void> {
    if (this.#hasFailed) this.#trial.leavesOut('the requests of an application, because messages were lost');
    else this.#assertNone(await this.#checks.checkClients());
  }

  #assertNone(violations: readonly Violation[], after?: AuditEnding, overload?: Inconclusive): void {
    for (const { text } of violations) this.#reported.add(text);
    const left = this.#known.withoutKnownIssues(violations, after);
    if (left.length > 0 && !this.knownLosses.absorb(left))
      assertNoViolations(left, this.#trial.options.evidenceFolder, overload);
  }

  /**
   * Throws if the master of the healthy group does not serve the scenario's messages, or if there are other violations.
   */
  async #assertMessagesKept(others: readonly Violation[] = [], after?: AuditEnding): Promise<void> {
    const lacks = await lacksTrafficTopic(this.#trial, await this.#trial.listedMaster());
    if (lacks !== null) this.#trial.leavesOut(`reading the messages again, because ${lacks.skipped}`);
    if (lacks === null) {
      const { violations, overload } = await this.#trial.with(ScenarioMessageCheck).served();
      this.#assertNone([...violations, ...others], after, overload);
    } else this.#assertNone(others, after);
  }

  async #runEndings(assigned: readonly AssignedEnding[] | null): Promise<void> {
    if (assigned === null) {
      this.#trial.leavesOut('a restart of all servers, and further failovers');
      return await this.#compareReplicas();
    }
    // Skip the final restarts if the group cannot recover: controllers that lost all of their data never elect a master
    // of this group again, and a removed replica does not come back.
    if (this.#trial.epochsSinceMs > 0)
      return this.#noteSkippedEndings(assigned, 'the controllers lost all of their data');
    if (this.#isRemoved) return this.#noteSkippedEndings(assigned, 'a replica was removed from the group');
    await inAuditPhase('all servers are running again', async () => {
      await this.#heal();
      await this.#assertMessagesKept();
      await this.#compareReplicas();
      await this.#checkClients();
      if (assigned.length === 0) return;
      await this.#checks.changes.restore();
      this.#assertNone(await this.#checks.lostChanges());
      this.#assertNone(await this.#checks.uncopiedChanges());
      if (!this.#hasSynchronousMetadata) await awaitApplicationTopicsCopied(this.#trial);
      if (this.#trial.isElected) await awaitCaughtUp(this.#trial);
      this.#trial.with(ScenarioMessageCheck).noteReplicated();
    });
    for (const ending of assigned) await this.#runEnding(ending);
    if (assigned.length > 0) await inAuditPhase('an application uses the last master', () => this.#checkClients());
  }

  async #runEnding(assigned: AssignedEnding): Promise<void> {
    const isReplaced = assigned.ending === 'succession' && !(await this.#hasSuccessor());
    if (isReplaced) this.#noteSkippedEndings([assigned], 'no replica can take over');
    const ending = isReplaced ? 'killed' : assigned.ending;
    this.#trial.observe(auditNotes.ending, ending, `after the last step ${auditEndings[ending]}`);
    await inAuditPhase(auditEndings[ending], async () => {
      const found =
        ending === 'succession'
          ? await failOverTwice(this.#trial, this.#avoids)
          : await this.#restart(ending, assigned.awaitsOffsetFlush);
      await this.#assertMessagesKept([...this.#inHistory(), ...found, ...(await this.#checks.lostChanges())], ending);
    });
    if (ending === 'succession') return;
    await inAuditPhase('the master is lost after a restart of all servers', async () => {
      const found = await failRestartedMaster(this.#trial, this.#avoids);
      await this.#assertMessagesKept([...this.#inHistory(), ...found], ending);
    });
  }

  readonly #recordCopies = (server: PlannedServer, fault: FaultName) => {
    if (this.#trial.hasTraffic) this.#trial.with(SurvivingCopies).record(server, fault);
  };

  readonly #avoids: TriggerAvoidanceCheck = (trigger) => {
    const isAvoided = this.#known.avoids(trigger);
    const issues = this.#known.triggeredBy(trigger).join(', ');
    if (isAvoided)
      noteSkippedTrigger(
        this.#trial,
        trigger,
        `${knownLossReason} (${issues}); ${triggerScenarios[trigger]} tests that`,
      );
    return isAvoided;
  };

  #noteSkippedEndings(assigned: readonly AssignedEnding[] | null, reason: string): void {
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
    await this.#trial.with(RunningSettings).change();
    // Flush the traffic's offsets first. Otherwise their flush would also persist the last change, even if the broker
    // failed to mark it dirty.
    if (awaitsFlush) await this.#awaitOffsetFlush();
    await this.#checks.changes.beginRestart();
    if (awaitsFlush && ending === 'killed') await this.#awaitOffsetFlush();
    const found = await restartAll(this.#trial, ending === 'planned' ? 'terminated' : 'killed', this.#avoids);
    return [...found, ...(await lostSettings(this.#trial))];
  }

  /** Waits until the brokers must have flushed their current consumer offsets. No request reports whether they have. */
  async #awaitOffsetFlush(): Promise<void> {
    const flushMs = brokerIntervalMs(this.#trial, 'flushConsumerOffsetInterval');
    const waitMs = offsetFlushDeadlineMs(faultFreePeriodsOf(this.#trial), Date.now(), flushMs) - Date.now();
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
    await awaitRouteOfHealthyMaster(this.#trial);
    const master = await observer.master(this.#trial.group).catch(ignoreUnlessLabBug);
    const isServed = observer.running('broker').some(({ name }) => name === master?.name);
    if (!isServed) this.#trial.leavesOut('tables and routes, because no master is running');
    return isServed;
  }

  /**
   * If the history already contains a violation, returns an error that reports that violation as the cause of the
   * step's error. Otherwise returns the step's error unchanged.
   */
  explainFailure(thrown: unknown): unknown {
    if (!(thrown instanceof ConditionFailure || thrown instanceof NotYet)) return thrown;
    try {
      const earlier = this.#inHistory(true);
      for (const { text } of earlier) this.#reported.add(text);
      assertNoViolations(earlier, this.#trial.options.evidenceFolder);
      return thrown;
    } catch (broken) {
      return failureWithConsequence(broken, thrown);
    }
  }

  /**
   * True after a failed step or a known loss. Such a failure may have stopped the group or damaged a replica, so
   * progress is not judged and replicas are not compared afterwards.
   */
  get #hasFailed(): boolean {
    return this.knownLosses.failedStep !== undefined || this.knownLosses.setAside.length > 0;
  }

  async #compareReplicas(): Promise<void> {
    if (this.#hasFailed || this.#trial.activities.length === 0) return;
    const after = this.#trial.faults.all.map(describeRoleAndFault).join(', ');
    const readsEpochs = !this.#trial.hasDamagedEpochFile;
    if (!readsEpochs) this.#trial.leavesOut('the epoch lists, because a step has damaged an epoch file');
    const { violations, overload } = await this.#checks.compareReplicas(after, readsEpochs);
    this.#assertNone(violations, undefined, overload);
  }

  #inHistory(mayHaveFailed = this.#hasFailed): Violation[] {
    const check = this.#trial.with(TimelineCheck);
    return [...(mayHaveFailed ? check.elections() : check.timeline()), ...this.#checks.routeGaps()];
  }
}
