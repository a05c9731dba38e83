import { t } from '../../../../base/text/language.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import type { Instruction } from '../../../../lab/upgrade/instructions/instruction.ts';
import { inTaskOrder } from '../../../../lab/upgrade/script/rollback-task.ts';
import { runsOf } from '../../../../base/runs.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { isEdit, type StoredStep, storedEffects } from '../observe/expected-state.ts';
import { mergedInstructions } from '../instruction.ts';
import type { RollbackProgress } from '../progress.ts';

type StoredTask = NonNullable<NonNullable<StoredStep['back']>['tasks']>[number];

/** What the operator does at one go in a rollback: a task, or the undoing of a step or of consecutive edits. */
export interface Move extends Pick<StoredStep, 'verb' | 'condition' | 'before' | 'after'> {
  /** The steps that it undoes, the latest first, or the step that has the task. */
  readonly steps: readonly [StoredStep, ...StoredStep[]];
  readonly task: StoredTask | null;
  readonly servers: readonly string[];
  /** False if its steps may not have been run. */
  readonly isCertain: boolean;
}

/** Older runbooks do not name the verb of a rollback. These are the ones that a snapshot shows. */
function oppositeOf(step: StoredStep): string {
  const { process, writes, appends } = storedEffects(step);
  if (process !== undefined) return process === 'starts' ? 'stop' : 'start';
  if (writes !== undefined) return writes === 'allows' ? 'forbid writes' : 'allow writes';
  if (appends !== undefined) return appends === 'freezes' ? 'unfreeze' : 'freeze';
  return step.verb;
}

export function movesOf({ steps }: StepsFile, entries: RollbackProgress['entries']): Move[] {
  const moves = entries.flatMap(({ number, servers, isCertain }): Move[] => {
    const step = steps[number - 1]!;
    if (step.back === null) return [];
    const { verb = oppositeOf(step), before = [], after, tasks = [], hand } = step.back;
    const condition: Condition | null = step.back.condition ?? (step.condition === 'aligned' ? 'caught up' : null);
    const undoing = { steps: [step], task: null, verb, condition, before, after, servers, isCertain } as const;
    return inTaskOrder(tasks, null).flatMap((task): Move[] => {
      if (task !== null) return [{ ...task, steps: [step], task, isCertain: true }];
      return servers.length === 0 || hand.length === 0 ? [] : [undoing];
    });
  });
  return runsOf(moves, (run, move) => isSameEdit(run.at(-1)!, move)).map((run) => run.reduce(joined));
}

const isPlainEdit = ({ task, steps, after }: Move) => task === null && isEdit(steps[0]) && after.length === 0;

function isSameEdit(a: Move, b: Move): boolean {
  const isNext = a.steps[0].number === b.steps[0].number + 1 && a.servers.join() === b.servers.join();
  return isNext && isPlainEdit(a) && isPlainEdit(b);
}

function joined(a: Move, b: Move): Move {
  const before = [...new Set([...a.before, ...b.before])];
  return { ...a, steps: [...a.steps, ...b.steps], before, isCertain: a.isCertain && b.isCertain };
}

export function moveTitle({ task, steps, isCertain }: Move): string {
  if (task !== null) return task.title;
  if (steps.length === 1) return t`Undo step ${steps[0].number}${isCertain ? '' : t`, if you have run it`}`;
  return t`Undo steps ${steps.at(-1)!.number} to ${steps[0].number}${isCertain ? '' : t`, as far as you have run them`}`;
}

export function moveInstructions({ task, steps }: Move, servers: readonly string[]): readonly Instruction[] {
  return task?.hand ?? mergedInstructions(servers, steps, ({ back }) => back!.hand);
}
