import { t } from '../../../../base/text/language.ts';
import type { UpgradeAssessment } from '../assessment.ts';
import { upgradeFindingPrefix } from '../../../doctor/accepted.ts';

/** The recommendation of whether to carry out a runbook in production. */
export interface GoAheadConclusion {
  readonly kind: 'go ahead' | 'after changes' | 'do not';
  readonly text: string;
  /** The changes that the user must make before going ahead. */
  readonly changes: readonly string[];
}

/**
 * The overall outcome of a rehearsal.
 * - `stalled`: the steps passed, but in a trial failover after them a new master accepted no writes.
 * - `lossy`: the steps passed, but a trial failover lost messages.
 * - `weakened`: the steps passed, but a trial failover lost messages that the settings do not allow it to lose.
 * - `deviates`: a check failed because of a known issue.
 */
export type RehearsalOutcome =
  | 'not run'
  | 'unfinished'
  | 'failed'
  | 'weakened'
  | 'stalled'
  | 'deviates'
  | 'lossy'
  | 'passed';

type ConclusionInput = Pick<
  UpgradeAssessment,
  'dangers' | 'risks' | 'fixFirst' | 'decisions' | 'ownServer' | 'settlement'
> &
  Partial<Pick<UpgradeAssessment, 'mistakes' | 'exposure'>> & {
    /** The measured outages that the runbook does not announce. */
    readonly surprises?: readonly string[];
    readonly unfinished?: readonly string[];
  };

export function decideWhetherToGoAhead(facts: ConclusionInput, outcome: RehearsalOutcome): GoAheadConclusion {
  const { dangers, risks, fixFirst, decisions, ownServer, settlement, mistakes = [], surprises = [] } = facts;
  const doNot = (text: string): GoAheadConclusion => ({ kind: 'do not', text, changes: [] });
  if (outcome === 'failed') return doNot(t`Do not go ahead: the rehearsal failed.`);
  if (mistakes.length > 0) return doNot(t`Do not go ahead: the order of the steps can do harm.`);
  if (outcome === 'weakened')
    return doNot(t`Do not go ahead: the steps passed, but the resulting cluster failed a trial failover.`);
  const isUnproven = outcome === 'not run' || ownServer !== null;
  const changes = [
    ...surprises,
    dangers.length > 0 && t`Resolve each warning about your files or the plan.`,
    fixFirst.length > 0 && t`Fix the errors that your files already have.`,
    decisions.length > 0 && decisionsText(decisions),
    risks.length > 0 && t`Apply the workarounds for the known issues that this upgrade adds, or accept those risks.`,
    outcome === 'lossy' &&
      !settlement.acceptsTrialLoss &&
      t`Prevent the loss that the trial failover showed, or accept it.`,
    outcome === 'deviates' &&
      t`Accept each known issue that failed a check, and prepare for any loss in the trial failover.`,
    outcome === 'stalled' &&
      t`Writes did not resume after a trial election. Check that the remaining replicas satisfy minInSyncReplicas and inSyncReplicas, read the server logs, and rehearse again.`,
    outcome === 'unfinished' &&
      t`Rehearse again, to get a result for ${facts.unfinished?.join(t` and `) || t`every check`}.`,
    isUnproven && t`Rehearse all steps on Apache RocketMQ.`,
  ].filter((change) => change !== false);
  return changes.length === 0
    ? { kind: 'go ahead', text: goAheadText(facts, outcome), changes }
    : { kind: 'after changes', text: t`Not ready yet. Before you go ahead:`, changes };
}

function decisionsText(decisions: readonly string[]): string {
  const [question] = decisions.flatMap((text) => /^[^.。?？]+[?？]/.exec(text) ?? []);
  const example = question === undefined ? '' : t` For example: ${question}`;
  return t`Settle the "Open decisions" in the runbook (${decisions.length}).${example}`;
}

function goAheadText({ settlement, exposure }: ConclusionInput, outcome: RehearsalOutcome): string {
  const losses = (exposure?.knownLosses ?? []).filter(({ isGrave, isAccepted }) => isGrave && isAccepted);
  if (losses.length > 0)
    return t`Go ahead: the procedure works. The resulting cluster can lose acknowledged messages, which you accepted: ${losses.map(({ id }) => upgradeFindingPrefix + id).join(', ')}.`;
  if (outcome === 'lossy')
    return t`Go ahead, although the trial failover lost acknowledged messages. The notes list what you accepted.`;
  return settlement.accepted.length > 0
    ? t`Go ahead: the procedure works. The decisions and risks that you accepted still apply; the notes list them.`
    : t`Go ahead: the procedure works.`;
}
