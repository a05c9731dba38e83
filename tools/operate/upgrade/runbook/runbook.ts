import { t, translated } from '../../../base/text/language.ts';
import type { PlanAction } from '../../../lab/upgrade/action.ts';
import type { Assessment } from '../rehearsal/assessment.ts';
import { type Conclusion, conclusionOf, type RehearsalOutcome } from '../rehearsal/conclusion.ts';
import { type MeasuredOutage, surprisesIn } from '../rehearsal/measured-outages.ts';
import type { RollbackResult } from '../rehearsal/rollback.ts';
import { type OperatorCheck, stepCheckBuilderFor } from './checks/checks.ts';
import type { Instruction, InstructionPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { Masters, ScriptStep } from '../../../lab/upgrade/script.ts';
import { type Outage, outagesOf, type RollbackDowntime, rollbackDowntimeOf } from './outages.ts';
import type { PlanResult } from '../../../lab/upgrade/plan-result.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { Upgrade } from '../plan/fit.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { type Condition, conditionMeanings } from '../../../lab/upgrade/conditions/condition.ts';
import { withholdGuessesOf } from '../platforms/withhold-guesses.ts';
import { isReleaseAssumed } from '../site/running-release.ts';
import { overviewOf } from './pages/overview.ts';
import type { ValueKinds } from './pages/shared-procedure.ts';
import { checksBeforeStop } from './checks/stop-checks.ts';
import { displayText } from './pages/display-text.ts';
import { secondsText } from '../../../base/text/units.ts';
import type { RollbackTask } from '../../../lab/upgrade/rollback-task.ts';
import { skipText } from './task-triggers.ts';
import type { Effects } from '../../../lab/upgrade/effects.ts';
import { verbs, effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import { groupsOf } from '../../../lab/upgrade/site.ts';
import { type ProcedureAnswer, procedureAnswerOf } from '../rehearsal/answers.ts';

/**
 * The document that an operator follows by hand: a plan's steps with the user's hosts and files.
 */
export interface Runbook extends Omit<Assessment, 'settlement'> {
  readonly title: string;
  readonly about: string;
  readonly conclusion: Conclusion;
  readonly procedure: ProcedureAnswer;
  /** What the trial failovers have shown; empty after a dry run. */
  readonly trials: readonly string[];
  /** The release names shown to the operator. */
  readonly from: string;
  readonly to: string;
  /** What was rehearsed on which server, and what was not; empty after a dry run. */
  readonly scope: readonly string[];
  /** The lines of the rehearsal's verdict, overall result first; empty after a dry run. */
  readonly result: readonly string[];
  /** Those of them that the verdict shows. Default: all. */
  readonly summary?: readonly string[];
  readonly outages: readonly Outage[];
  readonly hasOneGroup: boolean;
  readonly valueKinds: ValueKinds;
  /** The table of what changes, with its headings. */
  readonly overview: readonly (readonly string[])[];
  readonly steps: readonly RunbookStep[];
}

/** A check whose commands may be work by hand, because they depend on an open decision. */
export type PrintedCheck = Omit<OperatorCheck, 'commands'> & { readonly commands: readonly InstructionPart[] };

export interface RunbookStep {
  readonly number: number;
  /** The title of the step's stage, with and without its group. */
  readonly stage: string;
  readonly stageTitle?: string;

  readonly effects: Effects;
  /** The first step of this pass through the stage. Absent in a per-host runbook, whose passes are not folded. */
  readonly pass?: number;
  /** The groups whose writes pause briefly. */
  readonly pauses?: readonly string[];
  /** The names of its servers. */
  readonly names: string;
  readonly title: string;
  readonly before: readonly PrintedCheck[];
  readonly hand: readonly Instruction[];
  readonly after: readonly PrintedCheck[];
  readonly rollbackTitle: string;
  readonly rollbackBefore: readonly PrintedCheck[];
  readonly rollbackDowntime: RollbackDowntime;
  readonly rollback: readonly Instruction[];
  readonly rollbackAfter: readonly PrintedCheck[];
  readonly rollbackTasks?: readonly PrintedTask[];
  /** Only in a per-host runbook: what other hosts must have done before the step, and before its rollback. */
  readonly waitsFor?: readonly string[];
  readonly rollbackWaitsFor?: readonly string[];
  readonly noReturn: string | null;
  readonly harm: string | null;
  /** Why the rehearsal ended at this step, or null. */
  readonly rehearsed: string | null;
}

export interface PrintedTask extends Pick<RollbackTask, 'title' | 'place' | 'hand'> {
  /** When the task is not needed, and the downtime that it begins. */
  readonly notices: readonly string[];
  readonly before: readonly PrintedCheck[];
  readonly after: readonly PrintedCheck[];
}

type PrintedChecks = (step: ScriptStep, conditions: readonly Condition[]) => PrintedCheck[];

export interface RunbookInput {
  readonly plan: UpgradePlan;
  readonly files: PlannedFiles & Pick<Upgrade, 'from' | 'to'>;
  readonly masters: Masters;
  readonly assessment: Assessment;
  /** Null after a dry run. */
  readonly rehearsed: {
    readonly steps: PlanResult['steps'];
    readonly outcome: RehearsalOutcome;
    readonly isComplete?: boolean;
    readonly trials?: readonly string[];
    readonly lines: readonly string[];
    readonly summary?: readonly string[];
    readonly scope?: readonly string[];
    readonly outages?: readonly MeasuredOutage[];
    readonly wayBack?: RollbackResult | null;
    readonly unfinished?: readonly string[];
  } | null;
}

export function runbookOf({ plan, files, masters, assessment, rehearsed }: RunbookInput): Runbook {
  const [title, about] = [translated(plan.title), translated(plan.about)];
  const [build, withhold] = [stepCheckBuilderFor(files), withholdGuessesOf(files)];
  const printed = (check: OperatorCheck): PrintedCheck => ({ ...check, commands: withhold(check.commands) });
  const checks: PrintedChecks = (step, conditions) => build(step, conditions).map(printed);
  const beforeStop = (step: ScriptStep) => checksBeforeStop(step, files.script, masters, build).map(printed);
  const results = new Map(rehearsed?.steps.map((result) => [result.step.number, result]));
  const outages = outagesOf(files, masters);
  return {
    ...assessment,
    title,
    about,
    conclusion: conclusionOf(
      { ...assessment, unfinished: rehearsed?.unfinished, surprises: surprisesIn(rehearsed?.outages ?? []) },
      rehearsed?.outcome ?? 'not run',
    ),
    procedure: procedureAnswerOf(rehearsed?.outcome ?? 'not run', assessment.mistakes, rehearsed?.isComplete ?? false),
    trials: rehearsed?.trials ?? [],
    from: `${releaseOf(files.from)}${isReleaseAssumed(files.from) ? t` (assumed)` : ''}`,
    to: releaseOf(files.to),
    scope: rehearsed?.scope ?? [],
    result: rehearsed?.lines ?? [],
    summary: rehearsed?.summary,
    outages,
    overview: overviewOf({
      script: files.script,
      masters,
      outages,
      rehearsed,
      from: releaseOf(files.from),
      to: releaseOf(files.to),
    }),
    valueKinds: new Map([
      ...files.members.map(({ name }) => [name, 'server'] as const),
      ...files.members.map(({ labels }) => [labels.host ?? '', 'host'] as const),
      ...groupsOf(files.members).map((group) => [group, 'group'] as const),
    ]),
    hasOneGroup: new Set(files.members.flatMap(({ group }) => group ?? [])).size === 1,
    steps: files.script.map((step) => stepOf(step, checks, beforeStop(step), results.get(step.number))),
  };
}

/** Returns the release that the operator installs. For Switchlab's own server, that is the release it stands in for. */
function releaseOf({ name, isReference, rocketmq }: Target): string {
  return isReference ? rocketmq! : name.replace(/^apache:/, '');
}

export function stageTitle({ stage, members }: ScriptStep): string {
  const groups = new Set(members.map(({ group }) => group));
  const [group] = groups;
  return groups.size === 1 && group ? `${stage} (${displayText(group)})` : stage;
}

const outcomes = () => ({ failed: t`failed after`, refused: t`not done, stopped after` }) as const;

function stepOf(
  step: ScriptStep,
  checks: PrintedChecks,
  beforeStop: readonly PrintedCheck[],
  result: PlanResult['steps'][number] | undefined,
): RunbookStep {
  const { number, action, members, hand, rollback, noReturn, harm } = step;
  const names = members.map(({ labels, name }) => labels.name ?? name).join(', ');
  const titleOf = ({ verb }: PlanAction) =>
    `${verbs[verb].title?.() ?? verb.replace(/^./, (letter) => letter.toUpperCase())} ${names}`;
  // Omit the commands, because the instruction of a wait step already contains them.
  const awaited = (waiting: PlanAction, subject = step) => {
    const { waits, condition } = effectsOf(waiting);
    return waits === 'until condition'
      ? checks(subject, [condition!]).map((check) => Object.assign(check, { commands: [] }))
      : [];
  };
  const printedTask = (task: RollbackTask): PrintedTask => {
    const { title, place, onlyIf, master } = task;
    const subject = { ...step, members: task.members };
    const notices = [
      ...(onlyIf === null ? [] : [skipText(onlyIf, master.labels.name ?? master.name)]),
      ...(effectsOf(task.action).writes === 'suspends'
        ? [t`Downtime begins: writes to ${master.group} stop with this entry.`]
        : []),
    ];
    const after = [...awaited(task.action, subject), ...checks(subject, task.after)];
    return { title, place, notices, hand: task.hand, before: checks(subject, task.before), after };
  };
  return {
    number,
    stage: stageTitle(step),
    stageTitle: step.stage,

    effects: step.effects,
    pass: step.pass,
    pauses: step.pauses,
    names,
    title: titleOf(action),
    before: [...checks(step, step.before), ...beforeStop],
    hand,
    after: [...awaited(action), ...checks(step, step.after)],
    rollbackTitle: rollback === null ? '' : titleOf(rollback.action),
    // The rollback begins in the state after the step.
    rollbackBefore: checks({ ...step, number: number + 1 }, rollback?.before ?? []),
    rollbackDowntime: rollbackDowntimeOf(step),
    rollback: rollback?.hand ?? [],
    rollbackAfter:
      rollback === null
        ? []
        : [...awaited(rollback.action), ...checks({ ...step, action: rollback.action }, rollback.after)],
    rollbackTasks: rollback?.tasks.map(printedTask),
    noReturn,
    harm: harm === null ? null : t`${harm.what} This is safe only if ${conditionMeanings()[harm.unless]}.`,
    rehearsed:
      result === undefined || result.outcome === 'held'
        ? null
        : `${outcomes()[result.outcome]} ${secondsText(result.ms)}${result.reason === null ? '' : `: ${result.reason}`}`,
  };
}
