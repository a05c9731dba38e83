import type { FailureDetails } from '../../base/failure.ts';
import { oldFailure, oldViolation } from './old-formats.ts';
import type { ScenarioResult, StepResult } from './types.ts';

export function detailsOf(result: Pick<ScenarioResult, 'failure' | 'failureDetails'>): FailureDetails {
  return result.failureDetails ?? oldFailure(result.failure ?? '');
}

export function detailsOfStep({ message, failureDetails }: StepResult): FailureDetails {
  return detailsOf({ failure: message, failureDetails });
}

export function violationParts({ text, summary, singular, examples = [] }: ScenarioResult['broken'][number]): {
  readonly summary: string;
  readonly singular?: string;
  readonly examples: readonly string[];
} {
  return summary === undefined ? oldViolation(text) : { summary, singular, examples };
}
