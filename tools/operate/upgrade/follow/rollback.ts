import { conditionMeanings } from '../../../lab/upgrade/conditions/condition.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { changesServerState, type StoredStep } from './expected-state.ts';
import { instructionBlock } from './instruction.ts';
import type { UpgradeProgress } from './progress.ts';
import { batchAfter } from './tracker.ts';

/**
 * Returns the rollback instructions from the current point of an upgrade, latest step first. They include the pending
 * steps, which may have been run without completing, or while `follow` was not running.
 */
export function rollbackInstructions(
  runbook: StepsFile,
  { done, executed = 0 }: Pick<UpgradeProgress, 'done' | 'executed'>,
): string[] {
  const pending = done < runbook.steps.length ? batchAfter(runbook, done).steps : [];
  const steps = [...runbook.steps.slice(0, done), ...pending];
  const isCertain = ({ number }: StoredStep) => number <= Math.max(done, executed);
  const end = steps.find(({ noReturn }) => noReturn !== null);
  if (end !== undefined && isCertain(end))
    return [`Rollback is not possible after step ${end.number}: ${end.noReturn}`];
  const blocks = steps.toReversed().flatMap((step) => {
    const { number, back } = step;
    if (back === null || back.hand.length === 0) return [];
    const conditions = back.after.map((condition) => conditionMeanings[condition]).join('; ');
    const heading = `Undo step ${number}${isCertain(step) ? '' : ', if you have run it'}:`;
    return [`${heading}${instructionBlock(back.hand)}${conditions && `\n  Continue when ${conditions}.`}`];
  });
  if (blocks.length === 0) return ['No step has changed anything: there is nothing to roll back.'];
  const limit =
    end === undefined ? [] : [`If you have run step ${end.number}, rollback is not possible: ${end.noReturn}`];
  return [...limit, ...warnings(runbook, steps), ...blocks];
}

const warningsOf = (step: StoredStep & { readonly backWarnings?: readonly string[] }) => step.backWarnings;

function warnings(runbook: StepsFile, steps: readonly StoredStep[]): string[] {
  // Older versions wrote the warnings only into the pages of the runbook.
  if (runbook.steps.every((step) => warningsOf(step) === undefined))
    return steps.some(changesServerState)
      ? ['WARNING: A rollback can lose messages. First read "To go back" in runbook.html.']
      : [];
  return Array.from(new Set(steps.flatMap((step) => warningsOf(step) ?? [])), (warning) => `WARNING: ${warning}`);
}
