import { GroupAudit } from '../audit/group-audit.ts';
import { PlanRunner, type PlanRunnerOptions } from './run/plan-runner.ts';
import { ProductionLoad } from './load/production-load.ts';
import type { Profile } from '../settings/profile.ts';
import { type RecordObservation, Trial } from '../trial/trial.ts';
import { SetupError, ignoreUnlessLabBug } from '../../base/errors.ts';
import { type Site, isRunning, processOf } from './site.ts';
import { SurvivingData } from './stores/surviving-data.ts';
import { TimelineCheck } from '../assertions/group/timeline-check.ts';
import { UpgradeLoad } from './load/upgrade-load.ts';
import type { UpgradePlan } from './plan.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { WorkloadPart } from '../traffic/workload/kinds.ts';
import { awaitCondition } from './conditions/await-condition.ts';
import { createLoadTopic, topic } from './load/load-topic.ts';
import { demonstratesHarm } from './plan-file.ts';
import { isSafetyViolation } from '../judge/checks.ts';
import { probeFirstEpochs } from './first-epochs.ts';
import { upgradeTargets } from './scenarios/cluster-site.ts';
import type { HistoryRecorder } from '../run/history-recorder.ts';

export interface UpgradeRunOptions extends Pick<PlanRunnerOptions, 'onEvent' | 'showTheLoss' | 'provokes' | 'mayGoOn'> {
  readonly site: Site;
  readonly plan: UpgradePlan;
  readonly profile: Profile;
  readonly seed: number;
  readonly evidenceFolder: string;
  /** Messages per second of each ordinary producer. */
  readonly rate: number;
  /** The parts of the production workload to leave out. */
  readonly without?: readonly WorkloadPart[];
  readonly hasProxy?: boolean;
  /** Called for each known issue that appears, and for each check that is left out. */
  readonly observe: RecordObservation;
  readonly onProgress?: (text: string) => void;
}

interface AuditedGroup {
  readonly trial: Trial;
  readonly audit: GroupAudit;
}

/** The number of messages that a group must have acknowledged and delivered before it counts as serving. */
export const warmUpMessageCount = 50;

/** The subject of a run whose script is a plan: the load on all groups, and the audit of each. */
export class UpgradeRun implements AsyncDisposable {
  readonly site: Site;
  readonly plan: UpgradePlan;
  readonly load: UpgradeLoad;
  runner!: PlanRunner;
  readonly #options: UpgradeRunOptions;
  readonly #surviving = new SurvivingData();
  readonly #groups: readonly AuditedGroup[];
  readonly #found = new Map<string, Violation>();
  readonly #resources = new AsyncDisposableStack();

