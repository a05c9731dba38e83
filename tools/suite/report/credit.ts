// Credits a failure to known issues. Each part of it must be explained: every violation, in every step and in the final audit.
import { failureParts, type FailurePart, matchesPart } from '../../model/known-issues/signature.ts';
import type { KnownIssue, IssueSymptom } from '../../model/known-issues/known-issue.ts';
import { isLogged, type ProcessEvidence, settingsApply } from '../../lab/audit/issue-evidence.ts';
import { isLoss } from '../../lab/check/checks.ts';
import { formerTextsOf, currentStepsOf } from '../../lab/settings/former-steps.ts';
import { detailsOfStep } from './failure-details.ts';
import { refersTo } from './scenarios/scenario-ids.ts';
import type { ScenarioResult, StepResult } from './types.ts';

/** The issues that explain a failed step, one per part of the failure. Null if any part is unexplained. */
export function issuesExplaining<Issue extends KnownIssue>(
  step: StepResult,
  scenario: Pick<ScenarioResult, 'id'>,
  issues: readonly Issue[],
  processes: readonly ProcessEvidence[],
): Issue[] | null {
  const explains = (issue: Issue, shown: IssueSymptom, part: FailurePart) =>
    shown.failure.some((signature) => matchesPart(signature, part)) &&
    (shown.scenarios === undefined || namesScenario(shown, scenario)) &&
    (shown.steps === undefined || shown.steps.some((words) => namesStep(words, step.text))) &&
    settingsApply(
      { ...issue, hits: { ...issue.hits, settings: shown.settings ?? issue.hits.settings } },
      part,
      processes,
    ) &&
    hasEvidence(issue, shown, part);

  const hasEvidence = ({ proof }: Issue, { log, logged }: IssueSymptom, part: FailurePart) => {
    if (part.check !== 'no-acknowledged-loss') return log === undefined || isLogged({ log, logged }, part, processes);
    // Only the scenario that sets up an issue's trigger step by step needs no log line.
    if (log === undefined) return proof !== undefined && refersTo(proof.scenario, scenario.id);
    return part.origins !== undefined && isLogged({ log, logged }, part, processes);
  };

  const issueOf = (part: FailurePart) => {
    const find = (isNamed: boolean) =>
      issues.find((issue) =>
        issue.shows?.some((shown) => (shown.scenarios !== undefined) === isNamed && explains(issue, shown, part)),
      );
    return find(true) ?? find(false);
  };

  const parts = failureParts(detailsOfStep(step));
  // List data loss first, because it matters most to the reader.
  const isLost = ({ check, id }: FailurePart) => Number(check !== undefined && isLoss({ check, id }));
  const found = parts.sort((a, b) => isLost(b) - isLost(a)).map(issueOf);
  return found.every((issue) => issue !== undefined) ? found : null;
}

export function namesScenario({ scenarios = [] }: IssueSymptom, { id }: Pick<ScenarioResult, 'id'>): boolean {
  return scenarios.some((reference) => refersTo(reference, id));
}

/** Whether the words are in the text of a step, in a text that it had in an earlier version, or in the steps that replace it. */
export function namesStep(words: string, text: string): boolean {
  return [text, ...formerTextsOf(text), ...currentStepsOf(text)].some((one) => one.includes(words));
}
