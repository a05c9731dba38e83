import { attributeFailuresToIssues } from '../../lab/judge/credit/credit.ts';
import type { ProcessEvidence } from '../../lab/judge/credit/issue-evidence.ts';
import type { KnownIssue } from '../../model/known-issues/known-issue.ts';
import { failedSteps } from './decide.ts';
import { failureDetailsOfStep } from './failure-details.ts';
import type { StepResult, KnownIssueExplanation, ScenarioResult } from './types.ts';
import { wasOverloaded } from './verdict-of-error.ts';

/** The known issues that explain all or part of each failed step. Wholly unexplained steps have no entry. */
export function explainingIssuesByStep(
  scenario: Pick<ScenarioResult, 'id' | 'steps' | 'observations'>,
  issues: readonly KnownIssue[],
  processes: readonly ProcessEvidence[],
): Map<StepResult, KnownIssueExplanation> {
  const steps = failedSteps(scenario.steps);
  const failed = steps.map((step) => ({ text: step.text, details: failureDetailsOfStep(step) }));
  const credits = attributeFailuresToIssues(
    { id: scenario.id, failed, wasOverloaded: wasOverloaded(scenario) },
    issues,
    processes,
  );
  return new Map(credits.flatMap((credit, i) => (credit.issues.length > 0 ? [[steps[i]!, credit]] : [])));
}