  private constructor(options: UpgradeRunOptions, load: UpgradeLoad) {
    const { site, plan } = options;
    this.site = site;
    this.plan = plan;
    this.load = load;
    this.#options = options;
    const mustKeep = this.#surviving.hasEntry.bind(this.#surviving);
    this.#groups = site.cluster.groups.map((group) => {
      const trial = new Trial(site.cluster, group, { ...options, targets: upgradeTargets(site.from, site.to) }, load);
      return { trial, audit: new GroupAudit(trial, { waitsForSlavesMs: null, offsetFlushMs: Infinity, mustKeep }) };
    });
  }

  /** Starts the load, and resolves when every group has messages and is being audited. */
  static async start(options: UpgradeRunOptions): Promise<UpgradeRun> {
    const { site, plan, profile, seed, evidenceFolder, rate, without = [], hasProxy = false, onProgress } = options;
    await using clients = new AsyncDisposableStack();
    if (!site.members.some(isRunning))
      throw new SetupError('This plan cannot be run, because no server runs before its first step.');
    const groups = site.groups(false);
    await awaitCondition('online', site, groups, profile);
    const deadline = { deadlineMs: profile.deadlines.online };
    const shared = { site, seed, evidenceFolder, deadline, discardedAtMs: new Map<string, number>() };
    // Create the production workload's topics before the main topic, so that a slave that has copied the main topic
    // has the others too.
    const production = demonstratesHarm(plan)
      ? undefined
      : clients.use(await ProductionLoad.start({ ...shared, plan, without, targets: [site.from, site.to], hasProxy }));
    for (const group of groups) await createLoadTopic(site, group, profile);
    if (options.showTheLoss) {
      // A slave with a fixed role copies topics only every 10 s, and without the topic it would accept no messages as
      // master.
      onProgress?.("waiting until the slaves have the rehearsal's topic");
      await awaitCondition('topics known', site, groups, profile);
    }
    const delays = without.includes('delayed') ? undefined : plan;
    const load = clients.use(await UpgradeLoad.start({ ...shared, plan: delays, production, topic, rate }));
    onProgress?.('sending and consuming');
    await load.awaitFlow(groups, warmUpMessageCount);
    const run = new UpgradeRun(options, load);
    await Promise.all(run.#running.map(({ audit }) => audit.begin()));
    await run.awaitCopiedChanges();
    // The lab's topics are seconds old, unlike a real cluster's, and DLedger followers copy topics only every 10 s.
    const ofDledger = groups.filter((group) => run.trialOf(group).mode === 'dledger');
    await awaitCondition('topics known', site, ofDledger, profile).catch(ignoreUnlessLabBug);
    // A DLedger group on a busy machine may be electing a leader, and the plan's steps are chosen by their roles.
    await awaitCondition('online', site, groups, profile);
    run.runner = await PlanRunner.prepare({
      ...options,
      load,
      deadlines: profile.deadlines,
      surviving: run.#surviving,
    });
    run.#resources.use(clients.move());
    return run;
  }

  get history(): HistoryRecorder {
    return this.load.history;
  }

  trialOf(group: string): Trial {
    return this.#groups.find(({ trial }) => trial.group === group)!.trial;
  }

  /** What the audits so far have found, except for what known issues explain. */
  get found(): readonly Violation[] {
    return [...this.#found.values()];
  }

  /** The violations that no known issue of their broker's release explains. */
  unexplained(violations: readonly Violation[]): Violation[] {
    return this.#groups[0]!.audit.known.withoutKnownIssues(violations);
  }

  /**
   * Gives the slaves in controller mode time to copy the operator's changes. A new master is required to have those
   * changes only after this wait.
   */
  async awaitCopiedChanges(): Promise<void> {
    const awaitCopy = async ({ trial, audit }: AuditedGroup) => {
      await audit.changes.restore();
      this.#note(audit, await audit.uncopiedChanges());
      for (const { name } of trial.running) this.#surviving.regainTables(name);
    };
    const elected = this.#running.filter(({ trial }) => trial.isElected);
    await Promise.all(elected.map((group) => awaitCopy(group).catch(ignoreUnlessLabBug)));
  }

  /**
   * Audits each running group. A broker need not keep what the plan has discarded from its store. Progress is not
   * checked, because a plan stops writes on purpose, and its runner already requires that they resume.
   */
  async audit(): Promise<void> {
    for (const { trial } of this.#groups) this.#noteDiscarded(trial);
    for (const { audit } of this.#running) this.#note(audit, [...(await audit.lostChanges()), ...audit.lasting()]);
    this.#note(
      this.#groups[0]!.audit,
      this.load.history.record(await probeFirstEpochs(this, this.#surviving)).violations,
    );
    if (demonstratesHarm(this.plan))
      return this.#groups[0]!.trial.leavesOut('routes, clients and replicas, because the plan demonstrates a loss');
    // A plan step does not record that a process serves, and the audit would mistake such a process for a faulty one.
    const { ready } = this.#options.profile.deadlines;
    const processes = this.site.members.filter(isRunning).map(processOf);
    await Promise.all(processes.map((process) => process.waitReady(ready).catch(ignoreUnlessLabBug)));
    for (const { trial, audit } of this.#running) {
      this.#note(audit, [
        ...trial.with(TimelineCheck).elections(),
        ...audit.routeGaps(),
        ...(await audit.checkServing()),
      ]);
      this.#note(audit, await audit.checkClients(true));
      audit.noteUncheckedClients();
      const { violations, overload } = await audit.compareReplicas('upgrade');
      if (overload !== undefined && !violations.some(isSafetyViolation)) throw overload;
      this.#note(audit, violations);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#resources.disposeAsync();
  }

  get #running(): AuditedGroup[] {
    return this.#groups.filter(({ trial }) => trial.running.length > 0);
  }

  #note({ known }: GroupAudit, violations: readonly Violation[]): void {
    for (const violation of known.withoutKnownIssues(violations)) this.#found.set(violation.text, violation);
  }

  #noteDiscarded(trial: Trial): void {
    const { group, running, replicas } = trial;
    const joins = this.site.groups(true).includes(group);
    if (running.length === 0 && !joins) trial.leavesOut(`${group}, because none of its brokers runs`);
    if (running.length > 0 && joins)
      trial.leavesOut(`whether ${group} has the topics, groups and offsets of an older group, because it is new`);
    for (const replica of replicas) replica.isWiped = this.#surviving.hasNewLogFiles(replica.name);
    for (const { name, isWiped } of replicas.filter((replica) => replica.isRunning)) {
      const tables = this.#surviving.discardedTables(name).join(', ');
      if (tables !== '') trial.leavesOut(`the ${tables} of ${name}, because the plan discards them`);
      if (isWiped) trial.leavesOut(`whether ${name} keeps its commit log files, because the plan replaces them`);
    }
  }
}
