import { isDeepStrictEqual } from 'node:util';
import { isSafetyViolationOrLoss, isWrongValue } from '../../judge/checks.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import type { Targets } from '../../targets/targets.ts';
import type { Target } from '../../targets/target.ts';
import type { RecordObservation, Trial } from '../../trial/trial.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { ClusterOptions } from '../../cluster/cluster-setup.ts';
import { assertFailover, type MasterLoss, proofMessages } from './failover.ts';
import { type SiteShape, prepareClusterSite } from './cluster-site.ts';
import { readPlan, withoutWorkarounds } from '../plan-file.ts';
import type { UpgradePlan } from '../plan.ts';
import { PlanRunner } from '../run/plan-runner.ts';
import type { PlanEvent, PlanResult } from '../run/plan-result.ts';
import { awaitCondition } from '../conditions/await-condition.ts';
import { topic } from '../load/load-topic.ts';
import type { UpgradeLoad } from '../load/upgrade-load.ts';
import type { ScriptStep } from '../script/script-step.ts';
import { isRunning, type Site } from '../site.ts';
import { type InSyncLogs, findMessagesLackedAfterRejoin } from '../../judge/invariants/second-loss.ts';
import { ConditionFailure, ignoreUnlessLabBug, Inconclusive, ScenarioError } from '../../../base/errors.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { keysInCommitLog } from '../../traffic/commit-log.ts';
import { prepareTargets } from '../../cluster/prepare-targets.ts';
import type { MessageCheck } from '../load/message-check.ts';
import { isInVersionRange } from '../script/release-ranges.ts';
import { UpgradeRun } from '../upgrade-run.ts';
import { commitLogFolders } from '../../cluster/cluster-server.ts';
import type { HistoryRecorder } from '../../run/history-recorder.ts';
import type { Profile } from '../../settings/profile.ts';
import type { RunSetup } from '../../runner/run.ts';
import { transactionSettingsFor } from '../../traffic/workload/kinds.ts';

export interface PlanStepsOptions extends Omit<ClusterOptions, 'targets' | 'heldBack' | 'mayEnter'> {
  readonly targets: Targets;
  /** A plan, or its name. */
  readonly plan: UpgradePlan | string;
  readonly shape: SiteShape;
  /** The target to upgrade from. Default: the run's old target. */
  readonly from?: Target;
  readonly observe: RecordObservation;
  /** Provokes the harm of each warning, as a rehearsal does. */
  readonly provokes?: boolean;
  /** Also runs the steps that avoid a known issue, as a rehearsal does. */
  readonly keepsWorkarounds?: boolean;
}

/** The actions and assertions of upgrade scenarios, with what they share. */
export class PlanSteps implements AsyncDisposable {
  readonly plan: UpgradePlan;
  readonly site: Site;
  readonly load: UpgradeLoad;
  readonly runner: PlanRunner;
  readonly profile: Profile;
  readonly observe: RecordObservation;
  readonly #options: PlanStepsOptions;
  readonly #run: UpgradeRun;
  #result: PlanResult | null = null;
  #messageCheck: (MessageCheck & InSyncLogs) | null = null;
  /** The acknowledged keys that some replica's log lacks just before the harmful step. */
  readonly #atRisk = new Set<string>();
  /** The time just before the harmful step, in ms since the epoch. */
  #harmMs = Infinity;
  readonly #isHarmful: boolean;
  /** The losses that the last check found, and the number of sends that it covered. */
  #checked: { readonly losses: readonly Violation[]; readonly sends: number } | null = null;

  private constructor(options: PlanStepsOptions, run: UpgradeRun, isHarmful: boolean) {
    this.plan = run.plan;
    this.site = run.site;
    this.load = run.load;
    this.runner = run.runner;
    this.profile = options.profile;
    this.observe = options.observe;
    this.#options = options;
    this.#run = run;
    this.#isHarmful = isHarmful;
  }

