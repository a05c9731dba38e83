import { t } from '../../../../base/text/language.ts';
import type { Verdict } from '../../../../base/verdict.ts';
import type { CommandResult } from '../../../../base/text/result.ts';
import { type Condition, conditionMeanings } from '../../../../lab/upgrade/conditions/condition.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { isRestartUndetectable } from '../observe/evidence.ts';
import { beforeStartNotice } from '../text/exit-notices.ts';
import { isSuccessfulStartStep, type StoredStep, isLaunchStep } from '../observe/expected-state.ts';
import { instructionBlock } from '../instruction.ts';
import { RunbookOutline, type ServerWithRestarts } from '../outline.ts';
import { UpgradePosition } from '../observe/position.ts';
import type { RollbackProgress, UpgradeProgress } from '../progress.ts';
import { isManualStep } from './step-conditions.ts';
import { whenToSkipTaskText } from '../../runbook/task-triggers.ts';
import { type RollbackMove, moveInstructions, buildRollbackMoves, moveTitle } from '../back/moves.ts';

type Progress = Pick<UpgradeProgress, 'done' | 'executed' | 'position' | 'rollback'>;
type Entries = RollbackProgress['entries'];

export interface RollbackEntry {
  readonly step: StoredStep;
  readonly servers: readonly string[];
  /** False if it is unknown whether the step was run, because that may have happened while `follow` was not running. */
  readonly isCertain: boolean;
}

export interface Rollback {
  /** The steps to undo, in order. */
  readonly entries: readonly RollbackEntry[];
  /**
   * Whether the rollback includes steps whose effect `follow` cannot observe, so that a second upgrade attempt needs
   * the option `--done`.
   */
  readonly needsDone: boolean;
}

/**
 * Returns the rollback from the recorded position: first the steps of the section that is under way, and then the
 * others, latest first.
 */
export function planRollback(runbook: StepsFile, progress: Progress): Rollback {
  const outline = new RunbookOutline(runbook);
  const position = new UpgradePosition(outline, progress);
  const current = [position.current ?? [], ...outline.sections].find((section) => !position.isFinished(section)) ?? [];
  const open = [...current, ...runbook.steps.slice(current.at(-1)?.number)].filter(
    (step) => !position.isComplete(step),
  );
  const next = open.slice(0, open.findIndex((step) => !isManualStep(step)) + 1 || undefined);
  const order = [
    ...runbook.steps.filter((step) => !current.includes(step) && !next.includes(step)),
    ...new Set([...current, ...next]),
  ];
  const entries = order.toReversed().flatMap((step): RollbackEntry[] => {
    const ran = step.servers.filter((name) => position.hasRun(step, name));
    if (next.includes(step)) return [{ step, servers: step.servers, isCertain: position.pending(step).length === 0 }];
    if (ran.length > 0) return [{ step, servers: ran, isCertain: true }];
    const isPassed =
      current.includes(step) && current.some((later) => later.number > step.number && position.hasRun(later));
    const mayHaveRun = position.isUncertain(step) || (isPassed && isManualStep(step));
    return mayHaveRun ? [{ step, servers: step.servers, isCertain: false }] : [];
  });
  const isSeen = (step: StoredStep, track: ServerWithRestarts) =>
    track.restarts.some(
      (restart) =>
        [restart.stop, ...restart.work, restart.start].includes(step) &&
        (restart.stop === null || !isRestartUndetectable(track, restart)),
    );
  const needsDone = entries.some(
    ({ step, servers }) =>
      (isManualStep(step) || isSuccessfulStartStep(step)) &&
      step.condition === null &&
      !servers.every((name) => isSeen(step, outline.track(name))),
  );
  return { entries, needsDone };
}

/**
 * Returns the output of `follow --back` without `--live`. Its `details` hold the warnings and the rollback
 * instructions.
 */
