// Combines the failures of a scenario's steps and hooks into one verdict: `fail` outranks `inconclusive`, which
// outranks `unsupported`.
import { isLoss, isSafetyFailure, violationsIn } from '../../lab/check/checks.ts';
import { detailsOf, detailsOfStep } from './failure-details.ts';
import type { ScenarioResult, StepResult, Verdict } from './types.ts';

type Failed = Pick<ScenarioResult, 'failure' | 'failureDetails'>;

const worstFirst: readonly Verdict[] = ['fail', 'inconclusive', 'unsupported'];

/** The steps and hooks that did not pass, the decisive one first: lost messages, other safety violations, an exit, then in order. */
export function failedSteps(steps: readonly StepResult[]): StepResult[] {
  const rank = (step: StepResult) => {
    const details = detailsOfStep(step);
    if (isSafetyFailure(details)) return violationsIn(details).some(isLoss) ? 0 : 1;
    const byVerdict = 2 * worstFirst.indexOf(step.verdict ?? 'fail');
    return byVerdict + (details.kind === 'process-exit' ? 2 : 3);
  };
  return steps.filter(({ status }) => status !== 'PASSED' && status !== 'SKIPPED').sort((a, b) => rank(a) - rank(b));
}

export function worstVerdict(failed: readonly StepResult[]): Verdict {
  return worstFirst.find((verdict) => failed.some((step) => (step.verdict ?? 'fail') === verdict))!;
}

export function failureFieldsOf({ status, message, failureDetails }: StepResult): Failed {
  const failure = failureDetails?.kind === 'invalid-scenario' ? failureDetails.message : (message ?? status);
  return { failure, ...(failureDetails && { failureDetails }) };
}

/** Whether a run of a scenario ended with a safety violation. One such run is proof, whatever others show. */
export function violatedSafety(run: Failed & Pick<ScenarioResult, 'verdict'>): boolean {
  return run.verdict === 'fail' && isSafetyFailure(detailsOf(run));
}

/** Whether any step found acknowledged messages missing, also where that was not certain. */
export function missedMessages({ steps }: Pick<ScenarioResult, 'steps'>): boolean {
  return failedSteps(steps).some((step) => violationsIn(detailsOfStep(step)).some(isLoss));
}
