// Builds the story of a failure in which no message was lost: what the lab did, how the servers reacted, and what was
// wrong at the end.
import { faultPeriods } from '../../../lab/judge/history/fault-periods.ts';
import { faultImpacts } from '../../../operate/explain/diagnosis/signatures.ts';
import { clusterProblemSentences } from './cluster-faults.ts';
import { candidateLogSentences } from './elections.ts';
import { labActionSentences, roleChangeSentences, omitMiddleSentences, truncationSentences } from './happenings.ts';
import { wrongDecisionSentences } from './missteps.ts';
import {
  inTimeOrder,
  type StorySentence,
  sentenceFromEvidence,
  type FailureStory,
  type StorySources,
} from './story.ts';

/**
 * How many moments from the beginning and from the end of the run the story includes, and how many kinds of logged
 * symptoms.
 */
const storyLimits = { first: 3, last: 9, symptoms: 2 };

/**
 * Builds the story of a failure without a lost message.
 * @param momentMs when the first affected message was sent, or else when the check failed
 */
export function failureStory(momentMs: number, sources: StorySources): FailureStory {
  const { timeline, failure, scenario } = sources;
  const isEarlier = ({ atMs }: StorySentence) => atMs <= failure.atMs;
  const actions = labActionSentences(sources).filter(isEarlier);
  const lastFault = faultPeriods(timeline).findLast(({ fromMs }) => fromMs <= momentMs);
  const troubleMs = lastFault?.fromMs ?? actions.findLast(({ atMs }) => atMs <= momentMs)?.atMs ?? scenario.startedMs;
  const reactions = [
    ...roleChangeSentences(sources),
    ...candidateLogSentences(sources),
    ...truncationSentences(sources),
    ...detection(troubleMs, sources),
  ];
  const events = omitMiddleSentences(
    inTimeOrder([...actions, ...reactions.filter(isEarlier)]),
    storyLimits.first,
    storyLimits.last,
  );
  const findings = [...wrongDecisionSentences(sources).filter(isEarlier), ...clusterProblemSentences(sources)];
  const unexplained =
    scenario.knownIssue === undefined ? ['The roles and routes that the lab saw do not reveal why.'] : [];
  return {
    title: 'What led to the failure',
    summary: findings.length > 0 ? findings.map(({ text }) => text) : [failure.text, ...unexplained],
    sentences: inTimeOrder([
      ...events,
      ...symptoms(troubleMs, sources),
      ...findings,
      sentenceFromEvidence(failure, 'fact'),
    ]),
    troubleMs,
  };
}

/**
 * Returns a sentence if a controller noticed the loss of a broker. This distinguishes an undetected failure from a
 * missing election.
 */
function detection(troubleMs: number, { entries }: StorySources): StorySentence[] {
  const entry = entries.find(({ atMs, meaning }) => atMs >= troubleMs && meaning?.lostBroker !== undefined);
  if (entry === undefined) return [];
  return [
    sentenceFromEvidence(entry, 'context', `${entry.source} notices that it has lost ${entry.meaning!.lostBroker}.`),
  ];
}

/** Returns sentences for the most severe symptoms that `explain` recognizes, each citing its first log line. */
function symptoms(troubleMs: number, { entries, failure }: StorySources): StorySentence[] {
  const period = entries.filter(({ atMs }) => atMs >= troubleMs && atMs <= failure.atMs);
  const grave = period.filter(({ meaning }) => (meaning?.rank ?? Infinity) <= faultImpacts.indexOf('outage'));
  const ranked = grave.sort((a, b) => a.meaning!.rank! - b.meaning!.rank!);
  const byTopic = Map.groupBy(ranked, ({ meaning }) => meaning!.topic ?? meaning!.note);
  const first = Array.from(byTopic.values(), (same) => same[0]!).slice(0, storyLimits.symptoms);
  return first.map((entry) =>
    sentenceFromEvidence(entry, 'context', `${entry.source} logs a known symptom: ${entry.meaning!.note}`),
  );
}
