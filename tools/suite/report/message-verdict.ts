// Applies the verdict on a history to the result of its scenario, so that the result does not depend on what the steps
// threw.
import type { ViolatedInvariant, SingleFailure } from '../../base/failure.ts';
import { isLoss, violationsIn, isSafetyViolation, isGrave } from '../../lab/judge/checks.ts';
import { type Violation, exampleRows } from '../../lab/judge/history/ledger.ts';
import { violationFailure } from '../../lab/run/violations.ts';
import { addsUp, type MessageAccount } from '../../lab/judge/account.ts';
import { failedSteps, failureFieldsOf, worstVerdict, failedWith, auditStep } from './decide.ts';
import { detailsOfStep } from './failure-details.ts';
import { accountText } from './text/message-account.ts';
import type { ScenarioResult, StepResult } from './types.ts';
import { type HistoryVerdict, judgeHistory, type History, type Reading } from '../../lab/judge/judge.ts';
import { auditNotes } from '../../lab/audit/notes.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { matchesViolation } from '../../model/known-issues/signature.ts';

/** Cucumber times steps with a monotonic clock, which can drift from the time of day. */
const clockSkewMs = 100;

/**
 * Adds the account of the messages to a result. A violation that no step reported fails the step of its check. The
 * result is inconclusive if the counts do not add up, or if it would pass with unchecked messages or without evidence
 * for a required check.
 */
export function withMessageVerdict(result: ScenarioResult, history: History): ScenarioResult {
  if (history.acknowledged.size + history.readings.length === 0 && result.messages === undefined) return result;
  const verdict = judgeHistory(history);
  const { account: messages, fates, checked: checks } = verdict;
  const findings = newFindings(result, verdict.findings);
  const steps = withFindings(result.steps, findings);
  const wouldPass = result.verdict === 'pass' && steps === result.steps;
  const gap = mismatchIn(messages, result.messages) ?? (wouldPass ? gapIn(verdict) : null);
  const judged = { ...result, checks, ...((fates.size > 0 || result.messages !== undefined) && { messages }) };
  if (gap === null && steps === result.steps) return { ...judged, steps: withAwaitedLosses(steps, fates) };
  const all =
    gap === null
      ? steps
      : [
          ...steps,
          failedWith(
            auditStep(Math.max(0, ...steps.map(({ endedMs }) => endedMs))),
            { kind: 'error', id: 'message-account', message: gap },
            'inconclusive',
          ),
        ];
  const failed = failedSteps(all);
  return {
    ...judged,
    steps: withAwaitedLosses(all, fates),
    broken: findings
      .filter(({ type, violation }) => isGrave(violation) || ofGroup.has(type))
      .map(({ violation }) => reportedViolation(violation)),
    verdict: worstVerdict(failed),
    ...failureFieldsOf(failed[0]!),
  };
}

/**
 * The readings about a group rather than its messages. Each covers the whole run so far, and so repeats earlier
 * violations.
 */
const ofGroup: ReadonlySet<Reading['type']> = new Set(['timeline', 'tables', 'probe', 'replicas']);

/**
 * Leaves out what is known of the group already: from a failed step, from a known issue that the audit noted, or from
 * another reading.
 */
function newFindings(
  { steps, observations }: ScenarioResult,
  findings: HistoryVerdict['findings'],
): HistoryVerdict['findings'] {
  const failed = failedSteps(steps);
  const reported = new Set(failed.flatMap((step) => violationsIn(detailsOfStep(step))).map(({ check }) => check));
  const noted = observations.filter(({ what }) => what === auditNotes.knownIssue).map(({ value }) => value);
  const isNoted = (violation: Violation) =>
    noted.length > 0 &&
    knownIssues().some(
      ({ id, audit }) => noted.includes(id) && audit?.findings?.some((finding) => matchesViolation(finding, violation)),
    );
  return findings.filter(({ type, violation }, i) => {
    if (!ofGroup.has(type)) return true;
    const isRepeated =
      reported.has(violation.check) || findings.findIndex((finding) => finding.violation.text === violation.text) < i;
    return !isRepeated && (failed.length === 0 || isGrave(violation)) && !isNoted(violation);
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

/** Returns the same array if the history adds nothing. */
function withFindings(steps: readonly StepResult[], findings: HistoryVerdict['findings']): readonly StepResult[] {
  const audit = auditStep(Math.max(0, ...steps.map(({ endedMs }) => endedMs)));
  const stepOf = ({ atMs, type, violation }: (typeof findings)[number]): StepResult | undefined => {
    const since = steps.filter(({ endedMs, status }) => endedMs >= atMs - clockSkewMs && status !== 'SKIPPED');
    const reporters = since.filter(
      (later) =>
        later.status !== 'PASSED' && violationsIn(detailsOfStep(later)).some(({ check }) => check === violation.check),
    );
    const [reporter] = reporters.sort((a, b) => Math.abs(a.endedMs - atMs) - Math.abs(b.endedMs - atMs));
    if (reporter !== undefined) return isLoss(violation) ? reporter : undefined;
    const step = since.find(({ endedMs }) => endedMs >= atMs) ?? audit;
    // The final audit drops liveness violations that are known issues, or consequences of a failed step.
    if (step.kind === 'Hook' && !isGrave(violation) && !ofGroup.has(type)) return undefined;
    return step.status === 'PASSED' ? step : audit;
  };
  const byStep = Map.groupBy(findings, stepOf);
  byStep.delete(undefined);
  if (byStep.size === 0) return steps;
  return steps.concat(byStep.has(audit) ? audit : []).map((step) => {
    const stepViolations = byStep.get(step)?.map(({ violation }) => violation);
    if (stepViolations === undefined) return step;
    return step.status === 'PASSED'
      ? failedWith(step, violationFailure(stepViolations), 'fail')
      : withJudgedLosses(step, stepViolations);
  });
}

/**
 * Replaces the losses that a step reported by those of the history, which are then all that known issues can be
 * credited with.
 */
function withJudgedLosses(step: StepResult, losses: readonly Violation[]): StepResult {
  const details = detailsOfStep(step);
  const surplus = (name: string) => lostCount(losses, name) - lostCount(violationsIn(details), name);
  // A step that reports more has looked at something that the history lacks.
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

/** @param earlier the account when the scenario ended, if it is being judged again */
function mismatchIn(messages: MessageAccount, earlier: MessageAccount = messages): string | null {
  if (earlier.acknowledged > messages.acknowledged)
    return `Files of this scenario are missing. When it ended, it had ${accountText(earlier)}.`;
  return addsUp(messages)
    ? null
    : `The counts do not add up, which is an error of Switchlab: ${accountText(messages)}.`;
}

function gapIn({ account: messages, lacksAnswer, unproved }: HistoryVerdict): string | null {
  if (messages.unchecked + messages.lost > 0)
    return `Not every acknowledged message could be checked: ${accountText(messages)}.`;
  if (unproved.length > 0) return `Required checks had no evidence: ${unproved.join(', ')}.`;
  return lacksAnswer ? 'The log of an in-sync replica could not be read.' : null;
}

/** A violation as `report.json` has it. Evidence of earlier versions has no `summary`. */
export function reportedViolation({
  check,
  text,
  summary,
  singular,
  rows,
}: Violation): ScenarioResult['broken'][number] {
  if (summary === undefined) return { check, text };
  const examples = summary === text ? [] : exampleRows(rows);
  return { check, text, summary, ...(singular === undefined ? {} : { singular }), examples };
}
