import { t } from '../../../base/text/language.ts';
import type { PlanAction } from '../../../lab/upgrade/action.ts';
import { type OperatorCheck, subjectFinderFor, type SubjectFinder, checksForConditions } from './checks/checks.ts';
import {
  type Instruction,
  type InstructionPart,
  textPart,
  distinctByJson,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { InitialMasters, ScriptStep } from '../../../lab/upgrade/script/script.ts';
import { type RollbackDowntime, rollbackDowntimeOf } from './outages.ts';
import type { PlanResult, PlanStepResult } from '../../../lab/upgrade/run/plan-result.ts';
import { type Condition, conditionMeanings } from '../../../lab/upgrade/conditions/condition.ts';
import {
  type PlaceholderSubstitution,
  placeholderSubstitutionOf,
  fillInPlaceholdersPart,
  createGuessedCommandFilter,
} from '../platforms/withhold-guesses.ts';
import { checksBeforeFreeze, checksBeforeStop, routeRefreshWaits } from './checks/stop-checks.ts';
import { displayText } from './pages/display-text.ts';
import { secondsText } from '../../../base/text/units.ts';
import type { RollbackTask } from '../../../lab/upgrade/script/rollback-task.ts';
import { whenToSkipTaskText } from './task-triggers.ts';
import type { Effects } from '../../../lab/upgrade/effects.ts';
import { verbs, effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import type { CheckedFiles, BeforeOrAfterStep } from './checks/check-subject.ts';
import { testCommandLine } from './checks/output-test.ts';
import { folderHint, folderText, type MqadminLauncher, mqadminLaunchersOf } from './instruction-text.ts';

/** A check as the operator reads it. */
export interface PrintedCheck extends Pick<OperatorCheck, 'name' | 'expected' | 'remedy'> {
  /** The host on which to run the check; null for the operator's own terminal. */
  readonly host: string | null;
  /**
   * The command that prints PASS or FAIL or, if there is none, the queries whose output the operator reads. It is a
   * manual instruction if it depends on an open decision.
   */
  readonly commands: readonly InstructionPart[];
  readonly printsResult: boolean;
  readonly launchers?: readonly MqadminLauncher[];
}

export interface RunbookStep {
  readonly number: number;
  /** The title of the step's stage, with its group. */
  readonly stage: string;

  readonly effects: Effects;

  /** The groups whose writes pause briefly. */
  readonly pauses?: readonly string[];
  /** The names of the step's servers, separated by commas. */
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
  /** Why the rehearsal ended at this step; null if it did not. */
  readonly rehearsed: string | null;
}

export interface PrintedTask extends Pick<RollbackTask, 'title' | 'place' | 'hand'> {
  /** Notices that say when the task can be skipped, and whether it begins a downtime. */
  readonly notices: readonly string[];
  readonly before: readonly PrintedCheck[];
  readonly after: readonly PrintedCheck[];
}

/**
 * Converts the steps of a plan into the runbook's printable steps.
 * @param results the step results of the rehearsal; empty after a dry run
 */
export function runbookStepsOf(
  files: CheckedFiles,
  masters: InitialMasters,
  results: PlanResult['steps'],
): RunbookStep[] {
  const byNumber = new Map(results.map((result) => [result.step.number, result]));
  const changes = files.script.map(({ number, closes = [], opens = [] }) => ({ number, closes, opens }));
  const context: StepsContext = {
    subjectOf: subjectFinderFor(files),
    outlineOf: placeholderSubstitutionOf(files),
    masters,
    routeWaits: routeRefreshWaits(changes),
    rollbackRouteWaits: routeRefreshWaits(
      changes.toReversed().map(({ number, closes, opens }) => ({ number, closes: opens, opens: closes })),
    ),
  };
  return files.script.map((step) => stepOf(step, context, byNumber.get(step.number)));
}

export function stageTitle({ stage, members }: ScriptStep): string {
  const groups = new Set(members.map(({ group }) => group));
  const [group] = groups;
  return groups.size === 1 && group ? `${stage} (${displayText(group)})` : stage;
}

interface StepsContext {
  readonly subjectOf: SubjectFinder;
  readonly outlineOf: PlaceholderSubstitution;
  readonly masters: InitialMasters;
  readonly routeWaits: ReadonlyMap<number, OperatorCheck>;
  readonly rollbackRouteWaits: ReadonlyMap<number, OperatorCheck>;
}

/** The fields that a step, its rollback and a rollback task have in common. */
type Work = Pick<ScriptStep, 'action' | 'hand' | 'before' | 'after'>;
type PrintedWork = Pick<RunbookStep, 'before' | 'hand' | 'after'>;

function stepOf(step: ScriptStep, context: StepsContext, result: PlanStepResult | undefined): RunbookStep {
  const { number, action, members, rollback, noReturn, harm } = step;
  const names = members.map(({ labels, name }) => labels.name ?? name).join(', ');
  const titleOf = ({ verb }: PlanAction) =>
    `${verbs[verb].title?.() ?? verb.replace(/^./, (letter) => letter.toUpperCase())} ${names}`;
  const subject = context.subjectOf(step, 'before');
  const added = [...checksBeforeFreeze(subject), ...checksBeforeStop(subject, context.masters)];
  const forward = printedWork(
    step,
    step,
    ['before', 'after'],
    context,
    [context.routeWaits.get(number) ?? [], added].flat(),
  );
  const back =
    rollback &&
    printedWork(rollback, step, ['after', 'before'], context, [context.rollbackRouteWaits.get(number) ?? []].flat());
  return {
    ...forward,
    number,
    stage: stageTitle(step),
    effects: step.effects,
    pauses: step.pauses,
    names,
    title: titleOf(action),
    rollbackTitle: rollback === null ? '' : titleOf(rollback.action),
    rollbackBefore: back?.before ?? [],
    rollbackDowntime: rollbackDowntimeOf(step),
    rollback: back?.hand ?? [],
    rollbackAfter: back?.after ?? [],
    rollbackTasks: rollback?.tasks.map((task) => printedTask(task, step, context)),
    noReturn,
    harm: harm === null ? null : t`${harm.what} This is safe only if ${conditionMeanings()[harm.unless]}.`,
    rehearsed: result === undefined ? null : failureText(result),
  };
}

function failureText({ outcome, ms, reason }: PlanStepResult): string | null {
  if (outcome === 'held') return null;
  const end = outcome === 'failed' ? t`failed after` : t`not done, stopped after`;
  return `${end} ${secondsText(ms)}${reason === null ? '' : `: ${reason}`}`;
}

function printedTask(task: RollbackTask, step: ScriptStep, context: StepsContext): PrintedTask {
  const { title, place, onlyIf, master, members } = task;
  const notices = [
    ...(onlyIf === null ? [] : [whenToSkipTaskText(onlyIf, master.labels.name ?? master.name)]),
    ...(effectsOf(task.action).writes === 'suspends'
      ? [t`Downtime begins: writes to ${master.group} stop with this entry.`]
      : []),
  ];
  // A task that runs before a step's rollback sees the cluster in its state after that step, and vice versa.
  const moment = place === 'before' ? 'after' : 'before';
  return { title, place, notices, ...printedWork(task, { ...step, members }, [moment, moment], context, []) };
}

/**
 * Returns the instructions of a step, rollback or task, with the checks before and after them.
 * @param more further checks to make before the instructions
 */
function printedWork(
  { action, hand, before, after }: Work,
  step: ScriptStep,
  [begin, end]: readonly [BeforeOrAfterStep, BeforeOrAfterStep],
  { subjectOf, outlineOf }: StepsContext,
  more: readonly OperatorCheck[],
): PrintedWork {
  const checks = (moment: BeforeOrAfterStep, conditions: readonly Condition[]) =>
    checksForConditions(subjectOf({ ...step, action }, moment), conditions);
  const printed = (check: OperatorCheck) => printedCheck(check, outlineOf);
  const { condition } = effectsOf(action);
  const awaited = condition === undefined ? [] : checks(begin, [condition]).map(printed);
  const others = checks(
    end,
    after.filter((later) => later !== condition),
  ).map(printed);
  return { before: [...checks(begin, before), ...more].map(printed), hand, after: [...awaited, ...others] };
}

function printedCheck(
  { name, expected, remedy, commands, test }: OperatorCheck,
  outlineOf: PlaceholderSubstitution,
): PrintedCheck {
  const outlines = (test?.sources ?? commands).map(outlineOf);
  const sources = outlines.map(({ outline }) => outline);
  const host = sources.find((source) => source.host !== null)?.host ?? null;
  const isOpen = outlines.some((source) => source.isOpen);
  const launchers = sources.flatMap(mqadminLaunchersOf);
  const about = { name, expected, remedy, host, launchers, printsResult: test !== null && !isOpen };
  if (test === null || (isOpen && commands.length > 0))
    return { ...about, commands: createGuessedCommandFilter(outlineOf)(commands) };
  const line = testCommandLine(name, { ...test, sources });
  if (isOpen)
    return { ...about, commands: [fillInPlaceholdersPart(line, sources.map(folderText).find(Boolean) ?? null)] };
  const hints = distinctByJson(sources.flatMap((source) => folderHint(source) ?? [])).map(textPart);
  return { ...about, commands: [...hints, { kind: 'shell', line }] };
}
