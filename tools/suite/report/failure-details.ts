import type { FailureDetails } from '../../base/failure.ts';
import type { ScenarioResult, StepResult } from './types.ts';

export function failureDetailsOfResult(result: Pick<ScenarioResult, 'failure' | 'failureDetails'>): FailureDetails {
  return result.failureDetails ?? { kind: 'error', message: result.failure ?? '' };
}

export function failureDetailsOfStep({ message, failureDetails }: StepResult): FailureDetails {
  return failureDetailsOfResult({ failure: message, failureDetails });
}
