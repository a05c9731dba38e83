import { countWithNoun } from '../../../base/text/units.ts';
import { wrapWithIndent } from '../../../base/text/wrap.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { releaseRangeText } from '../../../model/known-issues/known-issue.ts';
import { proceduresText } from '../../../model/procedures/instructions.ts';
import { causeText } from '../diagnosis/advice.ts';
import type { Symptom } from '../diagnosis/symptom.ts';
import type { FoundLossTrace } from '../diagnosis/traces.ts';
import type { Incident } from '../explain.ts';
import type { LogOccurrences, QuotedLine } from '../input/quote.ts';
import { hasExceptionOrResponse } from '../input/reasons.ts';
import { clockTimeText, dateText } from '../timeline/cluster-logs.ts';
import { hasOutage } from '../timeline/timeline.ts';
import { diagnosisText, findingText, isOnlyProbablyHarmless } from './diagnosis-text.ts';
import {
  quotedLinesOfMatch,
  occurrencesText,
  quoteLogLines,
  formatSection,
  describeUncheckedSource,
  describeUnreadFiles,
  explainTextWidth,
} from './layout.ts';
import { timelineSections } from './timeline-text.ts';
import { resultText } from '../../../base/text/result.ts';
import { incidentVerdict } from '../verdict.ts';
import { incidentResult } from './result.ts';

const detailedMax = 3;
const frequentMax = 5;
const exceptionsMax = 20;
/** Maximum number of characters shown of a harmless log line: enough to recognize it. */
const noticeMax = 90;

/**
 * Formats the text report of `explain`.
 * @param isVerbose adds the timeline, the harmless lines, and the known issues that the input neither shows nor rules
 * out
 */
export function incidentText(
  incident: Incident,
  isVerbose = false,
  terminal?: NodeJS.WriteStream,
  verdict = incidentVerdict(incident),
): string {
  const { causes, groups, notices, traces, unchecked } = incident;
  const isAnswered = causes.length > 0 || groups.some(hasOutage);
  // Choose the causes to show in detail. If there was an outage, show only the likely ones, so that guesses do not push
  // the failover off the screen.
  const detailed = causes
    .slice(0, detailedMax)
    .filter(({ certainty }, i) => isVerbose || (i === 0 && !groups.some(hasOutage)) || certainty === 'likely');
  const procedures = detailed.flatMap((cause) => cause.procedures);
  const isLimitStated = unchecked === null || detailed.some((cause) => cause.unchecked !== null);
  const byEvidence = Map.groupBy(
    isVerbose || (!isAnswered && groups.length === 0) ? notices.filter(({ match }) => !isTraced(match, traces)) : [],
    isOnlyProbablyHarmless,
  );
  const noticesSection = (title: string, isProbable: boolean) =>
    formatSection(title, (byEvidence.get(isProbable) ?? []).map(isAnswered ? noticeLine : symptomText));
  const others = causes.filter((cause) => !detailed.includes(cause));
  const details = [
    ...detailed.map(diagnosisText),
    isLimitStated
      ? ''
      : wrapWithIndent(describeUncheckedSource(unchecked, 'The signatures were'), explainTextWidth, ''),
    ...proceduresText(procedures, explainTextWidth),
    formatSection(
      'Less likely causes (--json includes their remedies)',
      others.map((other) => (other.certainty === 'ended' ? 'Over: ' : '') + symptomText(other)),
    ),
    formatSection('Traces of known causes of message loss', traces.map(traceText)),
    settingsSection(incident, isVerbose),
    isVerbose ? possibleIssuesSection(incident) : '',
    ...timelineSections(incident, isVerbose),
    noticesSection('Harmless, or side effects of restarts and failovers', false),
    noticesSection('Probably harmless', true),
    formatSection('Not recognized', notUnderstood(incident, isVerbose, isAnswered)),
  ];
  return resultText({ ...incidentResult(incident, verdict, isVerbose), details }, terminal);
}

/**
 * Returns the section with the doctor's findings about the settings. Some mistakes produce no log line, so the verbose
 * report also lists warnings if there is no likely cause and no outage.
 */
function settingsSection(
  { causes, groups, otherFindings, otherWarnings, version }: Incident,
  isVerbose: boolean,
): string {
  const hasAnswer = causes.some(({ certainty }) => certainty === 'likely') || groups.some(hasOutage);
  const warnings = hasAnswer || !isVerbose ? [] : otherWarnings.slice(0, frequentMax);
  const lines = [...otherFindings, ...warnings].map((finding) =>
    wrapWithIndent(
      toPrintableLine(`${finding.severity}, ${findingText(finding)}. ${finding.about.remedy}`),
      explainTextWidth,
      '    ',
    ),
  );
  const hint = version !== null ? '' : ' (give your release as --version)';
  return formatSection(`The doctor found in the settings${hint}`, lines);
}

