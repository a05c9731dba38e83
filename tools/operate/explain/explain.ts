// `explain` reads logs once (`input`), rebuilds the elections (`timeline`), has the doctor judge settings and tables
// (`state`), weighs the signatures of `matrix/signatures` against all of that (`diagnosis`), and prints the result
// (`output`).
import { SetupError } from '../../base/errors.ts';
import { listText } from '../../base/text/list.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import type { Finding } from '../doctor/diagnose.ts';
import { type Diagnosis, withAdvice } from './diagnosis/advice.ts';
import { knownIssuesOfSymptom } from './diagnosis/candidates.ts';
import { rankCauses, type RootCause } from './diagnosis/causes.ts';
import { type UncheckedLogSource, uncheckedInput } from './diagnosis/coverage.ts';
import { FragmentMatcher } from './diagnosis/matcher.ts';
import { missingLogs, logLocationHint } from './diagnosis/missing-logs.ts';
import { type PossibleIssue, possibleIssues } from './diagnosis/possible-issues.ts';
import { marks, signaturesForRelease } from './diagnosis/signatures.ts';
import { findLossTraces, type FoundLossTrace } from './diagnosis/traces.ts';
import type { LogEvidence } from './input/evidence.ts';
import type { LogOccurrences } from './input/quote.ts';
import { findLogs } from './input/log-files.ts';
import { readLogFiles } from './input/read-files.ts';
import { namesException } from './input/reasons.ts';
import { compareByCountDescending } from './input/unexplained.ts';
import { describeUnreadFiles } from './output/layout.ts';
import { deriveClusterState } from './state/cluster-state.ts';
import { type LogTimeline, timelineOf } from './timeline/timeline.ts';

export interface Incident
  extends LogTimeline,
    Pick<LogEvidence, 'problems' | 'skipped' | 'unrecognized' | 'formats' | 'recognizedFiles'> {
  /** The causes, most likely first. */
  readonly causes: readonly Diagnosis[];
  readonly notices: readonly RootCause[];
  readonly traces: readonly FoundLossTrace[];
  /**
   * The known issues that can occur with the cluster's release and settings, but for which the logs contain no
   * evidence.
   */
  readonly possibleIssues: readonly PossibleIssue[];
  /** Errors in the configuration files and logged settings that belong to none of the causes. */
  readonly otherFindings: readonly Finding[];
  /** Warnings about the settings that belong to none of the causes. */
  readonly otherWarnings: readonly Finding[];
  /** The release that the user gave. */
  readonly version: string | null;
  /** An unexplained line that is not a warning, but makes up most of a short input. */
  readonly repeatedLine: LogOccurrences | null;
  readonly missingLogs: readonly string[];
  /** Set if the input comes from a release or a client against which the signatures were not checked. */
  readonly unchecked: UncheckedLogSource | null;
  /** Entries that no signature explains, the most frequent first. */
  readonly errors: readonly LogOccurrences[];
  readonly warnings: readonly LogOccurrences[];
  /** Unexplained entries of any level that have an exception and repeat, the most frequent first. */
  readonly exceptions: readonly LogOccurrences[];
}

/**
 * Reads logs and diagnoses the incident that they record.
 * @param paths files and folders; `-` is standard input
 * @param version the release whose known issues to look for; null for all releases
 */
export async function explain(paths: readonly string[], version: string | null = null): Promise<Incident> {
  const files = findLogs(paths);
  const evidence = await readLogFiles(files, new FragmentMatcher([...signaturesForRelease(version), ...marks()]));
  // An empty log is valid input: servers create most of their logs empty.
  const isEmpty = evidence.emptyFiles > 0 && evidence.problems.length === 0;
  if (evidence.recognizedFiles === 0 && !isEmpty) throw nothingRecognized(evidence);
  const { problems, skipped, unrecognized, formats, unexplained, recognizedFiles } = evidence;
  const timeline = timelineOf(evidence);
  const state = await deriveClusterState(files, evidence, version);
  const ranking = rankCauses(evidence, timeline, state);
  const causes = await Promise.all(ranking.causes.map((cause) => withAdvice(cause, state.scope)));
  const used = new Set(causes.flatMap((cause) => cause.findings));
  const unused = state.findings.filter((finding) => finding.follows === null && !used.has(finding));
  const errors = unexplained.ERROR.ranked();
  const warnings = unexplained.WARN.ranked();
  const traces = findLossTraces(evidence, timeline, state.scope.release);
  const symptoms = [...causes, ...ranking.notices].flatMap((root) => root.consequences.concat(root));
  const shown = new Set([...symptoms.flatMap(knownIssuesOfSymptom), ...traces.map(({ issue }) => issue)]);
  return {
    ...timeline,
    causes,
    notices: ranking.notices,
    traces,
    possibleIssues: possibleIssues(state.issues.filter((issue) => !shown.has(issue))),
    otherFindings: unused.filter(({ severity }) => severity === 'error'),
    otherWarnings: unused.filter(({ severity }) => severity === 'warning'),
    version,
    repeatedLine: evidence.routine.dominant(),
    missingLogs: missingLogs(causes, timeline, evidence),
    unchecked: uncheckedInput(state.scope.release, evidence.hasOtherClient),
    errors,
    warnings,
    exceptions: [...errors, ...warnings, ...unexplained.INFO.ranked()]
      .sort(compareByCountDescending)
      .filter(({ count, places }) => count > 1 && places.some(({ text }) => namesException(text))),
    problems,
    skipped,
    unrecognized,
    formats,
    recognizedFiles,
  };
}

function nothingRecognized(evidence: LogEvidence): SetupError {
  const { unrecognized } = evidence;
  const unread = describeUnreadFiles(evidence).map((line) => line.replace(/\.?$/, '.'));
  if (unrecognized.length === 0 && unread.length > 0) return new SetupError(unread.join('\n'));
  const what =
    unrecognized.length === 0
      ? 'The input has no log lines'
      : `No RocketMQ log lines were found in ${toPrintableLine(listText(unrecognized))}`;
  return new SetupError([`${what}. ${logLocationHint}`, ...unread].join('\n'));
}
