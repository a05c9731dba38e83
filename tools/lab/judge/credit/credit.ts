// Attributes failures to known issues. Known issues must explain every violation and every lost message, in all steps
// and in the final audit.
import { valid } from 'semver';
import type { FailureDetails, ViolatedInvariant } from '../../../base/failure.ts';
import { type KnownIssue, releaseMayHaveIssue } from '../../../model/known-issues/known-issue.ts';
import {
  failureParts,
  matchesFailurePart,
  type FailurePart,
  selectsScenario,
  type LossMechanism,
} from '../../../model/known-issues/signature.ts';
import { isSafetyViolation, isLoss } from '../checks.ts';
import { type ProcessEvidence, hasIssueSettings, isIssueLineLogged, hasLoggedAll } from './issue-evidence.ts';
import { wasDeliveredInLogPeriod, lostMessagesOf, messagesLostByMechanism, type LostMessage } from './lost-messages.ts';
import { type IssueSymptom, symptomsIn } from '../../../model/known-issues/symptom.ts';

/** An issue that only a search has shown has no `role` and `hits`. */
type Issue = Pick<KnownIssue, 'id' | 'affected' | 'fixed' | 'shows'> & Partial<Pick<KnownIssue, 'role' | 'hits'>>;

interface Candidate {
  readonly issue: Issue;
  readonly shown: IssueSymptom;
}

const stillInLog: LossMechanism = { traits: ['in-log'] };

export interface FailedStep {
  /** The step's text. Empty for the final audit. */
  readonly text: string;
  readonly details: FailureDetails;
}

interface FailedScenario {
  /** Where the failures were seen. Default: `scenario`. */
  readonly in?: IssueSymptom['in'];
  /** The final restart that preceded them. */
  readonly after?: string;
  readonly id?: string;
  readonly failed: readonly FailedStep[];
  readonly wasOverloaded?: boolean;
}

export interface IssueAttribution {
  readonly issues: readonly string[];
  readonly isComplete: boolean;
  readonly unexplainedMessages?: number;
}

/** For each failed step, the known issues that explain all or part of its failure. */
export function attributeFailuresToIssues(
  scenario: FailedScenario,
  issues: readonly Issue[],
  processes: readonly ProcessEvidence[],
): IssueAttribution[] {
  const symptoms = issues.flatMap((issue) =>
    symptomsIn(issue, scenario.in ?? 'scenario').map((shown) => ({ issue, shown })),
  );
  const namedFirst = symptoms.sort((a, b) => Number(!a.shown.scenarios) - Number(!b.shown.scenarios));
  const candidatesFor = (part: FailurePart, step: FailedStep) =>
    namedFirst.filter((signature) => matches(signature, part, step, scenario, processes));

  const steps = scenario.failed.map((step) => {
    const parts = failureParts(step.details);
    const losses = parts.filter(isLoss).map((part) => creditLoss(part, candidatesFor(part, step), processes));
    return { step, losses, others: parts.filter((part) => !isLoss(part)) };
  });
  const losing = new Set(steps.flatMap(({ losses }) => losses.flatMap((loss) => loss.issues)));
  const explains = ({ issue, shown }: Candidate) =>
    shown.loses === undefined || shown.logs !== undefined || losing.has(issue.id);

  return steps.map(({ step, losses, others }) => {
    const causes = others.map((part) => candidatesFor(part, step).find(explains)?.issue.id);
    const isExcused = (part: FailurePart) => scenario.wasOverloaded === true && isLiveness(part);
    const unexplainedMessages = losses.reduce((sum, loss) => sum + loss.unexplained, 0);
    const credit = {
      // Data loss comes first, because it matters most to the reader.
      issues: [...new Set([...losses.flatMap((loss) => loss.issues), ...causes.flatMap((id) => id ?? [])])],
      isComplete: unexplainedMessages === 0 && others.every((part, i) => causes[i] !== undefined || isExcused(part)),
    };
    return unexplainedMessages === 0 ? credit : Object.assign(credit, { unexplainedMessages });
  });
}

