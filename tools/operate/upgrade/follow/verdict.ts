import { t } from '../../../base/text/language.ts';
import type { CommandResult } from '../../../base/text/result.ts';
import type { Verdict } from '../../../base/verdict.ts';
import type { RollbackTracker } from './back/tracker.ts';
import { refusedRollback } from './decide/rollback.ts';
import type { UpgradeTracker } from './tracker.ts';

/** The verdict of `follow`, with the words of its result. */
export interface FollowVerdict extends Verdict, CommandResult {}

export type UpgradeFinalState = Pick<UpgradeTracker, 'progress' | 'failedStep'>;

export type RollbackFinalState = Pick<
  RollbackTracker,
  'progress' | 'isOver' | 'isLeftToOperator' | 'refusal' | 'unseen' | 'hasProblems'
>;

export function refusalVerdict(refusal: string, warnings: readonly string[]): FollowVerdict {
  return {
    outcome: 'failed',
    details: [warnings.map((warning) => t`The runbook warns: ${warning}`).join('\n')],
    verdict: t`follow refuses this runbook. ${refusal}`,
    next: [t`Correct the cause, which the runbook begins with, and rehearse again.`],
  };
}

/** @param again the command that resumes the upgrade */
export function upgradeVerdict(
  { progress, failedStep }: UpgradeFinalState,
  total: number,
  again: string,
): FollowVerdict {
  const { done, unconfirmed = [] } = progress;
  if (done === total) {
    const verdict = t`All ${total} steps are done.`;
    return { outcome: 'passed', verdict, next: [t`Check your applications, and keep the record.`] };
  }
  const count = t`${done} of ${total} steps are done.`;
  if (failedStep !== null) {
    const verdict = `${t`A check has failed after step ${failedStep}.`} ${count}`;
    return { outcome: 'failed', verdict, next: [t`Correct the problem above, and run this command again:`, again] };
  }
  if (unconfirmed.length === 0)
    return {
      outcome: 'undecided',
      verdict: count,
      next: [t`Continue with this command, or add --back to roll back:`, again],
    };
  const numbers = unconfirmed.map(({ number }) => number);
  return {
    outcome: 'undecided',
    verdict: `${count} ${t`follow cannot see whether these steps were done: ${numbers.join(', ')}.`}`,
    next: [
      t`If you have done them, confirm that with this command. If not, run follow in a terminal.`,
      `${again} --done ${numbers.at(-1)}`,
    ],
  };
}

/** @param again the command that resumes the rollback */
export function rollbackVerdict(state: RollbackFinalState, again: string): FollowVerdict {
  const { isOver, isLeftToOperator, refusal, unseen, hasProblems } = state;
  if (refusal !== null) return refusedRollback(refusal);
  if (isOver && unseen.length > 0) {
    const verdict = t`The servers are rolled back, but follow could not see these entries: ${unseen.join('; ')}.`;
    return { outcome: 'undecided', verdict, next: [t`Check that you have done them.`] };
  }
  if (isOver) {
    const verdict = t`The rollback is complete.`;
    return { outcome: 'passed', verdict, next: [t`Check your applications, and keep the record.`] };
  }
  const verdict = t`The rollback is not complete.`;
  if (hasProblems)
    return { outcome: 'failed', verdict, next: [t`Correct the problem above, and run this command again:`, again] };
  return {
    outcome: 'undecided',
    verdict,
    next: isLeftToOperator
      ? [t`Do the last entries above, which follow cannot observe.`]
      : [t`Continue with this command:`, again],
  };
}