  /** Prepares a run that begins in the plan's initial state, with messages in every group and running traffic. */
  static async setup(options: PlanStepsOptions, showTheLoss: boolean): Promise<RunSetup<PlanSteps>> {
    const written = typeof options.plan === 'string' ? readPlan(options.plan) : options.plan;
    const plan = options.keepsWorkarounds ? written : withoutWorkarounds(written);
    const { targets, shape, profile, observe } = options;
    const from =
      options.from ?? [targets.old, targets.new].find((target) => isInVersionRange(target, plan.from)) ?? targets.old;
    await prepareTargets([from]);
    const config = { broker: { ...transactionSettingsFor(targets.new), ...options.config?.broker } };
    const wanted = { plan, shape, from, to: targets.new, cluster: { ...options, config } };
    const { site, cluster } = await prepareClusterSite(wanted);
    const upgrade = { ...options, site, plan, rate: 40, showTheLoss, onEvent: noteIn(observe) };
    return {
      cluster,
      profile,
      heldBack: site.heldBack,
      workload: async () => new PlanSteps(options, await UpgradeRun.start(upgrade), showTheLoss),
      audit: (steps) => steps.audit(),
      auditSafety: (steps) => steps.auditMessages(),
    };
  }

  get history(): HistoryRecorder {
    return this.load.history;
  }

  /**
   * Runs the plan, and reports the downtimes so far.
   * @param upTo the number of the last step to run
   */
  async run(upTo?: number): Promise<void> {
    await this.advance(upTo);
    if (this.result.outcome === 'stopped') this.#observeDowntimes();
  }