/** Attributes each violation by itself. */
export function attributeViolations(
  violations: readonly ViolatedInvariant[],
  where: Pick<FailedScenario, 'in' | 'after'>,
  issues: readonly Issue[],
  processes: readonly ProcessEvidence[],
): IssueAttribution[] {
  const failed = violations.map(
    (violation): FailedStep => ({ text: '', details: { kind: 'violation', message: '', violations: [violation] } }),
  );
  return attributeFailuresToIssues({ ...where, failed }, issues, processes);
}

function matches(
  { issue, shown }: Candidate,
  part: FailurePart,
  step: FailedStep,
  scenario: FailedScenario,
  processes: readonly ProcessEvidence[],
): boolean {
  const { role = 'broker', hits } = issue;
  const { beside } = shown;
  const wasAffected = () =>
    hits === undefined || shown.logs !== undefined
      ? processes.some((process) => hasLoggedAll(process, shown, part))
      : hasIssueSettings({ role, hits: { ...hits, settings: shown.settings ?? hits.settings } }, part, processes);
  return (
    shown.failure.some((signature) => matchesFailurePart(signature, part)) &&
    (shown.scenarios === undefined || isScenarioInSymptom(shown, scenario)) &&
    (shown.steps === undefined || shown.steps.some((words) => step.text.includes(words))) &&
    (beside === undefined || failureParts(step.details).some((other) => matchesFailurePart(beside, other))) &&
    (shown.after === undefined || shown.after.some((ending) => ending === scenario.after)) &&
    (part.server === undefined || role !== 'broker' || hasIssue(part.server.release, issue)) &&
    wasAffected() &&
    (shown.delivered === undefined || wasDeliveredInLogPeriod(shown.delivered, part, processes)) &&
    (shown.log === undefined || isIssueLineLogged(shown.log, part, processes))
  );
}

/**
 * Attributes each lost message to the first known issue whose loss mechanism fits it. Returns those issues, and the
 * number of messages that none explains.
 */
function creditLoss(
  part: FailurePart,
  candidates: readonly Candidate[],
  processes: readonly ProcessEvidence[],
): { readonly issues: readonly string[]; readonly unexplained: number } {
  const unexplainedLosses = new Set(lostMessagesOf(part));
  const unidentified = Math.max(0, (part.count ?? 1) - unexplainedLosses.size);
  const issues: string[] = [];
  for (const { issue, shown } of candidates) {
    const exposed = [...unexplainedLosses].filter((message) => wasExposedTo(issue, message));
    const { loses = shown.logs && stillInLog } = shown;
    const lostByIssue = loses === undefined ? [] : messagesLostByMechanism(loses, exposed, processes);
    for (const message of lostByIssue) unexplainedLosses.delete(message);
    if (lostByIssue.length > 0) issues.push(issue.id);
  }
  return { issues, unexplained: unexplainedLosses.size + unidentified };
}

/**
 * Whether the broker that stored a message may have had the issue. In an upgrade or a mixed group, that broker may have
 * run a release without it.
 */
function wasExposedTo(issue: Issue, { send }: LostMessage): boolean {
  const release = valid(send?.origin.release);
  return issue.role !== 'broker' || release === null || releaseMayHaveIssue(release, issue);
}

const hasIssue = (release: string, issue: Issue) => valid(release) !== null && releaseMayHaveIssue(release, issue);

function isLiveness({ check, dependsOnTiming }: FailurePart): boolean {
  return check !== undefined && !isSafetyViolation({ check, dependsOnTiming });
}

export function isScenarioInSymptom({ scenarios = [] }: IssueSymptom, { id }: Pick<FailedScenario, 'id'>): boolean {
  return scenarios.some((reference) => selectsScenario(reference, id));
}
