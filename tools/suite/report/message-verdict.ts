// Applies the judge's verdict on a scenario's history to the scenario's result, so that the result does not depend on
// which errors the steps threw.
import type { ViolatedInvariant, SingleFailure } from '../../base/failure.ts';
import { isLoss, violationsInFailure, isSafetyViolation, isSafetyViolationOrLoss } from '../../lab/judge/checks.ts';
import { type Violation, exampleRows } from '../../lab/judge/history/ledger.ts';
import { violationFailure } from '../../lab/run/violations.ts';
import { isAccountBalanced, type MessageAccount } from '../../lab/judge/account.ts';
import { failedSteps, failureFieldsOf, worstVerdict, markStepFailed, auditStep } from './decide.ts';
import { failureDetailsOfStep } from './failure-details.ts';
import { messageCountsText } from './text/message-account.ts';
import type { ScenarioResult, StepResult } from './types.ts';
import { type HistoryVerdict, judgeHistory, type History, type HistoryReading } from '../../lab/judge/judge.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { matchesViolation } from '../../model/known-issues/signature.ts';
import { auditChecks } from '../../lab/assertions/checks/audit-checks.ts';
import { auditNotes } from '../../lab/run/notes.ts';
import { symptomsIn } from '../../model/known-issues/symptom.ts';

/**
 * The tolerance for matching a finding to a step by time. Cucumber times steps with a monotonic clock, which can drift
 * from the time of day.
 */
const clockSkewMs = 100;

/**
 * Adds the judge's message counts to a result. A violation that no step reported fails the step during which its check
 * ran. The result is inconclusive if the counts do not add up, or if it would pass with unchecked messages or without
 * evidence for a required check.
 */
export function withMessageVerdict(result: ScenarioResult, history: History): ScenarioResult {
  if (history.acknowledged.size + history.readings.length === 0 && result.messages === undefined) return result;
  const verdict = judgeHistory(history, auditChecks);
  const { account: messages, fates, checked: checks } = verdict;
  const findings = newFindings(result, verdict.findings);
  const steps = withFindings(result.steps, findings);
  const wouldPass = result.verdict === 'pass' && steps === result.steps;
  const gap = mismatchIn(messages, result.messages) ?? (wouldPass ? gapIn(verdict) : null);
  const judged = { ...result, checks, ...((fates.size > 0 || result.messages !== undefined) && { messages }) };
  if (gap === null && steps === result.steps) return { ...judged, steps: withAwaitedLosses(steps, fates) };
  const gapVerdict = wouldPass && messages.lost > 0 ? 'fail' : 'inconclusive';
  const all =
    gap === null
      ? steps
      : [
          ...steps,
          markStepFailed(
            auditStep(Math.max(0, ...steps.map(({ endedMs }) => endedMs))),
            { kind: 'error', id: 'message-account', message: gap },
            gapVerdict,
          ),
        ];
  const failed = failedSteps(all);
  return {
    ...judged,
    steps: withAwaitedLosses(all, fates),
    broken: findings
      .filter(({ type, violation }) => isSafetyViolationOrLoss(violation) || ofGroup.has(type))
      .map(({ violation }) => reportedViolation(violation)),
    verdict: worstVerdict(failed),
    ...failureFieldsOf(failed[0]!),
  };
}

/**
 * The types of reading that describe a broker group rather than its messages. Each such reading covers the whole run so
 * far, and so repeats earlier violations.
 */
const ofGroup: ReadonlySet<HistoryReading['type']> = new Set(['timeline', 'probe', 'check', 'replicas']);

/**
 * Removes the findings about the broker group that are already reported: by a failed step, by a known issue that the
 * audit noted, or by another reading.
 */
function newFindings(
  { steps, observations }: ScenarioResult,
  findings: HistoryVerdict['findings'],
): HistoryVerdict['findings'] {
  const failed = failedSteps(steps);
  const reported = new Set(
    failed.flatMap((step) => violationsInFailure(failureDetailsOfStep(step))).map(({ check }) => check),
  );
  const noted = observations.filter(({ what }) => what === auditNotes.knownIssue).map(({ value }) => value);
  const isNoted = (violation: Violation) =>
    noted.length > 0 &&
    knownIssues().some(
      (issue) =>
        noted.includes(issue.id) &&
        symptomsIn(issue, 'audit').some(({ failure }) =>
          failure.some((signature) => matchesViolation(signature, violation)),
        ),
    );
  return findings.filter(({ type, violation }, i) => {
    if (!ofGroup.has(type)) return true;
    const isRepeated =
      reported.has(violation.check) || findings.findIndex((finding) => finding.violation.text === violation.text) < i;
    return !isRepeated && (failed.length === 0 || isSafetyViolationOrLoss(violation)) && !isNoted(violation);
  });
}

