import { counted } from '../../../base/text/units.ts';
import { wrap } from '../../../base/text/wrap.ts';
import { oneLine } from '../../../base/text/one-line.ts';
import { harmLevels, rangeText } from '../../../model/known-issues/known-issue.ts';
import { proceduresText } from '../../../model/procedures/instructions.ts';
import type { Finding } from '../../doctor/diagnose.ts';
import { causeText, type Diagnosis, filledIn, issueOf } from '../diagnosis/advice.ts';
import type { Symptom } from '../diagnosis/causes.ts';
import { whereLogsAre } from '../diagnosis/missing-logs.ts';
import type { Incident } from '../explain.ts';
import type { Occurrences, QuotedLine } from '../input/evidence.ts';
import { clockTimeText, dateText } from '../timeline/cluster-logs.ts';
import { hasOutage } from '../timeline/timeline.ts';
import { quoteLogLines, quoteIndent, section, unreadLines } from './layout.ts';
import { groupSummary, timelineSections } from './timeline-text.ts';

const width = 110;
const detailedMax = 3;
const frequentMax = 5;
/** Maximum number of characters shown of a harmless log line: enough to recognize it. */
const noticeMax = 90;

export function incidentText(incident: Incident): string {
  const { causes, groups, missingLogs, notices, otherFindings, otherLosses } = incident;
  const hasAnswer = causes.length + groups.length + otherLosses.length > 0;
  const isAnswered = causes.length > 0 || groups.some(hasOutage);
  const noAnswer = incident.recognizedFiles === 0 ? 'The input has no log lines.' : 'No line matches a known cause.';
  const detailed = causes.slice(0, detailedMax);
  const procedures = detailed.flatMap((cause) => cause.procedures);
  const parts = [
    hasAnswer ? '' : noAnswer,
    ...detailed.map(diagnosisText),
    ...proceduresText(procedures, width),
    section('Less likely causes (--json includes their remedies)', causes.slice(detailedMax).map(symptomText)),
    [...groups.map(groupSummary), ...zoneLines(incident)].join('\n'),
    ...timelineSections(incident),
    section(
      'Other errors in the configuration files (run the doctor, with your release as --version)',
      otherFindings.map(findingText),
    ),
    section('Harmless, or side effects of restarts and failovers', notices.map(isAnswered ? noticeLine : symptomText)),
    section(
      'Missing logs',
      missingLogs.length === 0 ? [] : [...missingLogs.map(oneLine), wrap(whereLogsAre, width, '  ')],
    ),
    section('Not recognized', notUnderstood(incident)),
  ];
  return parts.filter((part) => part !== '').join('\n\n');
}

function diagnosisText(diagnosis: Diagnosis, rank: number): string {
  const { signature, match, consequences, findings, remedy } = diagnosis;
  const issue = issueOf(signature);
  const title = signature.impact === 'notice' ? 'Harmless' : rank === 0 ? 'Likely cause' : 'Also found';
  const rules = [...new Set(signature.rules.map((rule) => rule.split('/')[0]))];
  const doctor = rules.length === 0 || findings.length > 0 ? '' : ` The doctor checks for it (${rules.join(', ')}).`;
  const row = (label: string, text: string) => `  ${label.padEnd(8)}${wrap(oneLine(text), width, quoteIndent)}`;
  return [
    wrap(`${title}: ${oneLine(causeText(diagnosis))}`, width + quoteIndent.length, '  '),
    row('seen', occurrencesText(match)) + quoteLogLines(match.places),
    ...findings.map((finding) => row('config', findingText(finding))),
    ...(issue === undefined
      ? []
      : [
          row(
            'bug',
            `${issue.id}, in ${rangeText(issue.affected)}: ${harmLevels[issue.harm]}. ${issue.cause} ${issue.references[0]}`,
          ),
        ]),
    ...consequences.map((symptom) => row('effect', causeText(symptom)) + quoteLogLines(newPlaces(symptom, diagnosis))),
    row('fix', remedy),
    row('confirm', filledIn(signature.confirm, match.values) + doctor),
  ].join('\n');
}

function newPlaces({ match }: Symptom, cause: Symptom): QuotedLine[] {
  return match.places.filter(
    (one) => !cause.match.places.some(({ file, line }) => file === one.file && line === one.line),
  );
}

function findingText({ file, line, text, rule }: Finding): string {
  return `line ${line} of ${oneLine(file)}: ${text} (${rule.id})`;
}

function symptomText(symptom: Symptom): string {
  const text = `${oneLine(causeText(symptom))} (${occurrencesText(symptom.match)})`;
  return wrap(text, width, '    ') + quoteLogLines(symptom.match.places.slice(0, 1));
}

function noticeLine({ match: { count, places } }: Symptom): string {
  const [{ file, line, text }] = places as [QuotedLine];
  return oneLine(`${file}:${line}  ${text.slice(0, noticeMax)}${count === 1 ? '' : ` (${count} times)`}`);
}

function occurrencesText({ count, atMs, lastMs }: Occurrences): string {
  const times = count === 1 ? 'once' : `${count} times`;
  if (atMs === null || lastMs === null) return times;
  const first = `${dateText(atMs)} ${clockTimeText(atMs)}`;
  if (lastMs - atMs < 1000) return `${times}, at ${first}`;
  return `${times}, from ${first} to ${dateText(lastMs) === dateText(atMs) ? '' : `${dateText(lastMs)} `}${clockTimeText(lastMs)}`;
}

/** Describes the time zone that the log format implies. Log lines do not state their zone. */
function zoneLines({ formats }: Incident): string[] {
  if (formats.size === 0) return [];
  if (!formats.has('release')) return ['Times are as logged, in the local time zone of the process that wrote them.'];
  const others = formats.has('other') ? ' Lines in other formats use the local time of their process.' : '';
  return [`Times are as logged: UTC+8 with Apache's log configuration, regardless of the host's time zone.${others}`];
}

function notUnderstood(incident: Incident): string[] {
  const { unrecognized, errors, warnings, causes } = incident;
  const hasCause = causes.some(({ signature }) => signature.vague !== true && signature.impact !== 'notice');
  return [
    ...unreadLines(incident),
    ...(unrecognized.length === 0 ? [] : [`no RocketMQ log lines in ${oneLine(unrecognized.join(', '))}`]),
    ...unexplained(errors, 'error'),
    ...(hasCause ? [] : unexplained(warnings, 'warning')),
  ];
}

/** Lists the earliest kind of unexplained message, which often causes the others, and the most frequent kinds. */
function unexplained(kinds: readonly Occurrences[], noun: string): string[] {
  const timeOf = ({ atMs }: Occurrences) => atMs ?? Number.MAX_SAFE_INTEGER;
  const [first] = kinds.toSorted((a, b) => timeOf(a) - timeOf(b) || a.places[0]!.line - b.places[0]!.line);
  if (first === undefined) return [];
  const shown = [...new Set([first, ...kinds.slice(0, frequentMax)])];
  const lines = shown.map(
    (kind) => `${kind === first ? 'first ' : ''}${noun}, ${occurrencesText(kind)}:${quoteLogLines(kind.places)}`,
  );
  const more = kinds.length - shown.length;
  return more === 0 ? lines : [...lines, `${counted(more, 'more kind')} of ${noun}s`];
}
