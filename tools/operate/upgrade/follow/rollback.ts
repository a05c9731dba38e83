import { t } from '../../../base/text/language.ts';
import { type Condition, conditionMeanings } from '../../../lab/upgrade/conditions/condition.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { leavesNoTrace } from './evidence.ts';
import { changesServerState, starts, type StoredStep } from './expected-state.ts';
import { instructionBlock, instructionsFor } from './instruction.ts';
import { Outline, type Track } from './outline.ts';
import { Position } from './position.ts';
import type { UpgradeProgress } from './progress.ts';
import { isManualStep } from './step-conditions.ts';

type Progress = Pick<UpgradeProgress, 'done' | 'executed' | 'position'>;

export interface RollbackEntry {
  readonly step: StoredStep;
  readonly servers: readonly string[];
  /** False for steps that may have been run while `follow` was not looking. */
  readonly isCertain: boolean;
}

export interface Rollback {
  /** The steps to undo, in order. */
  readonly entries: readonly RollbackEntry[];
  /** Whether the rollback includes steps that leave no trace, so that a second attempt needs `--done`. */
  readonly needsDone: boolean;
}

/** Returns the way back from the recorded position: the section that is under way, and then the others, latest first. */
export function rollbackOf(runbook: StepsFile, progress: Progress): Rollback {
  const outline = new Outline(runbook);
  const position = new Position(outline, progress);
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
  const isSeen = (step: StoredStep, track: Track) =>
    track.restarts.some(
      (one) => [one.stop, ...one.work, one.start].includes(step) && (one.stop === null || !leavesNoTrace(track, one)),
    );
  const needsDone = entries.some(
    ({ step, servers }) =>
      (isManualStep(step) || starts(step)) &&
      step.condition === null &&
      !servers.every((name) => isSeen(step, outline.track(name))),
  );
  return { entries, needsDone };
}

export function rollbackInstructions(runbook: StepsFile, progress: Progress): string[] {
  const { entries, needsDone } = rollbackOf(runbook, progress);
  const ends = entries.filter(({ step }) => step.noReturn !== null).toReversed();
  const end = ends.find(({ isCertain }) => isCertain) ?? ends[0];
  if (end?.isCertain) return [t`Rollback is not possible after step ${end.step.number}: ${end.step.noReturn}`];
  const blocks = entries.flatMap(entryText);
  if (blocks.length === 0) return [t`No step has changed anything: there is nothing to roll back.`];
  const { beforeRollback = [] } = runbook;
  const again = needsDone
    ? t`It cannot see the rollback of every step, so add --done with the last step that you have not undone, or 0.`
    : t`It finds its position from the cluster.`;
  return [
    ...(end === undefined
      ? []
      : [t`If you have run step ${end.step.number}, rollback is not possible: ${end.step.noReturn}`]),
    ...warnings(runbook, entries.map(({ step }) => step).toReversed()),
    ...(beforeRollback.length === 0 ? [] : [t`Before the rollback:${instructionBlock(beforeRollback)}`]),
    ...blocks,
    t`For another attempt, run follow again. ${again}`,
  ];
}

function entryText({ step, servers, isCertain }: RollbackEntry): string[] {
  const { number, back } = step;
  if (back === null || back.hand.length === 0) return [];
  const line = (words: string, conditions: readonly Condition[] = []) =>
    conditions.length === 0 ? '' : `\n  ${words} ${conditions.map((one) => conditionMeanings()[one]).join('; ')}.`;
  const heading = t`Undo step ${number}${isCertain ? '' : t`, if you have run it`}:`;
  const hand = instructionBlock(instructionsFor(servers, step, back.hand));
  return [
    `${heading}${line(t`Unless the step itself has failed, first check that`, back.before)}${hand}${line(t`Continue when`, back.after)}`,
  ];
}

function warnings({ rollbackWarnings, steps: all }: StepsFile, steps: readonly StoredStep[]): string[] {
  if (rollbackWarnings !== undefined)
    return rollbackWarnings
      .filter((warning) => steps.some(({ number }) => warning.steps.includes(number)))
      .map(({ hand }) => t`WARNING:${instructionBlock(hand)}`);
  // Older versions wrote the warnings as sentences, or only into the pages of the runbook.
  if (all.every(({ backWarnings }) => backWarnings === undefined))
    return steps.some(changesServerState)
      ? [t`WARNING: A rollback can lose messages. First read "To go back" in runbook.html.`]
      : [];
  return Array.from(
    new Set(steps.flatMap(({ backWarnings = [] }) => backWarnings)),
    (warning) => t`WARNING: ${warning}`,
  );
}
