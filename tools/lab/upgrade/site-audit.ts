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
import { replacesLog } from './effects.ts';
import type { UpgradeLoad } from './load/upgrade-load.ts';
import { watchedSiteGroup } from './load/watched-site.ts';
import { demonstratesHarm } from './plan-file.ts';
import type { UpgradePlan } from './plan.ts';
import { isRunning, processOf, roleModeOf, type Site } from './site.ts';
import { effectsOf } from './verbs/verbs.ts';

interface AuditedGroup {
  readonly watch: () => WatchedGroup;
  readonly audit: GroupAudit;
  /** True if the plan adds this group to the cluster. */
  readonly joins: boolean;
}

/**
 * Applies `GroupAudit` to each broker group of a site, and collects the violations. Checks that rely on a group's
 * stores are skipped if the plan does not promise to keep them.
 */
export class SiteAudit {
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
      const audit = new GroupAudit(watch, this.#known, { waitsForSlavesMs: null, offsetFlushMs: Infinity });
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
    if (this.#replacesStores) return;
    const awaitCopy = async ({ audit }: AuditedGroup) => {
      await audit.changes.restore();
      this.#note(await audit.uncopiedChanges());
    };
    const elected = this.#running.filter(({ watch }) => watch().roles === 'elected');
    await Promise.all(elected.map((group) => awaitCopy(group).catch(ignoreUnlessLabBug)));
  }

  async check(): Promise<void> {
    if (!this.#replacesStores) {
      for (const { audit } of this.#running) this.#note([...(await audit.lostChanges()), ...audit.discardedLogs()]);
      this.#note(this.#load.history.record(await this.#probeFirstEpochs()).violations);
    }
    if (demonstratesHarm(this.#plan)) return;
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

  /**
   * True if the plan replaces commit logs. Such a plan specifies its own guarantees, so the checks for lost changes and
   * discarded logs are skipped.
   */
  get #replacesStores(): boolean {
    return this.#plan.stages.some(({ steps }) => steps.some((step) => replacesLog(effectsOf(step.do))));
  }

  /**
   * Checks that a master that entered controller mode started its first epoch at the end of its log. If the epoch
   * starts at 0, slaves find no common prefix and copy the whole log again.
   */
  async #probeFirstEpochs(): Promise<SafetyProbeResult> {
    if (this.#plan.start.roles !== 'fixed') return createProbeResult('first-epochs', false);
    const elected = this.#site.brokers.filter(
      (member) => !member.joins && isRunning(member) && roleModeOf(member.prepared.config) === 'elected',
    );
    const begins = await Promise.all(
      elected.map(async ({ name }) => {
        const [first] = (await this.#site.observer.epochs(name)).epochList;
        return first?.startOffset === 0 ? [{ broker: name, firstEpoch: first.epoch }] : [];
      }),
    );
    return createProbeResult('first-epochs', elected.length > 0, begins.flat());
  }
}
