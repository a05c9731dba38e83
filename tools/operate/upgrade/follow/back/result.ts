import { t } from '../../../../base/text/language.ts';
import type { CommandResult } from '../../../../base/text/result.ts';
import { refusedRollback } from '../decide/rollback.ts';
import type { RollbackTracker } from './tracker.ts';

export type RollbackFinalState = Pick<RollbackTracker, 'progress' | 'isOver' | 'isLeftToOperator' | 'refusal'>;

/**
 * Returns the verdict and the next step that are printed when `follow --back` exits.
 * @param again the command that resumes the rollback
 */
export function rollbackResult(
  { isOver, isLeftToOperator, refusal }: RollbackFinalState,
  again: string,
): Pick<CommandResult, 'verdict' | 'next'> {
  if (refusal !== null) return refusedRollback(refusal);
  if (isOver)
    return { verdict: t`The rollback is complete.`, next: [t`Check your applications, and keep the record.`] };
  return {
    verdict: t`The rollback is not complete.`,
    next: isLeftToOperator
      ? [t`Do the last entries above, which follow cannot observe.`]
      : [t`Continue with this command:`, again],
  };
}