/** Marks the steps that timed out only because they waited for lost messages. */
function withAwaitedLosses(steps: readonly StepResult[], fates: HistoryVerdict['fates']): StepResult[] {
  const isLost = (key: string) => fates.get(key)?.class === 'lost';
  return steps.map((step) => {
    const { undelivered = [] } = step.failureDetails ?? {};
    return undelivered.length > 0 && undelivered.every(isLost) ? { ...step, awaitedLost: true } : step;
  });
}

/**
 * Marks the steps as failed to which the history's findings belong. Returns the same array if the history adds nothing.
 */
function withFindings(steps: readonly StepResult[], findings: HistoryVerdict['findings']): readonly StepResult[] {
  const audit = auditStep(Math.max(0, ...steps.map(({ endedMs }) => endedMs)));
  const stepOf = ({ atMs, type, violation }: (typeof findings)[number]): StepResult | undefined => {
    const since = steps.filter(({ endedMs, status }) => endedMs >= atMs - clockSkewMs && status !== 'SKIPPED');
    const reporters = since.filter(
      (later) =>
        later.status !== 'PASSED' &&
        violationsInFailure(failureDetailsOfStep(later)).some(({ check }) => check === violation.check),
    );
    const [reporter] = reporters.sort((a, b) => Math.abs(a.endedMs - atMs) - Math.abs(b.endedMs - atMs));
    if (reporter !== undefined) return isLoss(violation) ? reporter : undefined;
    const step = since.find(({ endedMs }) => endedMs >= atMs) ?? audit;
    // The final audit drops liveness violations that are known issues, or consequences of a failed step.
    if (step.kind === 'Hook' && !isSafetyViolationOrLoss(violation) && !ofGroup.has(type)) return undefined;
    return step.status === 'PASSED' ? step : audit;
  };
  const byStep = Map.groupBy(findings, stepOf);
  byStep.delete(undefined);
  if (byStep.size === 0) return steps;
  return steps.concat(byStep.has(audit) ? audit : []).map((step) => {
    const stepViolations = byStep.get(step)?.map(({ violation }) => violation);
    if (stepViolations === undefined) return step;
    return step.status === 'PASSED'
      ? markStepFailed(step, violationFailure(stepViolations), 'fail')
      : withJudgedLosses(step, stepViolations);
  });
}

/**
 * Replaces the losses that a step reported with those found in the history. Known issues are then matched against the
 * history's losses only.
 */
function withJudgedLosses(step: StepResult, losses: readonly Violation[]): StepResult {
  const details = failureDetailsOfStep(step);
  const surplus = (name: string) => lostCount(losses, name) - lostCount(violationsInFailure(details), name);
  // If the step reported more losses for a check than the history has, keep the step's, because it saw something that
  // the history lacks.
  const judged = violationFailure(losses.filter(({ check }) => surplus(check) >= 0));
  const isOther = ({ check }: ViolatedInvariant) => judged.violations!.every((violation) => violation.check !== check);
  const hasGrown = losses.some(({ check }) => surplus(check) > 0);
  const replaced = (failure: SingleFailure): SingleFailure =>
    failure.violations?.some(isLoss)
      ? {
          ...failure,
          violations: [...judged.violations!, ...failure.violations.filter(isOther)],
          ...(hasGrown && { message: judged.message }),
        }
      : failure;
  const failureDetails = {
    ...replaced(details),
    ...(details.consequence && { consequence: replaced(details.consequence) }),
  };
  return {
    ...step,
    failureDetails,
    ...(hasGrown && { message: judged.message }),
    ...(losses.some(isSafetyViolation) && { verdict: 'fail' }),
  };
}

function lostCount(violations: readonly ViolatedInvariant[], name: string): number {
  return violations.reduce((sum, { check, count = 0 }) => sum + (check === name ? count : 0), 0);
}

/**
 * Returns an error text if the message counts are inconsistent, or null.
 * @param earlier the counts when the scenario ended, if it is being judged again
 */
function mismatchIn(messages: MessageAccount, earlier: MessageAccount = messages): string | null {
  if (earlier.acknowledged > messages.acknowledged)
    return `Files of this scenario are missing. When it ended, it had ${messageCountsText(earlier)}.`;
  return isAccountBalanced(messages)
    ? null
    : `The counts do not add up, which is an error of Switchlab: ${messageCountsText(messages)}.`;
}

function gapIn({ account: messages, lacksAnswer, unproved }: HistoryVerdict): string | null {
  if (messages.unchecked + messages.lost > 0)
    return `Not every acknowledged message could be checked: ${messageCountsText(messages)}.`;
  if (unproved.length > 0) return `Required checks had no evidence: ${unproved.join(', ')}.`;
  return lacksAnswer ? 'The log of an in-sync replica could not be read.' : null;
}

/** Converts a violation to its form in `report.json`. */
export function reportedViolation({
  check,
  text,
  summary = text,
  singular,
  rows,
}: Violation): ScenarioResult['broken'][number] {
  const examples = summary === text ? [] : exampleRows(rows);
  return { check, text, summary, ...(singular === undefined ? {} : { singular }), examples };
}
