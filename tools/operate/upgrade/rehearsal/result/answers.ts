// Formats the answers to an operator's two questions: "Does this procedure work?", which the steps and the rollback
// answer, and "What can the resulting cluster lose?", which the known issues and the trial failovers answer.
import { t } from '../../../../base/text/language.ts';
import { type DataLossExposure, exposureSentences } from '../../guarantees/exposure.ts';
import type { RehearsalOutcome } from './conclusion.ts';

export type ProcedureAnswer = 'works' | 'fails' | 'harmful order' | 'unknown';

export function procedureAnswerOf(
  outcome: RehearsalOutcome,
  mistakes: readonly string[],
  isComplete: boolean,
): ProcedureAnswer {
  if (outcome === 'failed' || outcome === 'deviates') return 'fails';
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

/** Returns the lines that answer the question of what the upgraded cluster can lose. */
export function exposureLines(exposure: DataLossExposure): string[] {
  return [t`What can the resulting cluster lose?`, ...exposureSentences(exposure).map((text) => `- ${text}`)];
}
