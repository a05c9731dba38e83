import type { ScenarioResult, ThrownError } from './types.ts';
import { failureDetailsOfResult } from './failure-details.ts';

/** Whether the error is a mistake in the scenario or in the user's program, which says nothing about the target. */
export function isScenarioError({ type }: ThrownError): boolean {
  return type === 'ScenarioError' || type === 'ProgramError';
}

export function describeScenarioError({ type, message = '' }: ThrownError): string {
  return type === 'ProgramError' ? message : `The feature is wrong: ${message}`;
}

/** Whether a scenario failed with a `ScenarioError`, which makes the run exit with code 3. */
export function isInvalidScenario(result: Pick<ScenarioResult, 'verdict' | 'failure' | 'failureDetails'>): boolean {
  return result.verdict === 'inconclusive' && failureDetailsOfResult(result).kind === 'invalid-scenario';
}
