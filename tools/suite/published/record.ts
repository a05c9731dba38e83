// Converts a report to the compact form of `matrix/results`.
import { auditNotes } from '../../lab/audit/notes.ts';
import type { RecordedResult, RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { failureParts } from '../../model/known-issues/signature.ts';
import { missedMessages } from '../report/decide.ts';
import { detailsOf } from '../report/failure-details.ts';
import { shortened } from '../report/text/readable-json.ts';
import type { RunReport, ScenarioResult } from '../report/types.ts';
import { isFlaky, reasonOf } from '../report/verdict.ts';

const reasonLengthMax = 300;

export function compactResult(result: ScenarioResult): RecordedResult {
  const { id = '', verdict, knownIssues = [], observations, commit } = result;
  const notes = observations.filter(({ what }) => what === auditNotes.knownIssue || what === auditNotes.knownLoss);
  const noted = [...new Set(notes.map(({ value }) => String(value)))];
  const isLost = missedMessages(result) || notes.some(({ what }) => what === auditNotes.knownLoss);
  const isExplained = verdict === 'pass' || verdict === 'deviates';
  return {
    scenario: id,
    verdict,
    ...(knownIssues.length === 0 ? {} : { issues: [...knownIssues] }),
    ...(noted.length === 0 ? {} : { noted }),
    ...(isLost ? { lost: true } : {}),
    ...(isFlaky(result) ? { flaky: true } : {}),
    ...(verdict === 'fail' ? { failure: failureKey(result) } : {}),
    ...(isExplained ? {} : { reason: shortened(reasonOf(result), reasonLengthMax) }),
    ...(commit === undefined ? {} : { commit }),
  };
}

/** Equal for two failures of the same kind, in the same checks or wait: `violation no-acknowledged-loss`. */
function failureKey(result: ScenarioResult): string {
  const parts = failureParts(detailsOf(result)).map(({ kind, check, id }) =>
    [kind, check, id].filter(Boolean).join(' '),
  );
  return [...new Set(parts)].sort().join(', ');
}

export function compactRun(report: RunReport, about: Pick<RecordedRun, 'release' | 'purpose' | 'role'>): RecordedRun {
  const { startedMs, target, profile, seed, hardware, durationMs, scenarios } = report;
  return {
    ...about,
    started: new Date(startedMs).toISOString(),
    target,
    profile,
    seed,
    hardware,
    minutes: Math.round(durationMs / 60_000),
    results: scenarios.map(compactResult),
  };
}
