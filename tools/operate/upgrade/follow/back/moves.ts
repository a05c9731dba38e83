import { t } from '../../../../base/text/language.ts';
import type { Instruction } from '../../../../lab/upgrade/instructions/instruction.ts';
import { inTaskOrder } from '../../../../lab/upgrade/script/rollback-task.ts';
import { groupConsecutive } from '../../../../base/runs.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { isFileEditStep, type StoredStep } from '../observe/expected-state.ts';
import { mergedInstructions } from '../instruction.ts';
import type { RollbackProgress } from '../progress.ts';

type StoredTask = NonNullable<NonNullable<StoredStep['back']>['tasks']>[number];

/**
 * A unit of the operator's work in a rollback: a rollback task, the undoing of one step, or the undoing of several
 * consecutive edits.
 */
export interface RollbackMove extends Pick<StoredStep, 'verb' | 'condition' | 'before' | 'after'> {
  /** The upgrade steps that this move undoes, latest first. For a task, the step to which the task belongs. */
  readonly steps: readonly [StoredStep, ...StoredStep[]];
  readonly task: StoredTask | null;
  readonly servers: readonly string[];
  /** False if the upgrade steps to be undone may never have been run. */
  readonly isCertain: boolean;
}

export function buildRollbackMoves({ steps }: StepsFile, entries: RollbackProgress['entries']): RollbackMove[] {
  const moves = entries.flatMap(({ number, servers, isCertain }): RollbackMove[] => {
    const step = steps[number - 1]!;
    if (step.back === null) return [];
    const { verb, condition, before, after, tasks, hand } = step.back;
    const undoing = { steps: [step], task: null, verb, condition, before, after, servers, isCertain } as const;
    return inTaskOrder(tasks, null).flatMap((task): RollbackMove[] => {
      if (task !== null) return [{ ...task, steps: [step], task, isCertain: true }];
      return servers.length === 0 || hand.length === 0 ? [] : [undoing];
    });
  });
  return groupConsecutive(moves, (run, move) => isSameEdit(run.at(-1)!, move)).map((run) => run.reduce(joined));
}

const isPlainEdit = ({ task, steps, after }: RollbackMove) =>
  task === null && isFileEditStep(steps[0]) && after.length === 0;

function isSameEdit(a: RollbackMove, b: RollbackMove): boolean {
  const isNext = a.steps[0].number === b.steps[0].number + 1 && a.servers.join() === b.servers.join();
  return isNext && isPlainEdit(a) && isPlainEdit(b);
}

function joined(a: RollbackMove, b: RollbackMove): RollbackMove {
  const before = [...new Set([...a.before, ...b.before])];
  return { ...a, steps: [...a.steps, ...b.steps], before, isCertain: a.isCertain && b.isCertain };
}

export function moveTitle({ task, steps, isCertain }: RollbackMove): string {
  if (task !== null) return task.title;
  if (steps.length === 1) return t`Undo step ${steps[0].number}${isCertain ? '' : t`, if you have run it`}`;
  return t`Undo steps ${steps.at(-1)!.number} to ${steps[0].number}${isCertain ? '' : t`, as far as you have run them`}`;
}

export function moveInstructions({ task, steps }: RollbackMove, servers: readonly string[]): readonly Instruction[] {
  return task?.hand ?? mergedInstructions(servers, steps, ({ back }) => back!.hand);
}