function possibleIssuesSection({ causes, traces, possibleIssues }: Incident): string {
  if (traces.length > 0 || causes.some(({ certainty }) => certainty === 'likely')) return '';
  const lines = possibleIssues
    .slice(0, frequentMax)
    .map(({ issue: { id, title, fixed }, check }) =>
      wrapWithIndent(
        `${title} ${check} (${id}; ${fixed === null ? 'no fix' : `fixed in ${fixed}`})`,
        explainTextWidth,
        '    ',
      ),
    );
  const more = possibleIssues.length - lines.length;
  return formatSection(
    'Known issues that the logs neither show nor rule out',
    more === 0 ? lines : [...lines, `and ${more} more: --json lists them`],
  );
}

function traceText({ issue, text, atMs, places }: FoundLossTrace): string {
  const time = atMs === null ? '' : `${dateText(atMs)} ${clockTimeText(atMs)}: `;
  const file = issue.analysis ? `docs/causes/${issue.id}.md` : `matrix/known-issues/${issue.id}.yaml`;
  const page = `This applies only to ${releaseRangeText(issue.affected)}: see ${file}.`;
  return wrapWithIndent(`${time}${text} ${page}`, explainTextWidth, '    ') + quoteLogLines(places);
}

/** Whether a loss trace quotes this line. Such a line must not be listed as harmless or as unrecognized. */
function isTraced({ places: [first] }: LogOccurrences, traces: readonly FoundLossTrace[]): boolean {
  return traces.some(({ places }) => places.some(({ file, line }) => file === first?.file && line === first.line));
}

function symptomText(symptom: Symptom): string {
  const text = `${toPrintableLine(causeText(symptom))} (${occurrencesText(symptom.match)})`;
  return wrapWithIndent(text, explainTextWidth, '    ') + quoteLogLines(quotedLinesOfMatch(symptom.match));
}

function noticeLine({ match }: Symptom): string {
  const [{ file, line, text }, ...below] = quotedLinesOfMatch(match) as [QuotedLine, ...QuotedLine[]];
  const shown = hasExceptionOrResponse(text) ? text : text.slice(0, noticeMax);
  return (
    toPrintableLine(`${file}:${line}  ${shown}${match.count === 1 ? '' : ` (${match.count} times)`}`) +
    quoteLogLines(below)
  );
}

function notUnderstood(incident: Incident, isVerbose: boolean, isAnswered: boolean): string[] {
  const { unrecognized, errors, warnings, exceptions, causes, groups, repeatedLine } = incident;
  const untraced = (kinds: readonly LogOccurrences[]) => kinds.filter((kind) => !isTraced(kind, incident.traces));
  const repeated = new Set(exceptions.slice(0, exceptionsMax));
  const hasCause = causes.some(({ certainty }) => certainty === 'likely') || (!isVerbose && groups.some(hasOutage));
  return [
    ...describeUnreadFiles(incident),
    ...(unrecognized.length === 0 ? [] : [`no RocketMQ log lines in ${toPrintableLine(unrecognized.join(', '))}`]),
    ...unexplained(untraced(errors), 'error', repeated),
    ...unexplained(
      untraced(warnings).filter((kind) => !hasCause || exceptions.includes(kind)),
      'warning',
      repeated,
    ),
    ...unexplained(
      exceptions.filter((kind) => !errors.includes(kind) && !warnings.includes(kind)),
      'exception',
      repeated,
    ),
    ...(isAnswered || repeatedLine === null
      ? []
      : [`repeated line, ${occurrencesText(repeatedLine)}:${quoteLogLines(repeatedLine.places)}`]),
  ];
}

/**
 * Lists unexplained messages of three sorts: the earliest kind (which often causes the others), the most frequent
 * kinds, and repeated exceptions.
 */
function unexplained(kinds: readonly LogOccurrences[], noun: string, repeated: ReadonlySet<LogOccurrences>): string[] {
  const timeOf = ({ atMs }: LogOccurrences) => atMs ?? Number.MAX_SAFE_INTEGER;
  const [first] = kinds.toSorted((a, b) => timeOf(a) - timeOf(b) || a.places[0]!.line - b.places[0]!.line);
  if (first === undefined) return [];
  const shown = [...new Set([first, ...kinds.filter((kind, i) => i < frequentMax || repeated.has(kind))])];
  const lines = shown.map(
    (kind) =>
      `${kind === first ? 'first ' : ''}${noun}${kind.varies ? ' with varying text' : ''}, ${occurrencesText(kind)}:${quoteLogLines(kind.places)}`,
  );
  const more = kinds.length - shown.length;
  return more === 0 ? lines : [...lines, `${countWithNoun(more, 'more kind')} of ${noun}s`];
}
