import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Violation } from '../judge/history/ledger.ts';
import { DiscardedLogDetector, type LogOwner } from '../audit/kept-logs.ts';
import { KnownFindings, type KnownFindingsOptions } from '../audit/known-findings.ts';
import { OperatorChanges } from '../audit/changes/operator-changes.ts';
import type { PlanAction } from './action.ts';
import { demonstratesHarm } from './plan-file.ts';
import type { UpgradePlan } from './plan.ts';
import { isRunning, roleModeOf, type Site } from './site.ts';
import { commitLogFolders } from './stores/stores.ts';
import type { HistoryRecorder } from '../run/history-recorder.ts';
import { type Probe, probeOf } from '../judge/probes.ts';
import type { Profile } from '../settings/profile.ts';
import { TimelineCheck } from '../assertions/group/timeline-check.ts';
import type { UpgradeLoad } from './load/upgrade-load.ts';
import type { WatchedGroup } from '../assertions/group/watched-group.ts';
import { compareReplicas } from '../assertions/replication/replica-comparison.ts';
import { isSafetyViolation } from '../judge/checks.ts';
import { watchedSiteGroup } from './load/watched-site.ts';
import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { offsetCopyMs } from '../judge/invariants/consumer-offsets.ts';
import type { EntryName } from '../audit/changes/changed-entries.ts';
import { copiedMs } from '../judge/tables.ts';
import { until } from '../../base/waiting/until.ts';

/**
 * Checks the invariants of every upgrade: elections are safe, replicas agree, no broker loses an operator's changes, and none discards its log and copies
 * it again.
 */
export class UpgradeAudit {
  readonly #site: Site;
  readonly #plan: UpgradePlan;
  readonly #history: HistoryRecorder;
  readonly #watch: (group: string) => WatchedGroup;
  readonly #changes: readonly OperatorChanges[];
  readonly #known: KnownFindings;
  readonly #logs = new DiscardedLogDetector();
  readonly #found = new Map<string, Violation>();

  constructor(
    site: Site,
    plan: UpgradePlan,
    load: UpgradeLoad,
    deadlines: Profile['deadlines'],
    onIssue?: KnownFindingsOptions['onIssue'],
  ) {
    this.#history = load.history;
    this.#watch = (group) => watchedSiteGroup(site, group, load, deadlines);
    this.#site = site;
    this.#plan = plan;
    const { observer, from, to, brokers } = site;
    this.#known = new KnownFindings({
      brokers: [from, to],
      onIssue,
      evidenceFolder: path.dirname(brokers[0]!.prepared.spec.logFile),
    });
    const shared = {
      observer,
      waitsForSlavesMs: null,
      hasRelease4: from.release === 'old' || to.release === 'old',
      postponesMessageTypes: this.#known.postponesMessageTypes,
      offsetFlushMs: Infinity,
    };
    this.#changes = site.groups(false).map((group) => new OperatorChanges({ ...shared, group }));
  }

  /** Call this when every group has messages, before the first step. */
  async begin(): Promise<void> {
    this.#logs.record(this.#logOwners);
    await Promise.all(this.#changes.map((changes) => changes.begin()));
  }

  /** Gives the slaves in controller mode time to copy the operator's changes. Only then must a new master have them. */
  async awaitCopiedChanges(): Promise<void> {
    const elected = this.#serving.filter(
      ({ group }) => !this.#exchangesStores && this.#watch(group).roles === 'elected',
    );
    const awaitCopy = async (changes: OperatorChanges) => {
      await changes.restore();
      const hasCopied = (entry: EntryName, deadlineMs: number) =>
        until(
          `the slaves have the ${entry}`,
          () => changes.compareSlaves(entry),
          ({ length }) => length === 0,
          { deadlineMs, pollMs: 250 },
        )
          .catch(ignoreUnlessLabBug)
          .then(Boolean);
      // A slave that was not seen with the offset is held to the longer deadline of `allowedValues`.
      await hasCopied('offset', offsetCopyMs());
      if (!((await hasCopied('topic', copiedMs)) && (await hasCopied('group', copiedMs))))
        this.#note(this.#history.record(await changes.read()).violations);
    };
    await Promise.all(elected.map((changes) => awaitCopy(changes).catch(ignoreUnlessLabBug)));
  }

  async check(): Promise<void> {
    if (!demonstratesHarm(this.#plan)) await this.#checkGroups();
    if (this.#exchangesStores) return;
    const tables = await Promise.all(this.#serving.map((changes) => changes.read()));
    const readings = [...tables, this.#logs.replaced(this.#logOwners), await this.#emptiedLogs()];
    this.#note(readings.flatMap((reading) => this.#history.record(reading).violations));
  }

  /** The violations that no known issue of the two releases explains. `onIssue` gets the issues of the others. */
  unexplained(violations: readonly Violation[]): Violation[] {
    return this.#known.sift(violations);
  }

  /** A plan stops writes on purpose, and its runner requires that they resume, so progress is not judged here. */
  async #checkGroups(): Promise<void> {
    for (const name of new Set(this.#site.brokers.filter(isRunning).map(({ group }) => group!))) {
      this.#note(new TimelineCheck(() => this.#watch(name)).elections());
      const { violations, overload } = await compareReplicas(this.#watch(name), 'upgrade');
      if (overload !== undefined && !violations.some(isSafetyViolation)) throw overload;
      this.#note(violations);
    }
  }

  #note(violations: readonly Violation[]): void {
    for (const violation of this.#known.sift(violations)) this.#found.set(violation.text, violation);
  }

  /** A plan that replaces stores specifies its own guarantees. */
  get #exchangesStores(): boolean {
    return this.#plan.stages.some(({ steps }) => steps.some((step) => exchangesStore(step.do)));
  }

  get #serving(): OperatorChanges[] {
    return this.#changes.filter(({ group }) => this.#site.replicas(group).some(isRunning));
  }

  get found(): readonly Violation[] {
    return [...this.#found.values()];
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

  get #logOwners(): LogOwner[] {
    return this.#site.brokers.flatMap((member) => {
      const [commitLog] = commitLogFolders(member);
      return commitLog !== undefined && existsSync(commitLog) ? [{ name: member.name, commitLog }] : [];
    });
  }
}

/** Whether an action replaces a commit log. Copying selected files does not. */
function exchangesStore({ verb, of }: PlanAction): boolean {
  if (verb === 'copy') return of.only === undefined;
  return verb === 'clear' || verb === 'convert' || verb === 'unconvert';
}
