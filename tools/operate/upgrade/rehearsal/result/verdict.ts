import { t } from '../../../../base/text/language.ts';
import { trialLossRiskName } from '../../guarantees/acceptance.ts';
import { failoverLines } from '../../guarantees/failover-text.ts';
import {
  type ComparedCost,
  comparedCostsOf,
  hasNewFailure,
  hasStalled,
  hasUnacceptedLoss,
  issuesToAccept,
  isUnfinished,
} from '../../guarantees/failure-findings.ts';
import { failureTitles } from '../../guarantees/failure-table.ts';
import type { RehearsalResult } from '../rehearsal.ts';
import type { RehearsalOutcome } from './conclusion.ts';
import { procedureVerdictOf } from './procedure-verdict.ts';

export interface RehearsalVerdict {
  /** The first line is the overall result; figures and reasons follow. */
  readonly lines: readonly string[];
  /**
   * The lines that give the result of the steps and the rollback, what was checked, and every loss or failure in them.
   */
  readonly summary: readonly string[];
  /** What went wrong in the trials, as far as the table of failures does not show it. */
  readonly trials: readonly string[];
  /** The lines of `summary` and `trials` that stand in the way of the upgrade. */
  readonly problems: readonly string[];
}

/**
 * Returns the lines that report what a rehearsal has shown.
 * @param accepted the names of the risks that the operator has accepted
 */
export function rehearsalVerdictOf(result: RehearsalResult, accepted: readonly string[] = []): RehearsalVerdict {
  const { failover } = result;
  const procedure = procedureVerdictOf(result);
  const costs = comparedCostsOf(result.failures);
  const weakened = weakenedGroups(result, accepted);
  const weakening =
    weakened.length === 0
      ? []
      : [
          t`After the upgrade, a failover of ${weakened.join(', ')} loses acknowledged messages, although its replication was synchronous before.`,
        ];
  const remarks = costs.flatMap(remarksOn);
  const killed = failoverLines({ groups: failover?.groups.filter(({ lost }) => lost !== 0) ?? [], skipped: [] });
  const isAllowed = weakened.length === 0 && accepted.includes(trialLossRiskName);
  const { unproved = [] } = result.evidence ?? {};
  const hasFailed = procedure.hasFailed || weakened.length > 0 || costs.some(hasNewFailure);
  const lacking =
    hasFailed || unproved.length === 0 ? [] : [t`Required checks had no evidence: ${unproved.join(', ')}.`];
  return {
    lines: [
      [procedure.answer, ...weakening].join(' '),
      ...procedure.details,
      ...(failover === null ? [] : failoverLines(failover)),
      ...remarks,
      ...lacking,
    ],
    summary: [procedure.answer, ...procedure.summary, ...lacking],
    trials: [...weakening, ...killed, ...remarks],
    problems: [...procedure.problems, ...weakening, ...(isAllowed ? [] : killed), ...remarks, ...lacking],
  };
}

function remarksOn(cost: ComparedCost): string[] {
  const { groups, failure, after } = cost;
  const row = t`${failureTitles()[failure]} in ${groups.join(', ')}`;
  const isUnexplained = hasNewFailure(cost) || (after.hasProtectedLoss && after.knownIssues.length === 0);
  if (isUnexplained) return [t`${row}: no known issue explains this, so it cannot be accepted. ${after.reason ?? ''}`];
  return isUnfinished(cost) ? [t`${row}: the measurement has no result. ${after.reason ?? ''}`] : [];
}

/** Returns the groups that lost messages in a trial although their settings before the upgrade allowed no loss. */
function weakenedGroups({ failover, failures }: RehearsalResult, accepted: readonly string[]): string[] {
  const frozen = (failover?.groups ?? []).filter(({ wasSynchronous, lost }) => wasSynchronous && (lost ?? 0) > 0);
  const measured = comparedCostsOf(failures).filter((cost) => cost.wasSynchronous && hasUnacceptedLoss(cost, accepted));
  return [...new Set([...frozen.map(({ group }) => group), ...measured.flatMap(({ groups }) => groups)])];
}

/**
 * Returns the gravest finding of a rehearsal.
 * @param accepted the names of the risks that the operator has accepted
 */
export function rehearsalOutcomeOf(result: RehearsalResult, accepted: readonly string[] = []): RehearsalOutcome {
  const { run, failover } = result;
  // If the user stopped the rehearsal, judge it as if it had completed. Stopping is not a failure, even during a write
  // outage, but a loss up to that point is.
  const judged =
    run.outcome === 'stopped' ? { ...result, run: { ...run, outcome: 'completed' as const, downtimes: [] } } : result;
  if (procedureVerdictOf(judged).hasFailed) return 'failed';
  const costs = comparedCostsOf(result.failures);
  const failsTrial = costs.some((cost) => hasUnacceptedLoss(cost, accepted) || hasNewFailure(cost));
  if (failsTrial || weakenedGroups(result, accepted).length > 0) return 'weakened';
  const open = risksShownByRehearsal(result).filter((name) => !accepted.includes(name));
  if (open.length > 0) return open.includes(trialLossRiskName) ? 'lossy' : 'deviates';
  const isLeaderless = (failover?.elections ?? []).some(({ stoppedMs }) => stoppedMs === null);
  if (isLeaderless || costs.some((cost) => hasStalled(cost, accepted))) return 'stalled';
  return (result.evidence?.unproved ?? []).length + unfinishedParts(result).length > 0 ? 'unfinished' : 'passed';
}

/** Whether every step was run, the rollback was run if one is possible, and all required checks had evidence. */
export function isProcedureComplete({ script, run, wayBack, evidence }: RehearsalResult): boolean {
  const isRolledBack = wayBack !== null || script.some(({ noReturn }) => noReturn !== null);
  return run.outcome === 'completed' && isRolledBack && (evidence?.unproved ?? []).length === 0;
}

/** Returns the names with which `--accept` can accept the risks that the rehearsal has demonstrated. */
export function risksShownByRehearsal(result: RehearsalResult): string[] {
  const { failover, shownIssues = [], presentIssues = [] } = result;
  const costs = comparedCostsOf(result.failures);
  const hasAllowedLoss =
    (failover?.groups ?? []).some(({ wasSynchronous, lost }) => !wasSynchronous && (lost ?? 0) > 0) ||
    costs.some(({ wasSynchronous, after }) => !wasSynchronous && after.allowed > 0);
  const names = [
    ...costs.flatMap((cost) => issuesToAccept(cost, presentIssues)),
    ...shownIssues.filter((id) => !presentIssues.includes(id)),
    ...(hasAllowedLoss ? [trialLossRiskName] : []),
  ];
  return [...new Set(names)];
}

/** Describes the parts of a rehearsal that have no result, each with the command-line option that may be the cause. */
export function unfinishedParts({ script, run, failover, failures, wayBack }: RehearsalResult): string[] {
  if (run.outcome === 'stopped') return [t`the steps from ${run.steps.length + 1} on`];
  return [
    failover === null && t`the trial failovers (without --no-failover)`,
    wayBack === null && script.every(({ noReturn }) => noReturn === null) && t`the rollback (without --no-way-back)`,
    failover?.groups.some(({ lost, sent }) => lost === null || sent === 0) &&
      t`the trial with frozen slaves (a --profile with short timeouts can prevent one)`,
    comparedCostsOf(failures).some(isUnfinished) && t`every failure after the upgrade`,
  ].filter((part) => typeof part === 'string');
}
