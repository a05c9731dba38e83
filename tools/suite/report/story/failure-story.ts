// The story of a failure without a lost message: what the lab did, how the servers reacted, and what was amiss in the
// end.
import { faultPeriods } from '../../../lab/judge/history/fault-periods.ts';
import { impacts } from '../../../operate/explain/diagnosis/signatures.ts';
import { clusterFaults } from './cluster-faults.ts';
import { candidateLogs } from './elections.ts';
import { interventions, roleChanges, shortened, truncations } from './happenings.ts';
import { missteps } from './missteps.ts';
import { inTimeOrder, type Sentence, sentenceOn, type Story, type StorySources } from './story.ts';

/** How many moments are told from the beginning and from the end of the run, and how many kinds of logged symptoms. */
const told = { first: 3, last: 9, symptoms: 2 };

/** @param momentMs when the first affected message was sent, or else when the check failed */
export function failureStory(momentMs: number, sources: StorySources): Story {
  const { timeline, failure, scenario } = sources;
  const isEarlier = ({ atMs }: Sentence) => atMs <= failure.atMs;
  const actions = interventions(sources).filter(isEarlier);
  const lastFault = faultPeriods(timeline).findLast(({ fromMs }) => fromMs <= momentMs);
  const troubleMs = lastFault?.fromMs ?? actions.findLast(({ atMs }) => atMs <= momentMs)?.atMs ?? scenario.startedMs;
  const reactions = [
    ...roleChanges(sources),
    ...candidateLogs(sources),
    ...truncations(sources),
    ...detection(troubleMs, sources),
  ];
  const events = shortened(inTimeOrder([...actions, ...reactions.filter(isEarlier)]), told.first, told.last);
  const findings = [...missteps(sources).filter(isEarlier), ...clusterFaults(sources)];
  const unexplained =
    scenario.knownIssue === undefined ? ['The roles and routes that the lab saw do not reveal why.'] : [];
  return {
    title: 'What led to the failure',
    summary: findings.length > 0 ? findings.map(({ text }) => text) : [failure.text, ...unexplained],
    sentences: inTimeOrder([...events, ...symptoms(troubleMs, sources), ...findings, sentenceOn(failure, 'fact')]),
    troubleMs,
  };
}

/** Whether a controller noticed the loss of a broker tells a missed failure from a missed election. */
function detection(troubleMs: number, { entries }: StorySources): Sentence[] {
  const entry = entries.find(({ atMs, meaning }) => atMs >= troubleMs && meaning?.lostBroker !== undefined);
  if (entry === undefined) return [];
  return [sentenceOn(entry, 'context', `${entry.source} notices that it has lost ${entry.meaning!.lostBroker}.`)];
}

/** The first lines of the gravest symptoms that `explain` knows. */
function symptoms(troubleMs: number, { entries, failure }: StorySources): Sentence[] {
  const period = entries.filter(({ atMs }) => atMs >= troubleMs && atMs <= failure.atMs);
  const grave = period.filter(({ meaning }) => (meaning?.rank ?? Infinity) <= impacts.indexOf('outage'));
  const ranked = grave.sort((a, b) => a.meaning!.rank! - b.meaning!.rank!);
  const byTopic = Map.groupBy(ranked, ({ meaning }) => meaning!.topic ?? meaning!.note);
  const first = Array.from(byTopic.values(), (same) => same[0]!).slice(0, told.symptoms);
  return first.map((entry) =>
    sentenceOn(entry, 'context', `${entry.source} logs a known symptom: ${entry.meaning!.note}`),
  );
}
