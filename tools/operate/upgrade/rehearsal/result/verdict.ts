import { t } from '../../../../base/text/language.ts';
import {
  failoverLines,
  recoveryLines,
  weakenedGroups,
  disconnectionText,
  areTrialIssuesAccepted,
  issuesShownBy,
} from '../../guarantees/failover-text.ts';
import type { RehearsalOutcome } from './conclusion.ts';
import type { RehearsalResult } from '../rehearsal.ts';
import { trialLossRiskName } from '../../guarantees/acceptance.ts';
import { procedureVerdictOf } from './procedure-verdict.ts';

export interface RehearsalVerdict {
  /** The first line is the overall result; figures and reasons follow. */
  readonly lines: readonly string[];
  /**
   * The lines that give the result of the steps and the rollback, what was checked, and every loss or failure in them.
   */
  readonly summary: readonly string[];
  /** The lines that say what the trial failovers lost, or that they lost nothing. */
  readonly trials: readonly string[];
}

/**
 * Returns the lines that report what a rehearsal has shown.
 * @param accepted the ids of the known issues that the operator has accepted
 */
export function rehearsalVerdictOf(result: RehearsalResult, accepted: readonly string[] = []): RehearsalVerdict {
  const { failover } = result;
  const procedure = procedureVerdictOf(result);
  const weakened = weakenedGroups(failover, accepted);
  const disconnected = failover?.disconnected ?? [];
  const weakening =
    weakened.length === 0
      ? []
      : [
          t`After the upgrade, a failover of ${weakened.join(', ')} loses acknowledged messages, although its replication was synchronous before.`,
        ];
  const failures = unacceptedViolations(result, accepted).map(
    ({ check, text }) => t`Failed check ${t`${check}, after a master was disconnected`}: ${text}`,
  );
  const killed = failoverLines({ groups: failover?.groups.filter(({ lost }) => lost !== 0) ?? [], skipped: [] });
  const { unproved = [] } = result.evidence ?? {};
  const hasFailed = procedure.hasFailed || weakened.length + failures.length > 0;
  const lacking =
    hasFailed || unproved.length === 0 ? [] : [t`Required checks had no evidence: ${unproved.join(', ')}.`];
  return {
    lines: [
      [procedure.answer, ...weakening, ...disconnected.map(disconnectionText)].join(' '),
      ...procedure.details,
      ...(failover === null ? [] : [...recoveryLines(failover), ...failoverLines(failover)]),
      ...failures,
      ...lacking,
    ],
    summary: [procedure.answer, ...procedure.summary, ...lacking],
    trials: [...weakening, ...killed, ...disconnected.map(disconnectionText), ...failures],
  };
}

/**
 * Returns the failed checks of the disconnection trials, except those that accepted known issues explain. A violation
 * that appears only in a trial's recorded history cannot be accepted.
 */
function unacceptedViolations({ failover, evidence }: RehearsalResult, accepted: readonly string[]) {
  const trials = failover?.disconnected ?? [];
  const counted = new Set(trials.flatMap(({ violations = [] }) => violations.map(({ text }) => text)));
  const others = evidence?.violations.filter(({ text }) => evidence.ofTrials?.includes(text) && !counted.has(text));
  return [
    ...trials.flatMap((trial) => (areTrialIssuesAccepted(trial, accepted) ? [] : (trial.violations ?? []))),
    ...(others ?? []),
  ];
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
  if (weakenedGroups(failover, accepted).length + unacceptedViolations(result, accepted).length > 0) return 'weakened';
  const { groups: frozen = [], elections = [], disconnected = [] } = failover ?? {};
  const trials = [...frozen, ...disconnected.filter((trial) => !areTrialIssuesAccepted(trial, accepted))];
  if (trials.some(({ lost }) => (lost ?? 0) > 0) && !accepted.includes(trialLossRiskName)) return 'lossy';
  if (addedShownIssues(result).some((id) => !accepted.includes(id))) return 'deviates';
  // Expect writes to resume only in the trials that elect a new master. The trial with frozen slaves elects none.
  const replaced = [...elections, ...disconnected.filter((trial) => trial.lost !== null)];
  if (replaced.some(({ stoppedMs }) => stoppedMs === null)) return 'stalled';
  return (result.evidence?.unproved ?? []).length + unfinishedParts(result).length > 0 ? 'unfinished' : 'passed';
}

function addedShownIssues({ shownIssues = [], presentIssues = [] }: RehearsalResult): string[] {
  return shownIssues.filter((id) => !presentIssues.includes(id));
}

/** Whether every step was run, the rollback was run if one is possible, and all required checks had evidence. */
export function isProcedureComplete({ script, run, wayBack, evidence }: RehearsalResult): boolean {
  const isRolledBack = wayBack !== null || script.some(({ noReturn }) => noReturn !== null);
  return run.outcome === 'completed' && isRolledBack && (evidence?.unproved ?? []).length === 0;
}

/** Returns the names with which `--accept` can accept the risks that the rehearsal has demonstrated. */
export function risksShownByRehearsal(result: RehearsalResult, outcome: RehearsalOutcome): string[] {
  const ofTrials = (result.failover?.disconnected ?? []).flatMap(issuesShownBy);
  return [...ofTrials, ...addedShownIssues(result), ...(outcome === 'lossy' ? [trialLossRiskName] : [])];
}

/** Describes the parts of a rehearsal that have no result, each with the command-line option that may be the cause. */
export function unfinishedParts({ script, run, failover, wayBack }: RehearsalResult): string[] {
  if (run.outcome === 'stopped') return [t`the steps from ${run.steps.length + 1} on`];
  return [
    failover === null && t`the trial failovers (without --no-failover)`,
    wayBack === null && script.every(({ noReturn }) => noReturn === null) && t`the rollback (without --no-way-back)`,
    failover?.groups.some(({ lost, sent }) => lost === null || sent === 0) &&
      t`the trial with a killed master (a --profile with short timeouts can prevent one)`,
    failover?.disconnected?.some(({ lost }) => lost === null) && t`the trial with a disconnected master`,
  ].filter((part) => typeof part === 'string');
}
