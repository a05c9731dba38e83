import type { FailureDetails } from '../../base/failure.ts';
import type { ScenarioResult, StepResult } from './types.ts';

/** Cucumber's own failures, such as the timeout of a step, have no details but a message with a stack trace. */
export function failureDetailsOfResult(result: Pick<ScenarioResult, 'failure' | 'failureDetails'>): FailureDetails {
  const { failure, failureDetails } = result;
  return failureDetails ?? { kind: 'error', message: failure?.replace(/^\w*Error: |\n\s+at [^]*$/g, '') ?? '' };
}

export function failureDetailsOfStep({ message, failureDetails }: StepResult): FailureDetails {
  return failureDetailsOfResult({ failure: message, failureDetails });
}
