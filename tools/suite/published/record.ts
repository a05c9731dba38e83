// Converts a report to the compact form of `matrix/results`.
import type { RecordedResult, RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { numberedSteps, verdictOfSteps } from '../report/decide.ts';
import { creditedFailureKeys, unexplainedFailureKeys } from '../report/findings.ts';
import { lastEndingBegun, lossOf } from '../report/loss.ts';
import { withStableKeys } from '../report/scenarios/scenario-names.ts';
import { stateOfStep } from '../report/statements/of-run.ts';
import { truncateWithEllipsis } from '../report/text/readable-json.ts';
import type { RunReport, ScenarioResult } from '../report/types.ts';
import { isFlaky, verdictReasonText } from '../report/verdict.ts';
import { hasUnexplainedMissing } from './failed-checks.ts';
import { auditNotes } from '../../lab/run/notes.ts';

const reasonLengthMax = 300;

/**
 * Converts a scenario's result to its published form.
 * @param key the scenario's id, or a substitute key if it has none
 */
export function compactResult(result: ScenarioResult, key = result.id ?? ''): RecordedResult {
  const { hash, releases, verdict, steps, knownIssues = [], observations, judge, commit } = result;
  const verbs = observations.find(({ what }) => what === auditNotes.verbs)?.value;
  const notes = observations.filter(({ what }) => what === auditNotes.knownIssue);
  const noted = [...new Set(notes.map(({ value }) => String(value)))];
  const issuesOf = (isAudit: boolean) =>
    new Set(steps.flatMap(({ kind, credit }) => ((kind === 'Hook') === isAudit ? (credit?.issues ?? []) : [])));
  const inAudit = [...issuesOf(true).union(new Set(noted)).difference(issuesOf(false))];
  const { answer, parts } = lossOf(result);
  const ending = lastEndingBegun(result);
  const credited = creditedFailureKeys(result);
  const isExplained = verdict === 'pass' || verdict === 'deviates';
  return {
    scenario: key,
    ...(hash === undefined ? {} : { hash }),
    ...(releases === undefined ? {} : { releases: [...releases] }),
    verdict,
    steps: verdictOfSteps(result),
    ...(verdictOfSteps(result) === 'pass' ? {} : { progress: progressOf(result) }),
    ...(ending === undefined ? {} : { ending }),
    ...(knownIssues.length === 0 ? {} : { issues: [...knownIssues] }),
    ...(inAudit.length === 0 ? {} : { inAudit }),
    ...(noted.length === 0 ? {} : { noted }),
    ...(answer === 'no' ? {} : { loss: answer }),
    ...(parts.length === 0 ? {} : { losses: [...parts] }),
    ...(answer !== 'yes' && hasUnexplainedMissing(result) ? { missing: true } : {}),
    ...(result.messages?.allowed ? { allowed: result.messages.allowed } : {}),
    ...(isFlaky(result) ? { flaky: true } : {}),
    ...(verdict === 'fail' ? { findings: unexplainedFailureKeys(result) } : {}),
    ...(credited.length === 0 ? {} : { credited }),
    ...(isExplained ? {} : { reason: truncateWithEllipsis(verdictReasonText(result), reasonLengthMax) }),
    ...(judge === undefined ? {} : { judge }),
    ...(verbs === undefined ? {} : { verbs: String(verbs) }),
    ...(commit === undefined ? {} : { commit }),
  };
}

function progressOf(result: ScenarioResult): RecordedResult['progress'] {
  const states = numberedSteps(result.steps).map((step) => stateOfStep(result, step));
  const end = states.findIndex((state) => state !== 'passed');
  return {
    passed: end < 0 ? states.length : end,
    failed: states.flatMap((state, i) => (state === 'failed' ? i + 1 : [])),
  };
}

export function compactRun(report: RunReport, about: Pick<RecordedRun, 'release' | 'purpose' | 'role'>): RecordedRun {
  const { startedMs, target, fixes, patches, series, profile, seed, hardware, durationMs, scenarios } = report;
  return {
    ...about,
    started: new Date(startedMs).toISOString(),
    target,
    ...(fixes === undefined ? {} : { fixes: [...fixes] }),
    ...(patches === undefined ? {} : { patches: [...patches] }),
    ...(series === undefined ? {} : { series }),
    profile,
    seed,
    hardware,
    minutes: Math.round(durationMs / 60_000),
    results: withStableKeys(scenarios).map(([key, result]) => compactResult(result, key)),
  };
}
