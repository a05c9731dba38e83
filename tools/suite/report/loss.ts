// Decides whether a scenario lost messages. Reports, retries, `--resume`, `--cluster`, comparisons and publishing all
// use this module.
import { deliveryWaitId } from '../../base/retry-rule.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { isSafetyViolation, lossKindOf, violationsInFailure, isMissingMessage } from '../../lab/judge/checks.ts';
import { type AuditEnding, endingNames } from '../../lab/settings/endings.ts';
import { failedSteps, numberedSteps } from './decide.ts';
import { failureDetailsOfStep } from './failure-details.ts';
import type { Loss, ScenarioResult } from './types.ts';
import { wasOverloaded } from './verdict-of-error.ts';
import { auditNotes } from '../../lab/run/notes.ts';

export type LossPart = Loss['parts'][number];
type Result = Pick<ScenarioResult, 'verdict' | 'steps' | 'observations' | 'runs' | 'messages'>;

/** The id of a loss that fails only because it is the user's own. The judge counts its messages as allowed. */
export const allowedLossId = 'allowed';

/**
 * The size of a loss varies with timing, so a loss counts as larger only if it exceeds the earlier one by this factor
 * and margin.
 */
const growthFactor = 3;
const growthMargin = 10;

/**
 * Groups the parts of a loss that can be merged. A part without a count is kept separate, because any count could
 * understate it.
 */
const mergeable = (parts: readonly LossPart[]) =>
  Map.groupBy(parts, ({ kind, step, ending, count }) => [kind, step, ending, count === undefined].join()).values();

/**
 * Returns a scenario's loss of protected messages. If the scenario ran twice, a loss in either run counts, and of two
 * equivalent losses the larger one is reported.
 */
export function lossOf(result: Result): Loss {
  const all = [lossOfRun(result), ...(result.runs ?? []).flatMap(({ loss }) => loss ?? [])];
  const certain = all.filter(({ answer }) => answer === 'yes');
  const parts = (certain.length > 0 ? certain : all).flatMap((stepLoss) => stepLoss.parts);
  if (parts.length === 0) return certain[0] ?? all[0]!;
  const largest = Array.from(mergeable(parts), (same) =>
    same.reduce((a, b) => ((b.count ?? 0) > (a.count ?? 0) ? b : a)),
  );
  return { answer: certain.length > 0 ? 'yes' : 'unknown', parts: largest };
}

/** Whether messages were missing, even if their loss is not certain. */
export function mayHaveLost(result: Result): boolean {
  return lossOf(result).parts.length > 0;
}

/**
 * Like `mayHaveLost`, but also true if a consumer did not receive stored messages. A passing rerun does not cancel such
 * a result.
 */
export function hadMissingMessages(result: Result): boolean {
  return (
    mayHaveLost(result) ||
    failedSteps(result.steps)
      .map(failureDetailsOfStep)
      .some((details) => details.id === deliveryWaitId || violationsInFailure(details).some(isMissingMessage))
  );
}

function lossOfRun(result: Result): Loss {
  const { verdict, steps, observations } = result;
  const numbered = numberedSteps(steps);
  const inAuditAt = (endedMs: number) => {
    const ending = lastEndingBegun({ observations: observations.filter(({ atMs }) => atMs <= endedMs) });
    return ending === undefined ? {} : { ending };
  };
  const found = failedSteps(steps).flatMap((step) =>
    violationsInFailure(failureDetailsOfStep(step)).flatMap((violation) => {
      const kind = lossKindOf(violation);
      if (kind === undefined) return [];
      const { count, dependsOnTiming } = violation;
      const hadTime = step.verdict !== 'inconclusive' && !wasOverloaded(result) && dependsOnTiming !== true;
      const phase = step.kind === 'Hook' ? inAuditAt(step.endedMs) : { step: Math.max(1, numbered.indexOf(step) + 1) };
      const part: LossPart = { kind, ...(count === undefined ? {} : { count }), ...phase };
      return [{ part, isCertain: hadTime || isSafetyViolation(violation) }];
    }),
  );
  // If any loss is certain, list only the certain ones. Messages that might still have arrived then count as unchecked,
  // as they do in `messages`.
  const listed = found
    .filter(({ isCertain }) => isCertain || !found.some((stepLoss) => stepLoss.isCertain))
    .map(({ part }) => part);
  const parts = Array.from(mergeable(listed), (same) =>
    same.reduce((a, b) => (a.count === undefined ? a : Object.assign(a, { count: a.count + b.count! }))),
  );
  const { lost = 0, unchecked = 0 } = result.messages ?? {};
  if (lost > 0 || found.some(({ isCertain }) => isCertain)) return { answer: 'yes', parts };
  const isUnchecked =
    verdict === 'inconclusive' ||
    unchecked > 0 ||
    observations.some(({ value }) => value === auditNotes.unreadMessages);
  return { answer: parts.length > 0 || isUnchecked ? 'unknown' : 'no', parts };
}

/** Returns the last kind of final restart that the final audit began, if any. */
export function lastEndingBegun({ observations }: Pick<ScenarioResult, 'observations'>): AuditEnding | undefined {
  const begun = observations.findLast(({ what }) => what === auditNotes.ending);
  return endingNames.find((name) => name === begun?.value);
}

/** Whether an earlier loss was of the same kind, in the same phase, and not much smaller. */
export function matchesEarlierLoss(
  { kind, count = 0, step, ending }: LossPart,
  earlier: readonly LossPart[],
  factor = growthFactor,
): boolean {
  const similar = earlier.filter(
    (earlierPart) =>
      earlierPart.kind === kind &&
      earlierPart.ending === ending &&
      // A loss has no step if the final audit detected it. It matches any step, because an unrelated failure may have
      // kept that step from detecting it.
      (earlierPart.step === undefined || step === undefined || earlierPart.step === step),
  );
  // If any earlier loss has a count, only the counted losses set the limit. An earlier loss without a count does not
  // remove that limit.
  const limits = similar.flatMap((earlierPart) =>
    earlierPart.count === undefined ? [] : factor * earlierPart.count + growthMargin,
  );
  return limits.length === 0 ? similar.length > 0 : count <= Math.max(...limits);
}

const kindWords: Readonly<Record<LossPart['kind'], readonly [one: string, several?: string]>> = {
  message: ['message'],
  timer: ['timer message'],
  scheduled: ['timer or delayed message'],
  transaction: ['committed message'],
  pop: ['message of a POP consumer', 'messages of a POP consumer'],
  retry: ['retried message'],
  queue: ["queue's messages", "queues' messages"],
  delivery: ['skipped message'],
  unconfirmed: ['unconfirmed message'],
};

/** Describes a loss, for example `182 messages in step 6`, or `3 timer messages in the ending "killed"`. */
export function lossText(parts: readonly LossPart[]): string {
  const texts = parts.map(({ kind, count, step, ending }) => {
    const [singular, several = `${singular}s`] = kindWords[kind];
    const audit = ending === undefined ? 'the final audit' : `the ending "${ending}"`;
    return `${count === undefined ? several : countWithNoun(count, singular, several)} in ${step === undefined ? audit : `step ${step}`}`;
  });
  return texts.join(', ');
}
