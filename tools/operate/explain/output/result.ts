// Builds the summary at the end of the output of `explain`: the verdict, the evidence and the next step.
import { clusterTestSuggestion } from '../../../base/text/cluster-offer.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import type { CommandResult, NextStep } from '../../../base/text/result.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import type { Verdict } from '../../../base/verdict.ts';
import { causeText } from '../diagnosis/advice.ts';
import { logLocationHint } from '../diagnosis/missing-logs.ts';
import type { Incident } from '../explain.ts';
import { hasOutage } from '../timeline/timeline.ts';
import { groupSummary } from './timeline-text.ts';
import type { Certainty } from '../diagnosis/causes.ts';

export function incidentResult(incident: Incident, verdict: Verdict, isVerbose: boolean): CommandResult {
  const { causes, groups, missingLogs, recognizedFiles, version } = incident;
  const outages = groups.filter(hasOutage);
  const quiet = groups.filter((group) => !hasOutage(group));
  const events = outages.map(groupSummary);
  const cause = causeLines(incident);
  // Unless a cause is likely, list the failovers first, because they are facts and the causes are only guesses.
  const answers = causes[0]?.certainty === 'likely' ? [...cause, ...events] : [...events, ...cause];
  const none = recognizedFiles === 0 ? 'The input has no log lines.' : 'No line matches a known cause.';
  const [answer = none, ...rest] = [...answers, ...lossLines(incident)];
  return {
    verdict: verdict.outcome === 'undecided' ? `${answer} The diagnosis is inconclusive.` : answer,
    evidence: [
      ...rest,
      ...quiet.map(groupSummary),
      `Read ${countWithNoun(recognizedFiles, 'log')}.${isVerbose ? '' : foldedText(incident)}`,
      ...zoneLines(incident),
    ],
    notTested: [
      ...(missingLogs.length === 0 ? [] : [toPrintableLine(`missing logs (${missingLogs.join('; ')})`)]),
      ...(version === null ? ['the known issues of your release (--version)'] : []),
      'faults that leave no known line',
    ],
    next: nextStep(incident),
  };
}

const leads: Readonly<Record<Certainty, string>> = {
  likely: 'The logs show a likely cause.',
  possible: 'The logs show a problem, but do not prove its cause.',
  ended: 'The logs show a problem that is over.',
  harmless: 'The logs show no known fault.',
};

function causeLines({ causes: [first, ...others] }: Incident): string[] {
  if (first === undefined) return [];
  const likely = others.filter(({ certainty }) => certainty === 'likely');
  return [`${leads[first.certainty]} ${causeText(first)}`, ...likely.map((cause) => `Also: ${causeText(cause)}`)].map(
    toPrintableLine,
  );
}

/** Returns sentences about the possible message losses that no broker group's summary includes. */
function lossLines({ otherLosses, traces }: Incident): string[] {
  return [
    ...(otherLosses.length === 0
      ? []
      : [`Unidentified brokers may have lost messages in ${countWithNoun(otherLosses.length, 'place')}.`]),
    ...(traces.length === 0
      ? []
      : [`The logs have ${countWithNoun(traces.length, 'trace')} of known causes of message loss.`]),
  ];
}

function foldedText({ groups, causes, otherWarnings }: Incident): string {
  if (groups.length > 0) return ' --verbose adds the timeline and the harmless lines.';
  const isOpen = otherWarnings.length > 0 && causes.every(({ certainty }) => certainty !== 'likely');
  return isOpen ? ` --verbose adds the doctor's warnings about the settings.` : '';
}

/** Describes the time zone that the log format implies. Log lines do not state their zone. */
function zoneLines({ formats }: Incident): string[] {
  if (formats.size === 0) return [];
  if (!formats.has('release')) return ['Times are as logged, in the local time zone of the process that wrote them.'];
  const others = formats.has('other') ? ' Lines in other formats use the local time of their process.' : '';
  return [`Times are as logged: UTC+8 with Apache's log configuration, regardless of the host's time zone.${others}`];
}

function nextStep({
  causes: [first],
  groups,
  otherLosses,
  traces,
  otherFindings,
  recognizedFiles,
  missingLogs,
  version,
}: Incident): NextStep {
  if (recognizedFiles === 0) return [`Collect the logs. ${logLocationHint}`];
  const steps = [
    otherLosses.length + traces.length + groups.flatMap(({ losses }) => losses).length > 0 &&
      'Check that the messages sent just before each possible loss have arrived, and resend those that have not.',
    first?.certainty === 'likely' && 'Confirm the likely cause and apply its fix, as described above.',
    first?.certainty === 'possible' &&
      !groups.some(hasOutage) &&
      'Run the checks that the first finding lists before you apply a fix.',
    otherFindings.length > 0 && 'Correct the errors that the doctor found.',
  ].filter((step) => step !== false);
  const collect = missingLogs.length === 0 ? [] : [`Add the missing logs. ${logLocationHint}`];
  if (steps.length > 0) return [[...steps, ...collect].join(' ')];
  const [offer, ...command] = clusterTestSuggestion('conf/', version);
  return [[...collect, offer].join(' '), ...command];
}
