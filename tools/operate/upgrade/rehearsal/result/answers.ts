// The two questions of an operator. The steps and the rollback answer the first; the known issues and the trials the
// second.
import { t } from '../../../../base/text/language.ts';
import { type Exposure, exposureSentences } from '../../guarantees/exposure.ts';
import type { RehearsalOutcome } from './conclusion.ts';

export type ProcedureAnswer = 'works' | 'fails' | 'harmful order' | 'unknown';

export function procedureAnswerOf(
  outcome: RehearsalOutcome,
  mistakes: readonly string[],
  isComplete: boolean,
): ProcedureAnswer {
  if (outcome === 'failed') return 'fails';
  if (mistakes.length > 0) return 'harmful order';
  return isComplete ? 'works' : 'unknown';
}

export function procedureLine(answer: ProcedureAnswer, isDryRun: boolean): string {
  const unknown = isDryRun
    ? t`Not rehearsed yet. The order of its steps breaks no rule.`
    : t`Unknown: a part of it was not rehearsed, or not checked.`;
  const answers: Record<ProcedureAnswer, string> = {
    works: t`Yes.`,
    fails: t`No.`,
    'harmful order': t`No: the order of its steps can do harm.`,
    unknown,
  };
  return t`Does this procedure work? ${answers[answer]}`;
}

/** @param trials what the trial failovers have shown */
export function exposureLines(exposure: Exposure, trials: readonly string[] = []): string[] {
  return [
    t`What can the resulting cluster lose?`,
    ...[...exposureSentences(exposure), ...trials].map((text) => `- ${text}`),
  ];
}