  /** Like `run`, but reports the downtimes only once the plan has ended. */
  async advance(upTo = this.runner.script.length): Promise<void> {
    const losing = this.#isHarmful ? this.runner.stepsLeft.find(losesMessages) : undefined;
    if (losing !== undefined && losing.number <= upTo) {
      this.#result = await this.runner.run(losing.number - 1);
      if (this.#result.outcome !== 'stopped') return;
      this.#noteAtRisk(losing.groups);
    }
    this.#result = await this.runner.run(upTo);
    if (this.#result.outcome === 'stopped') return;
    // Audit immediately, because later actions may hide what the upgrade broke.
    if (this.#result.outcome === 'completed' && this.#harmMs === Infinity) await this.#run.audit();
    this.#observeDowntimes();
  }

  /** Prepares a further plan, which begins with the servers as they run now. */
  async runnerFor(plan: UpgradePlan, showTheLoss: boolean): Promise<PlanRunner> {
    const { load, profile, observe } = this;
    const site = this.site.asItRunsNow();
    const { deadlines } = profile;
    return await PlanRunner.prepare({ site, plan, load, deadlines, showTheLoss, onEvent: noteIn(observe) });
  }

  #observeDowntimes(): void {
    for (const { group, ms } of this.result.downtimes)
      this.observe('downtime', Math.round(ms), `${group} accepted no writes for up to ${Math.round(ms)} ms`);
  }

  /** The groups that ran before the plan's first step. */
  get originalGroups(): Trial[] {
    return this.site.groups(false).map((group) => this.#run.trialOf(group));
  }

  get result(): PlanResult {
    if (this.#result === null) throw new ScenarioError('The scenario has run no plan before this step.');
    return this.#result;
  }

  assertNoStepFailed(): void {
    if (this.result.outcome !== 'stopped') this.assertEveryStepHeld();
  }

  assertEveryStepHeld(): void {
    const { outcome, steps } = this.result;
    if (outcome === 'completed') return;
    const last = steps.at(-1);
    const failure = last?.failure;
    // A run that stopped without a recorded failure has timed out waiting for a condition.
    const isLate = failure === undefined || !isWrongValue(failure);
    throw new ConditionFailure(
      `The run ${outcome} at step ${last?.step.number ?? 0} of ${this.runner.script.length}, ${last?.step.stage}: ${last?.reason}`,
      failure?.kind === 'timeout' ? { kind: 'timeout', id: failure.id, busy: failure.busy } : isLate ? { isLate } : {},
    );
  }

  /**
   * Asserts that every acknowledged message was delivered, and is readable exactly once, at its offset and in order.
   */
  async assertNoLoss(): Promise<void> {
    const { violations } = await this.checkMessages();
    this.#assertNone([...this.#checked!.losses, ...violations]);
  }

  /** Asserts that only these acknowledged messages are lost. Their loss also upsets offsets, which are not judged. */
  async assertNoLossBut(sacrificed: ReadonlySet<string>): Promise<void> {
    await this.checkMessages(sacrificed);
    this.#assertNone(this.#checked!.losses);
  }

  /**
   * Checks the messages, unless the last check has already covered all sends, and returns the result.
   * @param sacrificed the keys of the messages that the scenario loses on purpose
   */
  async checkMessages(sacrificed?: ReadonlySet<string>): Promise<MessageCheck & InSyncLogs> {
    if (this.#messageCheck === null || !this.#isChecked) {
      const check = await this.load.checkMessages(false, this.#harmMs, sacrificed);
      this.#messageCheck = check;
      this.#checked = { losses: check.losses, sends: this.load.attempts.length };
    }
    this.observe('ledger', this.#messageCheck.lost.length, this.#messageCheck.text);
    return this.#messageCheck;
  }

  async audit(): Promise<void> {
    await this.#run.audit();
    this.#assertNone(this.#run.found);
  }

  /** Checks the acknowledged messages, unless a step already has. */
  async auditMessages(): Promise<void> {
    if (this.#isChecked) return;
    const groups = [...this.site.groups(false), ...this.site.groups(true)];
    const isServed = async (group: string) =>
      !this.site.replicas(group).some(isRunning) ||
      (await this.site.servingMaster(group).then(isRunning, ignoreUnlessLabBug));
    const isComplete = this.#result === null || this.#result.outcome === 'completed';
    if (isComplete && !this.#isHarmful && (await Promise.all(groups.map(isServed))).every(Boolean)) {
      const { violations } = await this.checkMessages();
      const found = [...this.#checked!.losses, ...violations].filter(isSafetyViolationOrLoss);
      return this.#assertNone(found);
    }
    this.#assertNone(await this.load.checkLogs(this.#isHarmful));
  }

  #assertNone(violations: readonly Violation[]): void {
    assertNoViolations(violations, this.#options.evidenceFolder);
  }

  get #isChecked(): boolean {
    return this.#checked?.sends === this.load.attempts.length;
  }

  /** Rolls the plan back. Throws if a step had failed, because the rollback then began before the intended state. */
  async rollBack(): Promise<void> {
    await this.runner.rollBack();
    this.assertNoStepFailed();
  }

  /**
   * Asserts that the same processes run as before the upgrade, with the same releases and configurations, and that
   * fixed-role groups have their old masters.
   */
  async assertRolledBack(): Promise<void> {
    const { originally, masters } = this.runner;
    for (const member of this.site.members) {
      if (isRunning(member) === member.joins)
        throw new ConditionFailure(`${member.name} ${member.joins ? 'still' : 'no longer'} runs.`);
      const [before, now] = [originally.get(member)!, member.prepared.config].map(withoutPermission);
      if (!isDeepStrictEqual(now, before))
        throw new ConditionFailure(`${member.name} has a different configuration than before: ${JSON.stringify(now)}`);
      const target = this.site[this.plan.start[member.role] === 'from' ? 'from' : 'to'];
      if (!member.joins && member.prepared.target !== target)
        throw new ConditionFailure(`${member.name} is ${member.prepared.target.name}.`);
    }
    const groups = this.site.groups(false);
    await awaitCondition('online', this.site, groups, this.profile);
    // Compare the masters only with fixed roles, because elected masters may change at any time.
    for (const group of this.plan.start.roles === 'fixed' ? groups : []) {
      const master = await this.site.servingMaster(group);
      if (master !== masters.get(group)) throw new ConditionFailure(`${master.name} is the master of ${group}.`);
    }
    await this.load.awaitFlow(groups, proofMessages);
  }

  /**
   * Kills the master of each running group, and asserts that another replica takes over and the killed one returns to
   * the SyncStateSet.
   */
  async assertFailoverWorks(): Promise<void> {
    for (const group of this.#groupsNow) await assertFailover(this, group);
  }

  /** Like `assertFailoverWorks` for one group, whose slaves first get the time to copy the operator's changes. */
  async failOverUnderLoad(group: string, fault: MasterLoss): Promise<void> {
    await this.#run.awaitCopiedChanges();
    await assertFailover(this, group, fault);
  }

  assertStoppedBeforeHarm(): void {
    const { outcome, steps } = this.result;
    const last = steps.at(-1)!;
    if (outcome !== 'refused' || last.step.harm === null)
      throw new ConditionFailure(
        `The run ${outcome} at step ${last.step.number}: ${last.reason ?? 'nothing stopped it'}`,
      );
    this.observe('stopped before harm', last.step.number, last.reason!);
  }

  /** Records the acknowledged messages that the shorter logs lack. */
  #noteAtRisk(groups: readonly string[]): void {
    for (const group of groups) {
      const logs = this.site.replicas(group).map((member) => keysInCommitLog(commitLogFolders(member)[0]!, topic));
      const acknowledged = this.load.attempts.filter(
        ({ outcome, brokerName }) => outcome === 'SEND_OK' && brokerName === group,
      );
      for (const { key } of acknowledged) if (!logs.every((keys) => keys.has(key))) this.#atRisk.add(key);
    }
    this.#harmMs = Date.now();
  }

  /**
   * Asserts that exactly the acknowledged messages that the shorter log lacked are lost, and that nothing else is
   * violated.
   */
  async assertOnlyAtRiskLost(): Promise<void> {
    const messageCheck = await this.checkMessages(this.#atRisk);
    const { lost, skipped } = messageCheck;
    const second = findMessagesLackedAfterRejoin(messageCheck);
    // These checks are expected to fail, because consumers had already read messages that the new master lacks.
    const expected = ['no-skip', 'acknowledged-in-sync-replicas', 'given-out-stays'];
    const violations = [
      ...messageCheck.violations.filter(({ check }) => !expected.includes(check)),
      ...second.violations,
    ];
    const lostKeys = new Set(lost.map(({ key }) => key));
    this.observe(
      'lost',
      lostKeys.size,
      `${lostKeys.size} acknowledged messages lost, ${this.#atRisk.size} were only in the longer log`,
    );
    this.observe(
      'skipped',
      skipped,
      `${skipped} messages of the new master lie before the offset that a consumer had reached`,
    );
    this.observe(
      'lacked in sync',
      second.lacked.length,
      `${second.lacked.length} more messages are lost if the old master is elected next`,
    );
    if (this.#atRisk.size === 0) throw new Inconclusive('The logs did not differ: nothing was at risk.');
    const other = [...lostKeys, ...this.#atRisk].filter((key) => !lostKeys.has(key) || !this.#atRisk.has(key));
    if (other.length > 0)
      throw new ConditionFailure(
        `Lost ${lostKeys.size}, at risk ${this.#atRisk.size}: they differ in ${other.slice(0, 3).join(', ')}`,
      );
    this.#assertNone(violations);
  }

  assertDowntimeAtMost(limitMs: number): void {
    const long = this.result.downtimes.find(({ ms }) => ms > limitMs);
    if (long)
      throw new ConditionFailure(`${long.group} accepted no writes for ${Math.round(long.ms)} ms.`, { isLate: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#run[Symbol.asyncDispose]();
  }

  get #groupsNow(): string[] {
    const groups = [...this.site.groups(false), ...this.site.groups(true)];
    return groups.filter((group) => this.site.replicas(group).some(isRunning));
  }
}

/**
 * Returns true if a step's harm is a loss of messages. This excludes a step after which a broker must refuse to start,
 * because that causes no loss that could be counted.
 */
const losesMessages = ({ harm, after }: ScriptStep) => harm !== null && !after.includes('does not serve');

/** Omits `brokerPermission`, which stays in the file after writes were forbidden and allowed again. */
function withoutPermission(config: Settings): Settings {
  return Object.fromEntries(Object.entries(config).filter(([key]) => key !== 'brokerPermission'));
}

/** Returns an event handler that adds each finished step to the report. */
function noteIn(observe: RecordObservation) {
  const titles = new Map<number, string>();
  return (event: PlanEvent) => {
    const { kind, number } = event;
    if (kind === 'step started' || kind === 'rollback started') titles.set(number, event.title);
    const what = `step ${number}: ${titles.get(number)}`;
    if (kind === 'step held' || kind === 'rollback held')
      observe(kind, Math.round(event.ms), `${what}: held after ${Math.round(event.ms)} ms`);
    if (kind === 'step failed' || kind === 'rollback failed' || kind === 'stopped before harm' || kind === 'harm shown')
      observe(kind, number, `${what}: ${event.reason}`);
  };
}
