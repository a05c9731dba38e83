import { t } from '../../../../base/text/language.ts';
import type { Verdict } from '../../../../base/verdict.ts';
import type { UpgradeAssessment } from '../assessment.ts';

/** The verdict of `rehearse`: whether to carry out a runbook in production. */
export interface GoAheadConclusion extends Verdict {
  /** A sound dry run has passed, but is `after changes`, because the plan has yet to be rehearsed. */
  readonly kind: 'go ahead' | 'after changes' | 'do not';
  /** False if the steps failed or can do harm. The runbook then has no maintenance window, and `follow` refuses it. */
  readonly hasWindow: boolean;
  readonly text: string;
  /** The changes that the user must make before going ahead. */
  readonly changes: readonly string[];
}

/**
 * The overall outcome of a rehearsal.
 * - `stalled`: the steps passed, but writes did not resume after a failure in a trial.
 * - `lossy`: the steps passed, but a trial failover lost messages as the settings allow, and that is not accepted.
 * - `weakened`: the steps passed, but a trial failover lost messages that the settings do not allow it to lose.
 * - `deviates`: a check failed because of a known issue that is not accepted.
 */
export type RehearsalOutcome =
  'not run' | 'unfinished' | 'failed' | 'weakened' | 'stalled' | 'deviates' | 'lossy' | 'passed';

type ConclusionInput = Pick<
  UpgradeAssessment,
  'dangers' | 'risks' | 'fixFirst' | 'decisions' | 'ownServer' | 'settlement'
> &
  Partial<Pick<UpgradeAssessment, 'mistakes' | 'exposure'>> & {
    /** The measured outages that the runbook does not announce. */
    readonly surprises?: readonly string[];
    readonly unfinished?: readonly string[];
    /** How many entries the `--accept` file lacks, and how many questions an option or a file must answer. */
    readonly openCount?: number;
    /** True if neither the user nor their files name the release that runs now. */
    readonly isReleaseAssumed?: boolean;
  };

export function decideWhetherToGoAhead(facts: ConclusionInput, outcome: RehearsalOutcome): GoAheadConclusion {
  const harm = harmText(facts);
  // A harm that follows from an assumed release is no verdict on the user's cluster.
  const refusal = failureText(outcome) ?? (facts.isReleaseAssumed ? undefined : harm);
  if (refusal !== undefined) return { outcome: 'failed', kind: 'do not', hasWindow: false, text: refusal, changes: [] };
  const hasWindow = harm === undefined;
  const changes = openPoints(facts, outcome);
  const rehearse = t`Rehearse all steps on Apache RocketMQ.`;
  // A dry run asks whether the steps are sound. It is also how users learn what they have to decide.
  const isSound =
    !facts.isReleaseAssumed &&
    openPoints({ ...facts, decisions: [], openCount: facts.risks.length }, outcome).length === 0;
  if (outcome === 'not run' && isSound) {
    const text = t`The plan is sound, as far as a dry run can tell. Before you go ahead:`;
    return { outcome: 'passed', kind: 'after changes', hasWindow, text, changes: [...changes, rehearse] };
  }
  if (outcome === 'not run' || facts.ownServer !== null) changes.push(rehearse);
  if (changes.length === 0)
    return { outcome: 'passed', kind: 'go ahead', hasWindow, text: goAheadText(facts), changes };
  const text = t`Not ready yet. Before you go ahead:`;
  return { outcome: 'undecided', kind: 'after changes', hasWindow, text, changes };
}

function failureText(outcome: RehearsalOutcome): string | undefined {
  const texts: Partial<Record<RehearsalOutcome, string>> = {
    failed: t`Do not go ahead: the rehearsal failed.`,
    weakened: t`Do not go ahead: the steps passed, but the resulting cluster failed a trial failover.`,
    lossy: t`Do not go ahead: the steps passed, but a trial failover lost acknowledged messages.`,
    deviates: t`Do not go ahead: a check failed through a known issue that you have not accepted.`,
  };
  return texts[outcome];
}

function harmText({ mistakes = [], dangers }: ConclusionInput): string | undefined {
  if (mistakes.length > 0) return t`Do not go ahead: the order of the steps can do harm.`;
  return dangers.length > 0 ? t`Do not go ahead: with these files, the steps can do harm.` : undefined;
}

function openPoints(facts: ConclusionInput, outcome: RehearsalOutcome): string[] {
  const { risks, fixFirst, decisions, surprises = [], openCount = decisions.length + risks.length } = facts;
  return [
    ...surprises,
    harmText(facts) !== undefined && t`Resolve each warning about your files or the plan.`,
    fixFirst.length > 0 && t`Fix the errors that your files already have.`,
    openCount > 0 && t`Settle the "Open decisions" (${openCount}).`,
    outcome === 'stalled' &&
      t`Writes did not resume after a failure in a trial. Check that the remaining replicas satisfy minInSyncReplicas and inSyncReplicas, read the server logs, and rehearse again.`,
    outcome === 'unfinished' &&
      t`Rehearse again, to get a result for ${facts.unfinished?.join(t` and `) || t`every check`}.`,
  ].filter((change) => change !== false);
}

function goAheadText({ settlement, exposure }: ConclusionInput): string {
  if (exposure?.knownLosses?.some(({ isGrave, isAccepted }) => isGrave && isAccepted))
    return t`Go ahead: the procedure works. The cluster can then lose acknowledged messages, which you accepted.`;
  if (settlement.acceptsTrialLoss)
    return t`Go ahead: the procedure works. A failover can lose acknowledged messages, which you accepted.`;
  return settlement.accepted.length > 0
    ? t`Go ahead: the procedure works. The decisions and risks that you accepted still apply.`
    : t`Go ahead: the procedure works.`;
}
