import type { FailureDetails } from '../../base/failure.ts';
import { parseOldFailure, parseOldViolation } from './old-formats.ts';
import type { ScenarioResult, StepResult } from './types.ts';

export function failureDetailsOfResult(result: Pick<ScenarioResult, 'failure' | 'failureDetails'>): FailureDetails {
  return result.failureDetails ?? parseOldFailure(result.failure ?? '');
}

export function failureDetailsOfStep({ message, failureDetails }: StepResult): FailureDetails {
  return failureDetailsOfResult({ failure: message, failureDetails });
}

export function violationParts({ text, summary, singular, examples = [] }: ScenarioResult['broken'][number]): {
  readonly summary: string;
  readonly singular?: string;
  readonly examples: readonly string[];
} {
  return summary === undefined ? parseOldViolation(text) : { summary, singular, examples };
}