export function rollbackInstructions(
  runbook: StepsFile,
  progress: Progress,
): Verdict & CommandResult & { readonly details: readonly string[] } {
  const { entries: recorded, needsDone } = planRollback(runbook, progress);
  const entries =
    progress.rollback?.entries ??
    recorded.map(({ step: { number }, servers, isCertain }) => ({ number, servers: [...servers], isCertain }));
  const refusal = whyNoRollback(runbook, entries);
  const notTested = [t`the state of the cluster (--live)`];
  if (refusal !== null) return { details: [], notTested, ...refusedRollback(refusal) };
  const blocks = buildRollbackMoves(runbook, entries).slice(progress.rollback?.done).map(moveText);
  const unrecorded =
    progress.done === 0 && progress.rollback === undefined
      ? [
          t`WARNING: No completed step is recorded. If you have run steps without follow, this rollback is incomplete: add --live, or use the rollback in the runbook.`,
        ]
      : [];
  if (blocks.length === 0)
    return {
      outcome: unrecorded.length > 0 ? 'undecided' : 'passed',
      details: unrecorded,
      verdict: t`No step has changed anything: there is nothing to roll back.`,
      notTested,
      next: [t`Add --live to check that on the cluster.`],
    };
  const again = needsDone
    ? t`It cannot see the rollback of every step, so add --done with the last step that you have not undone, or 0.`
    : t`It finds its position from the cluster.`;
  return {
    outcome: unrecorded.length > 0 ? 'undecided' : 'passed',
    details: [...unrecorded, ...rollbackIntroduction(runbook, entries), ...blocks],
    verdict: t`The rollback from the recorded position is above. follow has run none of it.`,
    evidence: [t`For another attempt, run follow again. ${again}`],
    notTested,
    next: [t`Read it from the top, and do the entries in order. With --live, follow checks each one.`],
  };
}

export function refusedRollback(refusal: string): Verdict & CommandResult {
  return { outcome: 'failed', verdict: refusal, next: [t`Run follow without --back to finish the upgrade.`] };
}

export function whyNoRollback(runbook: StepsFile, entries: Entries): string | null {
  const end = stepsIn(
    runbook,
    entries.filter(({ isCertain }) => isCertain),
  ).find(({ noReturn }) => noReturn !== null);
  return end === undefined ? null : t`Rollback is not possible after step ${end.number}: ${end.noReturn}`;
}

/** Returns the warnings and the preparatory instructions that are printed before the first rollback entry. */
export function rollbackIntroduction(runbook: StepsFile, entries: Entries): string[] {
  const steps = stepsIn(runbook, entries);
  const end = steps.find(({ noReturn }) => noReturn !== null);
  const { beforeRollback, rollbackWarnings } = runbook;
  const warnings = rollbackWarnings.filter((warning) => steps.some(({ number }) => warning.steps.includes(number)));
  return [
    ...(end === undefined ? [] : [t`If you have run step ${end.number}, rollback is not possible: ${end.noReturn}`]),
    ...warnings.map(({ hand }) => t`WARNING:${instructionBlock(hand)}`),
    ...(beforeRollback.length === 0 ? [] : [t`Before the rollback:${instructionBlock(beforeRollback)}`]),
  ];
}

const stepsIn = ({ steps }: StepsFile, entries: Entries) =>
  entries.flatMap(({ number, servers }) => (servers.length === 0 ? [] : steps[number - 1]!)).toReversed();

function moveText(move: RollbackMove): string {
  const { task, before, after, servers } = move;
  const line = (words: string, conditions: readonly Condition[]) =>
    conditions.length === 0
      ? ''
      : `\n  ${words} ${conditions.map((condition) => conditionMeanings()[condition]).join('; ')}.`;
  const skip = task?.onlyIf == null ? '' : `\n  ${whenToSkipTaskText(task.onlyIf, task.master)}`;
  const first = task === null ? t`Unless the step itself has failed, first check that` : t`First check that`;
  const exit = isLaunchStep(move) ? `\n  ${beforeStartNotice(servers)}` : '';
  const hand = instructionBlock(moveInstructions(move, servers));
  return `${moveTitle(move)}:${skip}${line(first, before)}${exit}${hand}${line(t`Continue when`, after)}`;
}
