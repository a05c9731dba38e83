// Judges the saved message checks of a scenario again, so that its verdict depends on the evidence and not only on what its steps threw.
import type { FailureDetails } from '../../base/failure.ts';
import { isLoss, violationsIn } from '../../lab/judge/checks.ts';
import type { Violation } from '../../lab/judge/history/ledger.ts';
import { violationFailure } from '../../lab/run/violations.ts';
import type { ProgramEvidence } from '../../lab/judge/program/evidence.ts';
import { judgeProgram } from '../../lab/judge/program/program-verdict.ts';
import { accountOf, addsUp, type Judgement, type MessageAccount } from '../../lab/judge/account.ts';
import { readAcknowledged, readChecks } from '../../lab/run/history-file.ts';
import { judgePending, type PendingEvidence } from '../../lab/judge/pending.ts';
import { judgePresence, type PresenceEvidence } from '../../lab/judge/presence.ts';
import { judgeStored, type StoredEvidence } from '../../lab/judge/stored.ts';
import { failedSteps, failureFieldsOf, worstVerdict } from './decide.ts';
import { detailsOfStep } from './failure-details.ts';
import { accountText } from './text/message-account.ts';
import type { ScenarioResult, StepResult, Verdict } from './types.ts';

export type CheckEvidence = StoredEvidence | PresenceEvidence | PendingEvidence | ProgramEvidence;

export interface MessageRecord {
  readonly acknowledged: ReadonlySet<string>;
  readonly checks: readonly CheckEvidence[];
}

/** Cucumber times steps with a monotonic clock, which can drift from the time of day. */
const clockSkewMs = 100;

export function readMessageRecord(folder: string): MessageRecord {
  return { acknowledged: readAcknowledged(folder), checks: readChecks(folder) as CheckEvidence[] };
}

export function judgeCheck(evidence: CheckEvidence): Judgement {
  if (evidence.type === 'stored') return judgeStored(evidence);
  if (evidence.type === 'pending') return judgePending(evidence);
  return evidence.type === 'presence' ? judgePresence(evidence) : judgeProgram(evidence);
}

/**
 * Adds the account of the messages to a result. A violation that no step reported fails the step of its check. The result is
 * inconclusive if the counts do not add up, or if it would pass with unchecked messages.
 */
export function withMessageVerdict(result: ScenarioResult, { acknowledged, checks }: MessageRecord): ScenarioResult {
  if (acknowledged.size + checks.length === 0 && result.messages === undefined) return result;
  const judgements = checks.map(judgeCheck);
  const messages = accountOf(acknowledged, judgements);
  const steps = judgements.reduce(
    (all, { violations }, i) => withViolations(all, violations, checks[i]!.atMs),
    result.steps,
  );
  const wouldPass = result.verdict === 'pass' && steps === result.steps;
  const gap = mismatchIn(messages, result.messages) ?? (wouldPass ? gapIn(messages, judgements) : null);
  if (gap === null && steps === result.steps)
    return { ...result, messages, steps: withAwaitedLosses(steps, judgements) };
  const all =
    gap === null
      ? steps
      : [
          ...steps,
          failedWith(auditStep(steps), { kind: 'error', id: 'message-account', message: gap }, 'inconclusive'),
        ];
  const failed = failedSteps(all);
  return {
    ...result,
    messages,
    steps: withAwaitedLosses(all, judgements),
    verdict: worstVerdict(failed),
    ...failureFieldsOf(failed[0]!),
  };
}

/** Marks the steps that timed out only because they waited for lost messages. */
function withAwaitedLosses(steps: readonly StepResult[], judgements: readonly Judgement[]): StepResult[] {
  const isLost = (key: string) => judgements.some(({ fates }) => fates.get(key)?.class === 'lost');
  return steps.map((step) => {
    const { undelivered = [] } = step.failureDetails ?? {};
    return undelivered.length > 0 && undelivered.every(isLost) ? { ...step, awaitedLost: true } : step;
  });
}

function withViolations(
  steps: readonly StepResult[],
  violations: readonly Violation[],
  atMs: number,
): readonly StepResult[] {
  if (violations.length === 0) return steps;
  const since = steps.filter(({ endedMs, status }) => endedMs >= atMs - clockSkewMs && status !== 'SKIPPED');
  const step = since.find(({ endedMs }) => endedMs >= atMs);
  const reported = new Set(
    failedSteps(since)
      .flatMap((one) => violationsIn(detailsOfStep(one)))
      .map(({ check }) => check),
  );
  // The final audit sets aside violations that are known issues, or consequences of a failed step, but never a loss.
  const isOfAudit = step === undefined || step.kind === 'Hook';
  const missed = violations.filter((one) => !reported.has(one.check) && (!isOfAudit || isLoss(one)));
  if (missed.length === 0) return steps;
  const details = violationFailure(missed);
  return step?.status === 'PASSED'
    ? steps.with(steps.indexOf(step), failedWith(step, details, 'fail'))
    : [...steps, failedWith(auditStep(steps), details, 'fail')];
}

/** @param earlier the account when the scenario ended, if it is being judged again */
function mismatchIn(messages: MessageAccount, earlier: MessageAccount = messages): string | null {
  if (earlier.acknowledged > messages.acknowledged)
    return `Files of this scenario are missing. When it ended, it had ${accountText(earlier)}.`;
  return addsUp(messages)
    ? null
    : `The counts do not add up, which is an error of Switchlab: ${accountText(messages)}.`;
}

function gapIn(messages: MessageAccount, judgements: readonly Judgement[]): string | null {
  if (messages.unchecked + messages.lost > 0)
    return `Not every acknowledged message could be checked: ${accountText(messages)}.`;
  return judgements.some(({ lacksAnswer }) => lacksAnswer) ? 'The log of an in-sync replica could not be read.' : null;
}

function auditStep(steps: readonly StepResult[]): StepResult {
  return {
    kind: 'Hook',
    keyword: 'Hook',
    text: '',
    status: 'PASSED',
    endedMs: steps.at(-1)?.endedMs ?? 0,
    durationMs: 0,
    message: null,
  };
}

function failedWith(step: StepResult, failureDetails: FailureDetails, verdict: Verdict): StepResult {
  return { ...step, status: 'FAILED', message: failureDetails.message, failureDetails, verdict };
}
