import path from 'node:path';
import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { TimelineCheck } from '../assertions/group/timeline-check.ts';
import { isRunning as isServerRunning, replicasOf, type WatchedGroup } from '../assertions/group/watched-group.ts';
import { GroupAudit } from '../audit/group-audit.ts';
import { KnownIssueFilter, knownIssueReporter } from '../audit/known-findings.ts';
import { isSafetyViolation } from '../judge/checks.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { type SafetyProbeResult, createProbeResult } from '../judge/probes.ts';
import type { Profile } from '../settings/profile.ts';
import type { RecordObservation } from '../trial/trial.ts';
import type { UpgradeLoad } from './load/upgrade-load.ts';
import { watchedSiteGroup } from './load/watched-site.ts';
import { demonstratesHarm } from './plan-file.ts';
import type { UpgradePlan } from './plan.ts';
import { isRunning, processOf, roleModeOf, type Site } from './site.ts';
import { SurvivingData } from './stores/surviving-data.ts';

interface AuditedGroup {
  readonly watch: () => WatchedGroup;
  readonly audit: GroupAudit;
  /** True if the plan adds this group to the cluster. */
  readonly joins: boolean;
}

/**
 * Applies `GroupAudit` to each broker group of a site, and collects the violations. A broker need not keep what
 * the plan has discarded from its store. Every check that is left out is reported.
 */
export class SiteAudit {
  /** Give this to the plan's runner. */
  readonly surviving = new SurvivingData();
  readonly #site: Site;
  readonly #plan: UpgradePlan;
  readonly #load: UpgradeLoad;
  readonly #groups: readonly AuditedGroup[];
  readonly #known: KnownIssueFilter;
  readonly #readyMs: number;
  readonly #found = new Map<string, Violation>();

