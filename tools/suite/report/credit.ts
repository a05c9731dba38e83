import { creditFailures } from '../../lab/judge/credit/credit.ts';
import type { ProcessEvidence } from '../../lab/judge/credit/issue-evidence.ts';
import { allTextsOf } from '../../lab/settings/former-steps.ts';
import type { KnownIssue } from '../../model/known-issues/known-issue.ts';
import { failedSteps } from './decide.ts';
import { detailsOfStep } from './failure-details.ts';
import type { StepResult, StepCredit, ScenarioResult } from './types.ts';
import { wasOverloaded } from './verdict-of-error.ts';

/** The known issues that explain all or part of each failed step. Wholly unexplained steps have no entry. */
export function creditsOf(
  scenario: Pick<ScenarioResult, 'id' | 'steps' | 'observations'>,
  issues: readonly KnownIssue[],
  processes: readonly ProcessEvidence[],
): Map<StepResult, StepCredit> {
  const steps = failedSteps(scenario.steps);
  const failed = steps.map((step) => ({ texts: allTextsOf(step.text), details: detailsOfStep(step) }));
  const credits = creditFailures(
    { id: scenario.id, failed, wasOverloaded: wasOverloaded(scenario) },
    issues,
    processes,
  );
  return new Map(credits.flatMap((credit, i) => (credit.issues.length > 0 ? [[steps[i]!, credit]] : [])));
}
