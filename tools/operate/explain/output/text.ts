import { counted } from '../../../base/text/units.ts';
import { wrap } from '../../../base/text/wrap.ts';
import { oneLine } from '../../../base/text/one-line.ts';
import { rangeText } from '../../../model/known-issues/known-issue.ts';
import { proceduresText } from '../../../model/procedures/instructions.ts';
import { causeText } from '../diagnosis/advice.ts';
import type { Symptom } from '../diagnosis/symptom.ts';
import type { FoundTrace } from '../diagnosis/traces.ts';
import type { Incident } from '../explain.ts';
import type { Occurrences, QuotedLine } from '../input/quote.ts';
import { isReason } from '../input/reasons.ts';
import { clockTimeText, dateText } from '../timeline/cluster-logs.ts';
import { hasOutage } from '../timeline/timeline.ts';
import { diagnosisText, findingText, isOnlyProbablyHarmless } from './diagnosis-text.ts';
import { linesOf, occurrencesText, quoteLogLines, section, uncheckedText, unreadLines, width } from './layout.ts';
import { timelineSections } from './timeline-text.ts';
import { resultText } from '../../../base/text/result.ts';
import { incidentResult } from './result.ts';

const detailedMax = 3;
const frequentMax = 5;
const exceptionsMax = 20;
/** Maximum number of characters shown of a harmless log line: enough to recognize it. */
const noticeMax = 90;

/** @param isVerbose adds the timeline, harmless lines, and what the input neither shows nor rules out */
export function incidentText(incident: Incident, isVerbose = false, terminal?: NodeJS.WriteStream): string {
  const { causes, groups, notices, traces, unchecked } = incident;
  const isAnswered = causes.length > 0 || groups.some(hasOutage);
  // A failover is a fact, which guesses must not push off the screen.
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
    section(title, (byEvidence.get(isProbable) ?? []).map(isAnswered ? noticeLine : symptomText));
  const others = causes.filter((cause) => !detailed.includes(cause));
  const details = [
    ...detailed.map(diagnosisText),
    isLimitStated ? '' : wrap(uncheckedText(unchecked, 'The signatures were'), width, ''),
    ...proceduresText(procedures, width),
    section(
      'Less likely causes (--json includes their remedies)',
      others.map((other) => (other.certainty === 'ended' ? 'Over: ' : '') + symptomText(other)),
    ),
    section('Traces of known causes of message loss', traces.map(traceText)),
    settingsSection(incident, isVerbose),
    isVerbose ? possibleIssuesSection(incident) : '',
    ...timelineSections(incident, isVerbose),
    noticesSection('Harmless, or side effects of restarts and failovers', false),
    noticesSection('Probably harmless', true),
    section('Not recognized', notUnderstood(incident, isVerbose, isAnswered)),
  ];
  return resultText({ ...incidentResult(incident, isVerbose), details }, terminal);
}

/** Some mistakes produce no log line, so the long form has warnings too if nothing else gives an answer. */
function settingsSection(
  { causes, groups, otherFindings, otherWarnings, version }: Incident,
  isVerbose: boolean,
): string {
  const hasAnswer = causes.some(({ certainty }) => certainty === 'likely') || groups.some(hasOutage);
  const warnings = hasAnswer || !isVerbose ? [] : otherWarnings.slice(0, frequentMax);
  const lines = [...otherFindings, ...warnings].map((finding) =>
    wrap(oneLine(`${finding.severity}, ${findingText(finding)}. ${finding.about.remedy}`), width, '    '),
  );
  const hint = version !== null ? '' : ' (give your release as --version)';
  return section(`The doctor found in the settings${hint}`, lines);
}

function possibleIssuesSection({ causes, traces, possibleIssues }: Incident): string {
  if (traces.length > 0 || causes.some(({ certainty }) => certainty === 'likely')) return '';
  const lines = possibleIssues
    .slice(0, frequentMax)
    .map(({ issue: { id, title, fixed }, check }) =>
      wrap(`${title} ${check} (${id}; ${fixed === null ? 'no fix' : `fixed in ${fixed}`})`, width, '    '),
    );
  const more = possibleIssues.length - lines.length;
  return section(
    'Known issues that the logs neither show nor rule out',
    more === 0 ? lines : [...lines, `and ${more} more: --json lists them`],
  );
}

function traceText({ issue, text, atMs, places }: FoundTrace): string {
  const time = atMs === null ? '' : `${dateText(atMs)} ${clockTimeText(atMs)}: `;
  const file = issue.analysis ? `docs/causes/${issue.id}.md` : `matrix/known-issues/${issue.id}.yaml`;
  const page = `This applies only to ${rangeText(issue.affected)}: see ${file}.`;
  return wrap(`${time}${text} ${page}`, width, '    ') + quoteLogLines(places);
}

/** A line that a trace quotes is neither harmless nor unknown. */
function isTraced({ places: [first] }: Occurrences, traces: readonly FoundTrace[]): boolean {
  return traces.some(({ places }) => places.some(({ file, line }) => file === first?.file && line === first.line));
}

function symptomText(symptom: Symptom): string {
  const text = `${oneLine(causeText(symptom))} (${occurrencesText(symptom.match)})`;
  return wrap(text, width, '    ') + quoteLogLines(linesOf(symptom.match));
}

function noticeLine({ match }: Symptom): string {
  const [{ file, line, text }, ...below] = linesOf(match) as [QuotedLine, ...QuotedLine[]];
  const shown = isReason(text) ? text : text.slice(0, noticeMax);
  return (
    oneLine(`${file}:${line}  ${shown}${match.count === 1 ? '' : ` (${match.count} times)`}`) + quoteLogLines(below)
  );
}

function notUnderstood(incident: Incident, isVerbose: boolean, isAnswered: boolean): string[] {
  const { unrecognized, errors, warnings, exceptions, causes, groups, repeatedLine } = incident;
  const untraced = (kinds: readonly Occurrences[]) => kinds.filter((kind) => !isTraced(kind, incident.traces));
  const repeated = new Set(exceptions.slice(0, exceptionsMax));
  const hasCause = causes.some(({ certainty }) => certainty === 'likely') || (!isVerbose && groups.some(hasOutage));
  return [
    ...unreadLines(incident),
    ...(unrecognized.length === 0 ? [] : [`no RocketMQ log lines in ${oneLine(unrecognized.join(', '))}`]),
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
 * Lists the earliest kind of unexplained message, which often causes the others, the most frequent kinds, and repeated
 * exceptions.
 */
function unexplained(kinds: readonly Occurrences[], noun: string, repeated: ReadonlySet<Occurrences>): string[] {
  const timeOf = ({ atMs }: Occurrences) => atMs ?? Number.MAX_SAFE_INTEGER;
  const [first] = kinds.toSorted((a, b) => timeOf(a) - timeOf(b) || a.places[0]!.line - b.places[0]!.line);
  if (first === undefined) return [];
  const shown = [...new Set([first, ...kinds.filter((kind, i) => i < frequentMax || repeated.has(kind))])];
  const lines = shown.map(
    (kind) =>
      `${kind === first ? 'first ' : ''}${noun}${kind.varies ? ' with varying text' : ''}, ${occurrencesText(kind)}:${quoteLogLines(kind.places)}`,
  );
  const more = kinds.length - shown.length;
  return more === 0 ? lines : [...lines, `${counted(more, 'more kind')} of ${noun}s`];
}