  /**
   * Creates an audit for each group, including those that the plan adds.
   * @param observe called for each known issue that appears, and for each check that was skipped
   */
  constructor(
    site: Site,
    plan: UpgradePlan,
    load: UpgradeLoad,
    deadlines: Profile['deadlines'],
    observe: RecordObservation,
  ) {
    this.#site = site;
    this.#plan = plan;
    this.#load = load;
    this.#readyMs = deadlines.ready;
    this.#known = new KnownIssueFilter({
      brokers: [site.from, site.to],
      onIssue: knownIssueReporter(observe),
      evidenceFolder: path.dirname(site.brokers[0]!.prepared.spec.logFile),
    });
    const audited = (name: string, joins: boolean): AuditedGroup => {
      const watch = () => watchedSiteGroup(site, name, load, deadlines, observe);
      const audit = new GroupAudit(() => this.#withWipedLogs(watch()), this.#known, {
        waitsForSlavesMs: null,
        offsetFlushMs: Infinity,
        mustKeep: (broker, entry) => this.surviving.hasEntry(broker, entry),
      });
      return { watch, audit, joins };
    };
    this.#groups = [false, true].flatMap((joins) => site.groups(joins).map((name) => audited(name, joins)));
  }

  get found(): readonly Violation[] {
    return [...this.#found.values()];
  }

  /** Begins the audit of the existing groups. Call this before the first step, once every group has messages. */
  async begin(): Promise<void> {
    await Promise.all(this.#groups.filter(({ joins }) => !joins).map(({ audit }) => audit.begin()));
  }

  /**
   * Gives the slaves in controller mode time to copy the operator's changes. A new master is required to have those
   * changes only after this wait.
   */
  async awaitCopiedChanges(): Promise<void> {
    const awaitCopy = async ({ watch, audit }: AuditedGroup) => {
      await audit.changes.restore();
      this.#note(await audit.uncopiedChanges());
      for (const { name } of replicasOf(watch()).filter(isServerRunning)) this.surviving.regainTables(name);
    };
    const elected = this.#running.filter(({ watch }) => watch().roles === 'elected');
    await Promise.all(elected.map((group) => awaitCopy(group).catch(ignoreUnlessLabBug)));
  }

  async check(): Promise<void> {
    for (const group of this.#groups) this.#reportLeftOut(group);
    for (const { audit } of this.#running) this.#note([...(await audit.lostChanges()), ...audit.discardedLogs()]);
    this.#note(this.#load.history.record(await this.#probeFirstEpochs()).violations);
    if (demonstratesHarm(this.#plan)) {
      for (const { audit } of this.#running)
        audit.leavesOut('routes, clients and replicas, because the plan demonstrates a loss');
      return;
    }
    await this.#recordReadiness();
    for (const group of this.#running) await this.#checkGroup(group);
  }

  /** The violations that no known issue of the two releases explains. */
  unexplained(violations: readonly Violation[]): Violation[] {
    return this.#known.withoutKnownIssues(violations);
  }

  /**
   * Waits for each running process to be ready, which records that it serves. A plan step does not record this, and the
   * audit would mistake a process without that record for a faulty one.
   */
  async #recordReadiness(): Promise<void> {
    const running = this.#site.members.map(processOf).filter(({ state }) => state === 'running');
    await Promise.all(running.map((process) => process.waitReady(this.#readyMs).catch(ignoreUnlessLabBug)));
  }

  /**
   * Runs the checks of one group. Progress is not checked here, because a plan stops writes on purpose, and the plan
   * runner already requires that they resume.
   */
  async #checkGroup({ watch, audit }: AuditedGroup): Promise<void> {
    this.#note([...new TimelineCheck(watch).elections(), ...audit.routeGaps(), ...audit.stolenQueues()]);
    this.#note(await audit.checkServing());
    this.#note(await audit.checkClients(true));
    audit.noteUncheckedClients();
    const { violations, overload } = await audit.compareReplicas('upgrade');
    if (overload !== undefined && !violations.some(isSafetyViolation)) throw overload;
    this.#note(violations);
  }

  #note(violations: readonly Violation[]): void {
    for (const violation of this.#known.withoutKnownIssues(violations)) this.#found.set(violation.text, violation);
  }

  get #running(): AuditedGroup[] {
    return this.#groups.filter(({ watch }) => replicasOf(watch()).some(isServerRunning));
  }

  #withWipedLogs(group: WatchedGroup): WatchedGroup {
    const servers = group.servers.map((server) =>
      Object.assign(server, { isWiped: this.surviving.hasNewLogFiles(server.name) }),
    );
    return { ...group, servers };
  }

  #reportLeftOut({ watch, audit, joins }: AuditedGroup): void {
    const group = watch();
    const running = replicasOf(group).filter(isServerRunning);
    if (running.length === 0 && !joins) audit.leavesOut(`${group.name}, because none of its brokers runs`);
    if (running.length > 0 && joins)
      audit.leavesOut(`whether ${group.name} has the topics, groups and offsets of an older group, because it is new`);
    for (const { name } of running) {
      const tables = this.surviving.discardedTables(name).join(', ');
      if (tables !== '') audit.leavesOut(`the ${tables} of ${name}, because the plan discards them`);
      if (this.surviving.hasNewLogFiles(name))
        audit.leavesOut(`whether ${name} keeps its commit log files, because the plan replaces them`);
    }
  }

  /**
   * Checks that a master that entered controller mode started its first epoch at the end of its log. If the epoch
   * starts at 0, slaves find no common prefix and copy the whole log again.
   */
  async #probeFirstEpochs(): Promise<SafetyProbeResult> {
    if (this.#plan.start.roles !== 'fixed') return createProbeResult('first-epochs', false);
    const elected = this.#site.brokers
      .filter((member) => !member.joins && isRunning(member) && roleModeOf(member.prepared.config) === 'elected')
      .filter(({ name }) => this.surviving.has(name, 'messages'));
    const begins = await Promise.all(
      elected.map(async ({ name }) => {
        const [first] = (await this.#site.observer.epochs(name)).epochList;
        return first?.startOffset === 0 ? [{ broker: name, firstEpoch: first.epoch }] : [];
      }),
    );
    return createProbeResult('first-epochs', elected.length > 0, begins.flat());
  }
}
