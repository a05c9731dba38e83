// Combines the failures of a scenario's steps and hooks into one verdict: `fail` outranks `inconclusive`, which
// outranks `unsupported`.
import { isLoss, isSafetyFailure, isWrongValue, violationsInFailure } from '../../lab/judge/checks.ts';
import { failureDetailsOfResult, failureDetailsOfStep } from './failure-details.ts';
import type { ScenarioResult, StepResult, Verdict } from './types.ts';
import { serverExitCause } from './verdict-of-error.ts';
import { verdictRank } from './verdicts.ts';
import type { FailureDetails } from '../../base/failure.ts';

type Failed = Pick<ScenarioResult, 'failure' | 'failureDetails'>;

/**
 * The steps and hooks that did not pass, most serious first: lost messages, other safety violations, server exits, then
 * the rest in order.
 */
export function failedSteps(steps: readonly StepResult[]): StepResult[] {
  const rank = (step: StepResult) => {
    const details = failureDetailsOfStep(step);
    if (isSafetyFailure(details)) return violationsInFailure(details).some(isLoss) ? 0 : 1;
    const byVerdict = 2 * verdictRank(step.verdict ?? 'fail');
    return byVerdict + (details.kind === 'process-exit' ? 2 : 3);
  };
  return steps.filter(({ status }) => status !== 'PASSED' && status !== 'SKIPPED').sort((a, b) => rank(a) - rank(b));
}

export function worstVerdict(failed: readonly StepResult[]): Verdict {
  return failed.map(({ verdict = 'fail' }) => verdict).sort((a, b) => verdictRank(a) - verdictRank(b))[0]!;
}

export function failureFieldsOf({ status, message, failureDetails }: StepResult): Failed {
  const failure = failureDetails?.kind === 'invalid-scenario' ? failureDetails.message : (message ?? status);
  return { failure, ...(failureDetails && { failureDetails }) };
}

/**
 * Whether known issues explain a failed step. An inconclusive step is never explained, because its failure is not
 * certain.
 */
export function isExplained({ verdict = 'fail', credit }: StepResult): boolean {
  return verdict === 'fail' && credit?.isComplete === true;
}

/** The verdict of a scenario's own steps, without the final audit. */
export function verdictOfSteps({ verdict, steps }: Pick<ScenarioResult, 'verdict' | 'steps'>): Verdict {
  const scenarioSteps = steps.filter(({ kind }) => kind !== 'Hook');
  const failed = failedSteps(scenarioSteps);
  if (failed.length > 0) return failed.every(isExplained) ? 'deviates' : verdict;
  // The steps count as passed only if all of them ran and the failure came from the audit. Otherwise the scenario's
  // verdict applies.
  const isOfAudit =
    (verdict === 'deviates' || failedSteps(steps).length > 0) &&
    scenarioSteps.length > 0 &&
    scenarioSteps.every(({ status }) => status === 'PASSED');
  return isOfAudit ? 'pass' : verdict;
}

/**
 * Whether a run ended with a safety violation, a loss, a wrong value or an unexpected server exit. Such a failure
 * counts even if a rerun passes.
 */
export function isProvenFailure(run: Failed & Pick<ScenarioResult, 'verdict'>): boolean {
  if (run.verdict !== 'fail') return false;
  const details = failureDetailsOfResult(run);
  const hasLoss = violationsInFailure(details).some(
    (violation) => isLoss(violation) && violation.dependsOnTiming !== true,
  );
  return hasLoss || isSafetyFailure(details) || isWrongValue(details) || serverExitCause(details) === 'by itself';
}

/**
 * Whether a step is a precondition. A precondition changes nothing that a scenario does, so results with and without it
 * can be compared.
 */
export function isPrecondition({ text }: { readonly text: string }): boolean {
  return text.startsWith('provided that ');
}

/** Returns the steps that count when a failure is located by step number: all but hooks and preconditions. */
export function numberedSteps(steps: readonly StepResult[]): StepResult[] {
  return steps.filter((step) => step.kind !== 'Hook' && !isPrecondition(step));
}

/** Creates a step that represents the final audit, for reporting a finding that no Cucumber hook threw. */
export function auditStep(endedMs: number): StepResult {
  return {
    kind: 'Hook',
    keyword: 'Hook',
    text: '',
    status: 'PASSED',
    endedMs,
    durationMs: 0,
    message: null,
  };
}

export function markStepFailed(step: StepResult, failureDetails: FailureDetails, verdict: Verdict): StepResult {
  return { ...step, status: 'FAILED', message: failureDetails.message, failureDetails, verdict };
}
