// Attributes failures to known issues. Known issues must explain every violation and every lost message, in all steps
// and in the final audit.
import { valid } from 'semver';
import { failureParts, type FailurePart, matchesPart } from '../../model/known-issues/signature.ts';
import { type KnownIssue, type IssueSymptom, releaseMayHaveIssue } from '../../model/known-issues/known-issue.ts';
import { isLogged, type ProcessEvidence, settingsApply } from '../../lab/judge/credit/issue-evidence.ts';
import { isLoss, isSafetyViolation } from '../../lab/judge/checks.ts';
import { formerTextsOf, currentStepsOf } from '../../lab/settings/former-steps.ts';
import { failedSteps } from './decide.ts';
import { detailsOfStep } from './failure-details.ts';
import { type LostMessage, lostMessagesOf, lostThrough, wasDeliveredIn } from '../../lab/judge/credit/lost-messages.ts';
import { refersTo } from './scenarios/scenario-ids.ts';
import type { ScenarioResult, StepCredit, StepResult } from './types.ts';
import { wasOverloaded } from './verdict-of-error.ts';

interface Candidate {
  readonly issue: KnownIssue;
  readonly shown: IssueSymptom;
}

/** For each failed step, the known issues that explain all or part of its failure. Wholly unexplained steps have no entry. */
export function creditsOf(
  scenario: Pick<ScenarioResult, 'id' | 'steps' | 'observations'>,
  issues: readonly KnownIssue[],
  processes: readonly ProcessEvidence[],
): Map<StepResult, StepCredit> {
  const symptoms = issues.flatMap((issue) => (issue.shows ?? []).map((shown) => ({ issue, shown })));
  const namedFirst = symptoms.sort((a, b) => Number(!a.shown.scenarios) - Number(!b.shown.scenarios));
  const candidatesFor = (part: FailurePart, step: StepResult) =>
    namedFirst.filter((one) => matches(one, part, step, scenario, processes));

  const steps = failedSteps(scenario.steps).map((step) => {
    const parts = failureParts(detailsOfStep(step));
    const losses = parts.filter(isLoss).map((part) => creditLoss(part, candidatesFor(part, step), processes));
    return { step, losses, others: parts.filter((part) => !isLoss(part)) };
  });
  const losing = new Set(steps.flatMap(({ losses }) => losses.flatMap((loss) => loss.issues)));
  const explains = ({ issue, shown }: Candidate) => shown.loses === undefined || losing.has(issue.id);

  const credits = steps.map(({ step, losses, others }): [StepResult, StepCredit] => {
    const causes = others.map((part) => candidatesFor(part, step).find(explains)?.issue.id);
    const isExcused = (part: FailurePart) => wasOverloaded(scenario) && isLiveness(part);
    const unexplainedMessages = losses.reduce((sum, loss) => sum + loss.unexplained, 0);
    const credit = {
      // Data loss comes first, because it matters most to the reader.
      issues: [...new Set([...losses.flatMap((loss) => loss.issues), ...causes.flatMap((id) => id ?? [])])],
      isComplete: unexplainedMessages === 0 && others.every((part, i) => causes[i] !== undefined || isExcused(part)),
      ...(unexplainedMessages === 0 ? {} : { unexplainedMessages }),
    };
    return [step, credit];
  });
  return new Map(credits.filter(([, credit]) => credit.issues.length > 0));
}

function matches(
  { issue, shown }: Candidate,
  part: FailurePart,
  step: StepResult,
  scenario: Pick<ScenarioResult, 'id'>,
  processes: readonly ProcessEvidence[],
): boolean {
  const hits = { ...issue.hits, settings: shown.settings ?? issue.hits.settings };
  return (
    shown.failure.some((signature) => matchesPart(signature, part)) &&
    (shown.scenarios === undefined || namesScenario(shown, scenario)) &&
    (shown.steps === undefined || shown.steps.some((words) => namesStep(words, step.text))) &&
    settingsApply({ ...issue, hits }, part, processes) &&
    (shown.delivered === undefined || wasDeliveredIn(shown.delivered, part, processes)) &&
    (shown.log === undefined || isLogged(shown.log, part, processes))
  );
}

/** Credits each lost message to the first issue whose mechanism it fits. */
function creditLoss(
  part: FailurePart,
  candidates: readonly Candidate[],
  processes: readonly ProcessEvidence[],
): { readonly issues: readonly string[]; readonly unexplained: number } {
  const left = new Set(lostMessagesOf(part));
  const unidentified = Math.max(0, (part.count ?? 1) - left.size);
  const issues: string[] = [];
  for (const { issue, shown } of candidates) {
    const exposed = [...left].filter((message) => wasExposedTo(issue, message));
    const own = shown.loses === undefined ? [] : lostThrough(shown.loses, exposed, processes);
    for (const message of own) left.delete(message);
    if (own.length > 0) issues.push(issue.id);
  }
  return { issues, unexplained: left.size + unidentified };
}

/** In an upgrade or a mixed group, the broker that stored a message may have run a release without the issue. */
function wasExposedTo(issue: KnownIssue, { send }: LostMessage): boolean {
  const release = valid(send?.origin.release);
  return issue.role !== 'broker' || release === null || releaseMayHaveIssue(release, issue);
}

function isLiveness({ check, dependsOnTiming }: FailurePart): boolean {
  return check !== undefined && !isSafetyViolation({ check, dependsOnTiming });
}

export function namesScenario({ scenarios = [] }: IssueSymptom, { id }: Pick<ScenarioResult, 'id'>): boolean {
  return scenarios.some((reference) => refersTo(reference, id));
}

/** Whether `words` occur in a step's text, in one of its former texts, or in the current steps that replace it. */
export function namesStep(words: string, text: string): boolean {
  return [text, ...formerTextsOf(text), ...currentStepsOf(text)].some((one) => one.includes(words));
}
