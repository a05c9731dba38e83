import { t } from '../../../../base/text/language.ts';
import {
  failoverLines,
  recoveryLines,
  weakenedGroups,
  disconnectionText,
  isAccepted,
  issuesShownBy,
} from '../../guarantees/failover-text.ts';
import type { RehearsalOutcome } from './conclusion.ts';
import type { RehearsalResult } from '../rehearsal.ts';
import { trialLoss } from '../../guarantees/acceptance.ts';
import { procedureVerdictOf } from './procedure-verdict.ts';

export interface RehearsalVerdict {
  /** The first line is the overall result; figures and reasons follow. */
  readonly lines: readonly string[];
  /** The result of the steps and the rollback with its evidence, and every line about a loss or a failure in them. */
  readonly summary: readonly string[];
  /** What the trial failovers have lost, or that they lost nothing. */
  readonly trials: readonly string[];
  /**
   * 0 if every step succeeded, writes resumed and nothing was lost; otherwise 1, even if the loss was deliberate. 2
   * without evidence. A loss in a trial counts only if the old settings did not allow it, and it is not an accepted
   * known issue.
   */
  readonly exitCode: 0 | 1 | 2;
}

/** @param accepted the ids of the known issues that the operator has accepted */
export function rehearsalVerdictOf(result: RehearsalResult, accepted: readonly string[] = []): RehearsalVerdict {
  const { failover } = result;
  const procedure = procedureVerdictOf(result);
  const weakened = weakenedGroups(failover, accepted);
  const disconnected = failover?.disconnected ?? [];
  const weakening =
    weakened.length === 0
      ? []
      : [
          t`After the upgrade, a failover of ${weakened.join(', ')} loses acknowledged messages, which the old settings did not allow.`,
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
    exitCode: hasFailed ? 1 : lacking.length > 0 ? 2 : 0,
  };
}

/**
 * The failed checks of the trials with a disconnected master. Those that only their histories show cannot be accepted.
 */
function unacceptedViolations({ failover, evidence }: RehearsalResult, accepted: readonly string[]) {
  const trials = failover?.disconnected ?? [];
  const counted = new Set(trials.flatMap(({ violations = [] }) => violations.map(({ text }) => text)));
  const others = evidence?.violations.filter(({ text }) => evidence.ofTrials?.includes(text) && !counted.has(text));
  return [
    ...trials.flatMap((trial) => (isAccepted(trial, accepted) ? [] : (trial.violations ?? []))),
    ...(others ?? []),
  ];
}

export function rehearsalOutcomeOf(result: RehearsalResult, accepted: readonly string[] = []): RehearsalOutcome {
  const { run, failover, shownIssues = [] } = result;
  // Stopping is no failure, even while writes are stopped, but a loss up to that point is one.
  const judged =
    run.outcome === 'stopped' ? { ...result, run: { ...run, outcome: 'completed' as const, downtimes: [] } } : result;
  if (procedureVerdictOf(judged).hasFailed) return 'failed';
  const { exitCode } = rehearsalVerdictOf(judged, accepted);
  if (exitCode === 1) return 'weakened';
  const { groups: frozen = [], elections = [], disconnected = [] } = failover ?? {};
  // The trial with frozen slaves elects no master, so it expects no writes.
  const replaced = [...elections, ...disconnected.filter((trial) => trial.lost !== null)];
  if (replaced.some(({ stoppedMs }) => stoppedMs === null)) return 'stalled';
  if (exitCode === 2 || unfinishedParts(result).length > 0) return 'unfinished';
  if (shownIssues.some((id) => !accepted.includes(id))) return 'deviates';
  const trials = [...frozen, ...disconnected.filter((trial) => !isAccepted(trial, accepted))];
  return trials.some(({ lost }) => lost !== 0) ? 'lossy' : 'passed';
}

/** Whether every step ran, the rollback did too if there is one, and the checks had their evidence. */
export function isProcedureComplete({ script, run, wayBack, evidence }: RehearsalResult): boolean {
  const isRolledBack = wayBack !== null || script.some(({ noReturn }) => noReturn !== null);
  return run.outcome === 'completed' && isRolledBack && (evidence?.unproved ?? []).length === 0;
}

/** The names under which `--accept` takes what the rehearsal has shown. */
export function shownRisks(result: RehearsalResult, outcome: RehearsalOutcome): string[] {
  const ofTrials = (result.failover?.disconnected ?? []).flatMap(issuesShownBy);
  return [...ofTrials, ...(result.shownIssues ?? []), ...(outcome === 'lossy' ? [trialLoss] : [])];
}

/** The parts of a rehearsal that have no result, each with the option that can be the cause. */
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
