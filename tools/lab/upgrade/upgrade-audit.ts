import { existsSync } from 'node:fs';
import path from 'node:path';
import { type Violation, violationsOf } from '../judge/history/ledger.ts';
import { DiscardedLogDetector, type LogOwner } from '../audit/kept-logs.ts';
import { KnownFindings } from '../audit/known-findings.ts';
import { OperatorChanges } from '../audit/changes/operator-changes.ts';
import type { PlanAction } from './action.ts';
import type { UpgradePlan } from './plan-file.ts';
import { isRunning, roleModeOf, type Site } from './site.ts';
import { commitLogFolders } from './stores/stores.ts';

/**
 * Checks the invariants of every upgrade: no broker loses an operator's changes, and none discards its log and copies
 * it again.
 */
export class UpgradeAudit {
  readonly #site: Site;
  readonly #plan: UpgradePlan;
  readonly #changes: readonly OperatorChanges[];
  readonly #known: KnownFindings;
  readonly #logs = new DiscardedLogDetector();
  readonly #found = new Map<string, Violation>();

  constructor(site: Site, plan: UpgradePlan) {
    this.#site = site;
    this.#plan = plan;
    const { observer, from, to, brokers } = site;
    this.#known = new KnownFindings({
      brokers: [from, to],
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

  async check(): Promise<void> {
    // A plan that replaces stores specifies its own guarantees.
    if (this.#plan.stages.some(({ steps }) => steps.some((step) => exchangesStore(step.do)))) return;
    const serving = this.#changes.filter(({ group }) => this.#site.replicas(group).some(isRunning));
    const forgotten = await Promise.all(serving.map((changes) => changes.lostChanges()));
    const all = [...forgotten.flat(), ...this.#logs.replaced(this.#logOwners), ...(await this.#emptiedLogs())];
    for (const violation of this.#known.sift(all)) this.#found.set(violation.text, violation);
  }

  get found(): readonly Violation[] {
    return [...this.#found.values()];
  }

  /**
   * A master that enters controller mode should start its first epoch at the end of its log. If the epoch starts at 0,
   * slaves find no common prefix and copy the whole log again.
   */
  async #emptiedLogs(): Promise<Violation[]> {
    if (this.#plan.start.roles !== 'fixed') return [];
    const elected = this.#site.brokers.filter(
      (member) => !member.joins && isRunning(member) && roleModeOf(member.prepared.config) === 'elected',
    );
    const begins = await Promise.all(
      elected.map(async ({ name }) => {
        const [first] = (await this.#site.observer.epochs(name)).epochList;
        return first?.startOffset === 0 ? [{ broker: name, firstEpoch: first.epoch }] : [];
      }),
    );
    return violationsOf(
      'log-kept',
      begins.flat(),
      'brokers copied the whole log again when they entered controller mode',
    );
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
