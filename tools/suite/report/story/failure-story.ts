// The story of a failure without a lost message: what the lab did, how the servers reacted, and what was amiss in the end.
import { eventEntry } from '../logs/lab-entries.ts';
import { offsetText } from '../text/replica-words.ts';
import { clusterFaults } from './cluster-faults.ts';
import { interventions, roleChanges, shortened } from './happenings.ts';
import { truncationsOf } from './replica-logs.ts';
import { inTimeOrder, type Sentence, sentenceOn, type Story, type StorySources } from './story.ts';

/** How many events are told from the beginning and from the end of the run, and how many kinds of logged symptoms. */
const told = { first: 3, last: 9, symptoms: 2 };

/** @param momentMs when the first affected message was sent, or else when the check failed */
export function failureStory(momentMs: number, sources: StorySources): Story {
  const { timeline, failure, scenario } = sources;
  const isEarlier = ({ atMs }: Sentence) => atMs <= failure.atMs;
  const actions = interventions(sources).filter(isEarlier);
  const lastFault = timeline.findLast(
    (event) => event.kind === 'fault' && event.what === 'begins' && event.atMs <= momentMs,
  );
  const troubleMs = (lastFault ?? actions.findLast(({ atMs }) => atMs <= momentMs))?.atMs ?? scenario.startedMs;
  const reactions = [...roleChanges(timeline), ...routeRelapses(sources), ...truncations(sources)].filter(isEarlier);
  const events = shortened(inTimeOrder([...actions, ...reactions]), told.first, told.last);
  const faults = clusterFaults(sources);
  const summary =
    faults.length > 0
      ? faults.map(({ text }) => text)
      : [failure.text, 'The roles and routes that the lab saw do not reveal why.'];
  return {
    title: 'What led to the failure',
    summary,
    sentences: inTimeOrder([...events, ...symptoms(troubleMs, sources), ...faults, sentenceOn(failure, 'fact')]),
    troubleMs,
  };
}

/** A NameServer that had learned of a new master, and then went back to another broker than the controllers' master. */
function routeRelapses({ timeline }: StorySources): Sentence[] {
  const masters = new Map<string, string | null>();
  const listed = new Map<string, string | null>();
  const relapses = timeline.flatMap((event) => {
    if (event.kind === 'record') masters.set(event.group, event.master);
    if (event.kind !== 'route') return [];
    const key = `${event.namesrv} ${event.group}`;
    const before = listed.get(key);
    listed.set(key, event.master);
    const isChange = before !== undefined && before !== null && event.master !== null && event.master !== before;
    const wasLater = (other: (typeof timeline)[number]) =>
      other.kind === 'record' && other.atMs >= event.atMs && other.master === event.master;
    if (!isChange || before !== masters.get(event.group) || timeline.some(wasLater)) return [];
    const text = `${event.namesrv} replaces the controllers’ master, ${before}, with ${event.master} in its route.`;
    return sentenceOn(eventEntry(event, timeline), 'fact', text);
  });
  return relapses.slice(0, 2);
}

function truncations({ replicas }: StorySources): Sentence[] {
  return replicas.flatMap((replica) =>
    truncationsOf(replica).map(({ after, fromOffset, toOffset }) => {
      const text = `The log of ${replica.broker} shrinks from ${offsetText(fromOffset)} to ${offsetText(toOffset)}.`;
      return sentenceOn(after.evidence, 'context', text);
    }),
  );
}

/** The first lines of the gravest symptoms that `explain` knows. */
function symptoms(troubleMs: number, { entries, failure }: StorySources): Sentence[] {
  const period = entries.filter(({ atMs }) => atMs >= troubleMs && atMs <= failure.atMs);
  const known = period.filter(({ meaning }) => meaning?.rank !== undefined);
  const ranked = known.sort((a, b) => a.meaning!.rank! - b.meaning!.rank!);
  const byTopic = Map.groupBy(ranked, ({ meaning }) => meaning!.topic ?? meaning!.note);
  const first = Array.from(byTopic.values(), (same) => same[0]!).slice(0, told.symptoms);
  return first.map((entry) =>
    sentenceOn(entry, 'context', `${entry.source} logs a known symptom: ${entry.meaning!.note}`),
  );
}
