import { toPrintableLine } from '../../../base/text/one-line.ts';
import { wrapWithIndent } from '../../../base/text/wrap.ts';
import { harmLevels, releaseRangeText } from '../../../model/known-issues/known-issue.ts';
import type { Finding } from '../../doctor/diagnose.ts';
import { causeText, type Diagnosis, fillPlaceholders } from '../diagnosis/advice.ts';
import { knownIssuesOfSymptom } from '../diagnosis/candidates.ts';
import { isOverruledByResponse, type Symptom } from '../diagnosis/symptom.ts';
import type { SymptomCourse } from '../diagnosis/course.ts';
import type { QuotedLine } from '../input/quote.ts';
import {
  quotedLinesOfMatch,
  occurrencesText,
  quoteIndent,
  quoteLogLines,
  describeUncheckedSource,
  explainTextWidth,
} from './layout.ts';

const courseNotes: Partial<Record<SymptomCourse, string>> = {
  'side effect': 'It occurred only around a start, a stop or an election, and then stopped.',
  settling:
    'Healthy clusters log this around a start, a stop or an election, and the logs end too soon to show whether it stops.',
  brief: 'A restart or an election can cause this for up to two minutes. It matters most if it continues.',
};

const row = (label: string, text: string) =>
  `  ${label.padEnd(8)}${wrapWithIndent(toPrintableLine(text), explainTextWidth, quoteIndent)}`;

export function diagnosisText(diagnosis: Diagnosis, rank: number): string {
  const { match, consequences, findings, certainty, unchecked } = diagnosis;
  const note = certainty === 'likely' ? undefined : noteOn(diagnosis);
  return [
    wrapWithIndent(
      `${titleOf(diagnosis, rank)}: ${toPrintableLine(causeText(diagnosis))}`,
      explainTextWidth + quoteIndent.length,
      '  ',
    ),
    row('seen', occurrencesText(match)) + quoteLogLines(quotedLinesOfMatch(match)),
    ...(note === undefined ? [] : [row('note', note)]),
    ...(match.endedBy === null ? [] : [row('over', 'as a later line shows') + quoteLogLines([match.endedBy.place])]),
    ...findings.map((finding) =>
      row(
        'config',
        findingText(finding === diagnosis.verdict.finding ? { ...finding, text: 'this setting causes it' } : finding),
      ),
    ),
    ...knownIssuesOfSymptom(diagnosis).map((issue) =>
      row(
        'bug',
        `${issue.id}, in ${releaseRangeText(issue.affected)}: ${harmLevels[issue.harm]}. ${issue.cause} ${issue.references[0]}`,
      ),
    ),
    ...consequences.map(
      (symptom) =>
        row('effect', symptom.signature.asEffect ?? causeText(symptom)) + quoteLogLines(newPlaces(symptom, diagnosis)),
    ),
    ...adviceRows(diagnosis),
    ...(unchecked === null ? [] : [row('limit', describeUncheckedSource(unchecked, 'This signature was'))]),
  ].join('\n');
}

function noteOn({ signature, match, consequences }: Diagnosis): string | undefined {
  if (signature.impact === 'notice') {
    if (match.isRepeating)
      return 'It continued for more than two minutes, and no start, stop or election explains that.';
    return signature.seenHealthy
      ? undefined
      : "That follows from the source code. Switchlab's logs of healthy clusters do not have the line.";
  }
  const isUndecided = match.course === 'settling' || match.course === 'brief';
  if (isUndecided && match.isRepeating) return 'It repeats, and the logs do not show that it has stopped for good.';
  const hasLastingEffect = consequences.some((effect) => effect.match.isRepeating);
  return isUndecided && hasLastingEffect ? 'Its effect repeats.' : courseNotes[match.course];
}

/** Whether the line is considered harmless only from the source code or from logs of other releases. */
export function isOnlyProbablyHarmless({ signature, unchecked }: Symptom): boolean {
  return unchecked !== null || (signature.impact === 'notice' && signature.seenHealthy !== true);
}

function titleOf(diagnosis: Diagnosis, rank: number): string {
  const { certainty, options, signature, verdict } = diagnosis;
  if (certainty === 'harmless') return isOnlyProbablyHarmless(diagnosis) ? 'Probably harmless' : 'Harmless';
  if (certainty === 'ended') return 'Earlier problem';
  if (certainty === 'likely') return rank === 0 ? 'Likely cause' : 'Also found';
  const isUndecided = options.length > 0 || (signature.vague === true && verdict.shown === null);
  return isUndecided || signature.ambiguous === true ? 'Symptom' : 'Possible cause';
}

function adviceRows(diagnosis: Diagnosis): string[] {
  const { signature, verdict, findings, options, remedy, confirm, certainty } = diagnosis;
  const rules = [...new Set(signature.rules.map((rule) => rule.split('/')[0]))].join(', ');
  const isFromDoctor = findings.length > 0 || signature.fragments.length === 0;
  const hasReason = verdict.shown !== null || isOverruledByResponse(diagnosis);
  const doctor = rules === '' || isFromDoctor || hasReason ? '' : `The doctor checks for it (${rules}).`;
  const ruledOut = (verdict.shown === null && certainty !== 'likely' ? verdict.ruledOut : []).map(
    ({ candidate, because }) =>
      row('not', `${fillPlaceholders(candidate.cause, verdict.values)} Ruled out, because ${because}.`),
  );
  if (options.length === 0) return [...ruledOut, row('confirm', `${confirm} ${doctor}`.trim()), row('fix', remedy)];
  const open = options.flatMap(({ text, check, remedy: fix }) => [
    row('maybe', text),
    row('  check', check),
    row('  fix', fix),
  ]);
  return [
    ...open,
    ...ruledOut,
    ...(doctor === '' ? [] : [row('doctor', `Run it on your configuration files (${rules}).`)]),
  ];
}

function newPlaces({ match }: Symptom, cause: Symptom): QuotedLine[] {
  return quotedLinesOfMatch(match).filter(
    (quoted) => !quotedLinesOfMatch(cause.match).some(({ file, line }) => file === quoted.file && line === quoted.line),
  );
}

export function findingText({ file, line, text, rule }: Finding): string {
  return `line ${line} of ${toPrintableLine(file)}: ${text} (${rule.id})`;
}
