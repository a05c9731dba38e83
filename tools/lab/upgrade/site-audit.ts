import path from 'node:path';
import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { TimelineCheck } from '../assertions/group/timeline-check.ts';
import { isRunning as isServerRunning, replicasOf, type WatchedGroup } from '../assertions/group/watched-group.ts';
import { GroupAudit } from '../audit/group-audit.ts';
import { KnownFindings, notingIssues } from '../audit/known-findings.ts';
import { isSafetyViolation } from '../judge/checks.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { type Probe, probeOf } from '../judge/probes.ts';
import type { Profile } from '../settings/profile.ts';
import type { Observe } from '../trial/trial.ts';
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
  /** The plan adds the group. */
  readonly joins: boolean;
}

/**
 * Applies `GroupAudit` to each group of a site, as far as the plan promises to keep its stores, and collects the
 * violations.
 */
export class SiteAudit {
  readonly #site: Site;
  readonly #plan: UpgradePlan;
  readonly #load: UpgradeLoad;
  readonly #groups: readonly AuditedGroup[];
  readonly #known: KnownFindings;
  readonly #readyMs: number;
  readonly #found = new Map<string, Violation>();

  /** @param observe is told each known issue that shows, and each check that was left out */
  constructor(site: Site, plan: UpgradePlan, load: UpgradeLoad, deadlines: Profile['deadlines'], observe: Observe) {
    this.#site = site;
    this.#plan = plan;
    this.#load = load;
    this.#readyMs = deadlines.ready;
    this.#known = new KnownFindings({
      brokers: [site.from, site.to],
      onIssue: notingIssues(observe),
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

  /** Call this when every group has messages, before the first step. */
  async begin(): Promise<void> {
    await Promise.all(this.#groups.filter(({ joins }) => !joins).map(({ audit }) => audit.begin()));
  }

  /** Gives the slaves in controller mode time to copy the operator's changes. Only then must a new master have them. */
  async awaitCopiedChanges(): Promise<void> {
    if (this.#exchangesStores) return;
    const awaitCopy = async ({ audit }: AuditedGroup) => {
      await audit.changes.restore();
      this.#note(await audit.uncopiedChanges());
    };
    const elected = this.#running.filter(({ watch }) => watch().roles === 'elected');
    await Promise.all(elected.map((group) => awaitCopy(group).catch(ignoreUnlessLabBug)));
  }

  async check(): Promise<void> {
    if (!this.#exchangesStores) {
      for (const { audit } of this.#running) this.#note([...(await audit.lostChanges()), ...audit.discardedLogs()]);
      this.#note(this.#load.history.record(await this.#emptiedLogs()).violations);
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
   * A step does not record that the process it started serves, and the audit takes a process without that record for a
   * fault.
   */
  async #recordReadiness(): Promise<void> {
    const running = this.#site.members.map(processOf).filter(({ state }) => state === 'running');
    await Promise.all(running.map((process) => process.waitReady(this.#readyMs).catch(ignoreUnlessLabBug)));
  }

  /** A plan stops writes on purpose, and its runner requires that they resume, so progress is not judged here. */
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

  /** A plan that replaces stores specifies its own guarantees. */
  get #exchangesStores(): boolean {
    return this.#plan.stages.some(({ steps }) => steps.some((step) => replacesLog(effectsOf(step.do))));
  }

  /**
   * A master that enters controller mode should start its first epoch at the end of its log. If the epoch starts at 0,
   * slaves find no common prefix and copy the whole log again.
   */
  async #emptiedLogs(): Promise<Probe> {
    if (this.#plan.start.roles !== 'fixed') return probeOf('first-epochs', false);
    const elected = this.#site.brokers.filter(
      (member) => !member.joins && isRunning(member) && roleModeOf(member.prepared.config) === 'elected',
    );
    const begins = await Promise.all(
      elected.map(async ({ name }) => {
        const [first] = (await this.#site.observer.epochs(name)).epochList;
        return first?.startOffset === 0 ? [{ broker: name, firstEpoch: first.epoch }] : [];
      }),
    );
    return probeOf('first-epochs', elected.length > 0, begins.flat());
  }
}
