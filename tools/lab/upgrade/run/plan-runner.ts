import { setTimeout as delay } from 'node:timers/promises';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { failureDetails, ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import type { FailureDetails } from '../../../base/failure.ts';
import type { Profile } from '../../settings/profile.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import type { Deadline } from '../../../base/waiting/until.ts';
import type { PlanAction } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import { distinctByJson } from '../instructions/instruction.ts';
import { type WriteGap, findWriteGaps } from '../load/write-gaps.ts';
import { demonstratesHarm } from '../plan-file.ts';
import type { PlanEvent, PlanResult, PlanStepResult } from './plan-result.ts';
import type { PlanHarm, UpgradePlan } from '../plan.ts';
import type { PlanWarning } from '../rules/warning.ts';
import { provokeWarnedHarm } from '../rules/provocation.ts';
import { longestDowntimes, type Load } from '../load/load.ts';
import { checkCondition } from '../conditions/conditions.ts';
import type { ConditionContext } from '../conditions/condition-context.ts';
import { countPlannedRefusals, type StepTime } from '../script/planned-stops.ts';
import { findInitialMasters, expandPlanToScript } from '../script/script.ts';
import type { InitialMasters, ScriptStep } from '../script/script-step.ts';
import { InitialState } from './initial-state.ts';
import { isRunning, type Site, type SiteMember, groupsOf } from '../site.ts';
import { offsetsCopyPeriodMs } from '../conditions/slave-conditions.ts';
import { convertStores } from '../stores/store-conversion.ts';
import type { SurvivingData } from '../stores/surviving-data.ts';
import { waitUntilConditionHolds } from '../conditions/until-holds.ts';
import { isTaskNeeded } from './group-record.ts';
import { inTaskOrder, type RollbackTask, type ScriptRollback } from '../script/rollback-task.ts';
import { actionText, effectsOf, verbs } from '../verbs/verbs.ts';

export interface PlanRunnerOptions {
  readonly site: Site;
  readonly plan: UpgradePlan;
  readonly load: Load;
  readonly deadlines: Profile['deadlines'];
  readonly onEvent: (event: PlanEvent) => void;
  /** Is told what each step and rollback does to a store. */
  readonly surviving?: SurvivingData;
  /** Called before each step. Returning false stops the run. A rehearsal waits for its user here. */
  readonly mayGoOn?: (step: ScriptStep) => Promise<boolean>;
  /** Also runs harmful steps and steps with unmet preconditions, so that the damage can be measured. */
  readonly showTheLoss?: boolean;
  /**
   * If true, the runner deliberately provokes the harm that each warning predicts, and stops once that harm is certain.
   * A scenario normally sets up its own conditions instead.
   */
  readonly provokes?: boolean;
}

interface Objection {
  readonly harm: PlanHarm;
  readonly reason: string;
}

/** A grace period for preconditions, because the effect of an earlier step may still be propagating. */
const preconditionMs = 2_000;
/**
 * The maximum time to wait for a condition in a step that has a warning, and is therefore expected to fail. Brokers
 * register every 30 s.
 */
const warnedStepWaitMaxMs = 45_000;

/**
 * Runs an upgrade plan step by step on a running site, and can roll it back. Stopping the processes afterwards is left
 * to the site's owner.
 */
export class PlanRunner {
  readonly script: readonly ScriptStep[];
  /** The master of each group before the upgrade. */
  readonly masters: InitialMasters;
  /** Configuration of each member before the upgrade. */
  readonly originally: ReadonlyMap<SiteMember, Settings>;
  readonly #options: PlanRunnerOptions;
  readonly #initial: InitialState;
  readonly #warnings: readonly PlanWarning[];
  readonly #results: PlanStepResult[] = [];
  readonly #harms: PlanHarm[] = [];
  /** The steps that were started and not rolled back. */
  readonly #done: ScriptStep[] = [];
  readonly #times: StepTime[] = [];
  readonly #rollbackTimes: StepTime[] = [];
  #startedMs = 0;

  private constructor(options: PlanRunnerOptions, masters: InitialMasters) {
    this.#options = options;
    this.masters = masters;
    this.#initial = new InitialState(options.site.members);
    this.originally = new Map(options.site.members.map((member) => [member, member.prepared.config]));
    this.script = expandPlanToScript(options.plan, options.site, masters);
    this.#warnings =
      options.provokes && !demonstratesHarm(options.plan) ? this.script.flatMap(({ warnings = [] }) => warnings) : [];
  }

  /** Finds the masters and expands the plan for the site. Throws `SetupError` if the plan does not fit it. */
  static async prepare(options: PlanRunnerOptions): Promise<PlanRunner> {
    return new PlanRunner(options, await findInitialMasters(options.site));
  }

  /**
   * Continues with the next step. A step that fails or is refused stops the run, without a rollback.
   * @param upTo the number of the last step to run
   */
  async run(upTo: number = this.script.length): Promise<PlanResult> {
    this.#startedMs ||= Date.now();
    for (const step of this.script.slice(this.#done.length, upTo)) {
      if ((await this.#options.mayGoOn?.(step)) === false) return this.#result('stopped');
      const { outcome } = await this.#runStep(step);
      if (outcome !== 'held') return this.#result(outcome);
    }
    return this.#result(this.#done.length === this.script.length ? 'completed' : 'stopped');
  }

  get stepsLeft(): readonly ScriptStep[] {
    return this.script.slice(this.#done.length);
  }

  /** Why the steps that have run cannot be rolled back, or null if they can. */
  get noReturn(): string | null {
    return this.#done.find(({ noReturn }) => noReturn !== null)?.noReturn ?? null;
  }

  /**
   * Rolls back every started step, in reverse order. Throws `ConditionFailure` if that fails, or does not restore the
   * servers.
   */
  async rollBack(): Promise<void> {
    if (this.noReturn !== null) throw new ConditionFailure(`Rollback is not possible: ${this.noReturn}`);
    for (let step = this.#done.at(-1); step !== undefined; step = this.#done.at(-1)) {
      const fromMs = Date.now();
      await this.#rollBackStep(step);
      this.#rollbackTimes.push({ step, fromMs, untilMs: Date.now() });
      this.#done.pop();
    }
    const left = this.#initial.differences();
    if (left.length > 0)
      throw new ConditionFailure(
        t`The cluster is not as it was before the upgrade: ${left.join('; ')}. Give each step that changes a server a rollback, or noReturn.`,
      );
  }

  /** The periods of the rollback in which a group acknowledged nothing. */
  get rollbackGaps(): WriteGap[] {
    return findWriteGaps(this.#options.load.attempts, this.#rollbackTimes);
  }

  async #provoke({ number }: ScriptStep): Promise<void> {
    const { site, load, deadlines } = this.#options;
    for (const provocation of distinctByJson(this.#warnings.flatMap((warning) => warning.provocation ?? [])))
      if (provocation.step === number)
        this.#emit({ kind: 'provoked', number, text: await provokeWarnedHarm(provocation, site, load, deadlines) });
  }

  /**
   * Returns the first harm predicted by a warning that the cluster's current state makes certain before the step with
   * this number, or null.
   */
  async #certainHarm(step: ScriptStep, number: number): Promise<Objection | null> {
    for (const { proof, harm: what } of this.#warnings) {
      if (proof?.step !== number) continue;
      const { members, condition: unless } = proof;
      const reason = await this.#whyConditionFails({ ...step, members, groups: groupsOf(members) }, unless);
      if (reason !== null)
        return { harm: { unless, what, counted: 'acknowledged messages' }, reason: `${what} ${reason}` };
    }
    return null;
  }

  async #runStep(step: ScriptStep): Promise<PlanStepResult> {
    const { number, stage, action, hand } = step;
    const startedMs = performance.now();
    const fromMs = Date.now();
    const seen: string[] = [];
    let verified: string | undefined;
    let awaited: Condition | undefined;
    const end = (
      outcome: PlanStepResult['outcome'],
      reason: string | null,
      failure?: FailureDetails,
    ): PlanStepResult => {
      this.#times.push({ step, fromMs, untilMs: Date.now() });
      const result: PlanStepResult = {
        step,
        outcome,
        ms: performance.now() - startedMs,
        reason,
        seen,
        ...(verified !== undefined && { verified }),
        ...(failure && { failure }),
        ...(failure && awaited && { unmet: awaited }),
      };
      this.#results.push(result);
      return result;
    };
    this.#emit({
      kind: 'step started',
      number,
      title: `${stage}: ${actionText(action)}`,
      hand,
      action,
      members: step.members,
      isInserted: step.isInserted,
    });
    await this.#provoke(step);
    const refusal = await this.#refusal(step);
    if (refusal !== null) {
      this.#emit({ kind: 'stopped before harm', number, reason: refusal });
      return end('refused', refusal);
    }
    this.#done.push(step);
    try {
      if (step.effects.store === 'converts') verified = await this.#convert(step, seen);
      await this.#perform(step, action, step.after, seen);
      for (awaited of step.after) await this.#await(step, awaited, seen);
      const left = number === this.script.length ? await this.#certainHarm(step, number + 1) : null;
      if (left !== null) throw new ConditionFailure(left.reason);
    } catch (thrown) {
      if (thrown instanceof Inconclusive) throw thrown;
      const reason = errorText(thrown);
      const result = end('failed', reason, failureDetails(thrown));
      this.#emit({ kind: 'step failed', number, ms: result.ms, reason });
      return result;
    }
    const result = end('held', null);
    this.#emit({ kind: 'step held', number, ms: result.ms });
    return result;
  }

  async #rollBackStep(step: ScriptStep): Promise<void> {
    if (step.rollback === null) return;
    const { site, deadlines } = this.#options;
    const hasHeld = this.#results.findLast((result) => result.step === step)?.outcome === 'held';
    for (const entry of inTaskOrder(step.rollback.tasks, step.rollback))
      if (!('place' in entry)) await this.#rollBackEntry(step, { ...entry, before: hasHeld ? entry.before : [] });
      else if (await isTaskNeeded(site, entry.onlyIf, entry.master, { deadlineMs: deadlines.online }))
        await this.#rollBackEntry({ ...step, members: entry.members, groups: [entry.master.group!] }, entry);
  }

  async #rollBackEntry(step: ScriptStep, rollback: ScriptRollback | RollbackTask): Promise<void> {
    const { number, stage } = step;
    const startedMs = performance.now();
    const ms = () => performance.now() - startedMs;
    this.#emit({
      kind: 'rollback started',
      number,
      title: `${stage}: ${actionText(rollback.action)}`,
      hand: rollback.hand,
      action: rollback.action,
      members: step.members,
    });
    try {
      const deadline = { deadlineMs: this.#options.deadlines.online };
      for (const condition of rollback.before) await this.#waitFor(step, condition, deadline);
      await this.#perform(step, rollback.action, rollback.after, []);
      for (const condition of rollback.after) await this.#await(step, condition, []);
    } catch (thrown) {
      this.#emit({ kind: 'rollback failed', number, ms: ms(), reason: errorText(thrown) });
      throw thrown;
    }
    this.#emit({ kind: 'rollback held', number, ms: ms() });
  }

  #report({ number }: ScriptStep, seen: string[], text: string): void {
    seen.push(text);
    this.#emit({ kind: 'progress', number, text });
  }

  async #convert(step: ScriptStep, seen: string[]): Promise<string> {
    const { choice, verified } = await convertStores(step.members);
    for (const text of [...choice, `Verified: ${verified}.`]) this.#report(step, seen, text);
    return verified;
  }

  async #perform(step: ScriptStep, action: PlanAction, after: readonly Condition[], seen: string[]): Promise<void> {
    const { site, load, deadlines } = this.#options;
    const report = (text: string) => this.#report(step, seen, text);
    const effects = effectsOf(action);
    if (effects.hasProducers !== undefined) await (effects.hasProducers ? load.on() : load.off());
    if (effects.pauseSeconds !== undefined) await delay(effects.pauseSeconds * 1000);
    const files =
      effects.command === 'mqadmin' ? site.brokers.map((broker) => [broker, broker.prepared.config] as const) : [];
    const context = {
      of: action.of,
      site,
      load,
      deadlines,
      masters: this.masters,
      originally: this.originally,
      mayEnd: after.includes('does not serve'),
    };
    for (const member of step.members) {
      if (effects.process === 'starts' && !isRunning(member)) this.#initial.recordStart(member);
      this.#options.surviving?.apply(effects, member, this.masters);
      const text = await verbs[action.verb].run?.(member, context);
      if (text) report(text);
    }
    for (const [broker, before] of files) this.#initial.recordLiveChange(broker, before);
    if (effects.waits === 'checks condition')
      report(await this.#waitFor(step, effects.condition!, this.#preconditionDeadline));
    if (effects.waits === 'until condition') await this.#await(step, effects.condition!, seen);
  }

  async #await(step: ScriptStep, condition: Condition, seen: string[]): Promise<void> {
    const extraMs = condition === 'offsets copied' ? offsetsCopyPeriodMs(step.members) : 0;
    const isDoomed =
      step.warnings?.some((warning) => this.#warnings.includes(warning)) && this.#rollbackTimes.length === 0;
    const deadlineMs = Math.min(this.#options.deadlines.online, isDoomed ? warnedStepWaitMaxMs : Infinity) + extraMs;
    this.#report(step, seen, await this.#waitFor(step, condition, { deadlineMs }));
  }

  /**
   * The short deadline for a condition that should already hold. A longer deadline applies if no poll has returned by
   * then.
   */
  get #preconditionDeadline(): Deadline {
    return { deadlineMs: preconditionMs, unseenDeadlineMs: this.#options.deadlines.online };
  }

  /**
   * Waits for a condition and returns the observation. Throws `ConditionFailure` at the deadline, or the error of a
   * process that exited unexpectedly.
   */
  async #waitFor({ members, groups }: ScriptStep, condition: Condition, deadline: Deadline): Promise<string> {
    const { site, load } = this.#options;
    const context: ConditionContext = { site, load, members, groups, memory: new Map() };
    const poll = async () => {
      for (const {
        prepared: { process },
      } of site.members)
        if (process.unexpectedExit) throw process.unexpectedExit;
      return await checkCondition(condition, context);
    };
    return `${condition}: ${await waitUntilConditionHolds(condition, poll, deadline)}`;
  }

  /** The step's unmet precondition or the damage that it would cause. Null if the step is safe. */
  async #objection(step: ScriptStep): Promise<Objection | null> {
    const certain = await this.#certainHarm(step, step.number);
    if (certain !== null) return certain;
    for (const unless of step.before) {
      const reason = await this.#whyConditionFails(step, unless);
      const what = `Step ${step.number} was run although its preconditions were not met.`;
      if (reason !== null) return { harm: { unless, what, counted: 'nothing' }, reason };
    }
    const { harm } = step;
    // An inconclusive check also refuses the step, because it must be known to be harmless.
    const reason =
      harm === null ? null : await this.#whyConditionFails(step, harm.unless, [ConditionFailure, Inconclusive]);
    return harm === null || reason === null ? null : { harm, reason: `${harm.what} ${reason}` };
  }

  /** Why the step must not run. Null if it is safe, or if its damage is to be demonstrated. */
  async #refusal(step: ScriptStep): Promise<string | null> {
    const objection = await this.#objection(step);
    if (objection === null || !this.#options.showTheLoss) return objection?.reason ?? null;
    this.#harms.push(objection.harm);
    this.#emit({ kind: 'harm shown', number: step.number, reason: objection.reason });
    return null;
  }

  async #whyConditionFails(
    step: ScriptStep,
    condition: Condition,
    refusals: readonly (typeof ConditionFailure | typeof Inconclusive)[] = [ConditionFailure],
  ): Promise<string | null> {
    try {
      await this.#waitFor(step, condition, this.#preconditionDeadline);
      return null;
    } catch (thrown) {
      if (refusals.some((kind) => thrown instanceof kind)) return errorText(thrown);
      throw thrown;
    }
  }

  #result(outcome: PlanResult['outcome']): PlanResult {
    const { load } = this.#options;
    const steps = [...this.#results];
    return {
      outcome,
      refusedOnPurpose: countPlannedRefusals(load.attempts, this.#times, this.masters),
      steps,
      harms: [...this.#harms],
      gaps: findWriteGaps(load.attempts, this.#times),
      // The last step of a completed plan may have retired its group. After an incomplete run, a group may still be
      // down.
      downtimes: longestDowntimes(
        load.attempts,
        this.#startedMs,
        Date.now(),
        outcome === 'completed' ? [] : this.#groupsOfLast(),
      ),
    };
  }

  #groupsOfLast(): readonly string[] {
    return this.#results.at(-1)?.step.groups ?? [];
  }

  #emit(event: DistributiveOmit<PlanEvent, 'atMs' | 'load'>): void {
    this.#options.onEvent({ ...event, atMs: Date.now(), load: this.#options.load.figures });
  }
}

type DistributiveOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
