// Finds decisions of the servers that the lab's polls show to be wrong, whether or not they did harm.
import { controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import { eventEntry } from '../logs/lab-entries.ts';
import { offsetText } from '../text/replica-words.ts';
import { contestedElections } from './elections.ts';
import { controllerRecordAt } from './happenings.ts';
import { type StorySentence, sentenceFromEvidence, type StorySources } from './story.ts';

/**
 * Returns sentences about wrong decisions. It returns at most two of each kind, because a server can repeat its
 * mistake.
 */
export function wrongDecisionSentences(sources: StorySources): StorySentence[] {
  return [shorterLogElections, routeRelapses].flatMap((find) => find(sources).slice(0, 2));
}

/**
 * Finds elections in which another candidate was seen with a longer log than the winner. The winner's log end is taken
 * from the start of its new epoch.
 */
function shorterLogElections(sources: StorySources): StorySentence[] {
  return contestedElections(sources).flatMap(({ record, rivals, states }) => {
    const begun = states.flatMap(({ epochs }) => epochs.at(-1) ?? []);
    const startOffset = begun.find(({ epoch }) => epoch === record.masterEpoch)?.startOffset ?? Infinity;
    const longer = rivals.find(({ state }) => state.endOffset > startOffset);
    if (longer === undefined) return [];
    const text = `${record.master} is elected with a log that ends at ${offsetText(startOffset)}, although that of ${longer.broker}, which is in the SyncStateSet too, had reached ${offsetText(longer.state.endOffset)}.`;
    return { atMs: record.atMs, text, role: 'fact', evidence: longer.state.evidence } as const;
  });
}

/**
 * Finds cases in which a NameServer listed the controllers' master, and then went back to a broker that was not elected
 * afterwards.
 */
function routeRelapses({ timeline }: StorySources): StorySentence[] {
  const routes = timeline.filter((event) => event.kind === 'route');
  const series = Map.groupBy(routes, ({ namesrv, group }) => `${namesrv} ${group}`);
  return [...series.values()].flatMap((changes) =>
    changes.flatMap((route, i) => {
      const { namesrv, group, master, atMs } = route;
      const former = changes[i - 1]?.master ?? null;
      if (former === null || master === null || master === former) return [];
      const isElected = controllerRecordsOfGroup(timeline, group).some(
        (record) => record.atMs >= atMs && record.master === master,
      );
      if (isElected || controllerRecordAt(timeline, group, atMs)?.master !== former) return [];
      const text = `${namesrv} routes clients to ${master} again, in place of the controllers’ master, ${former}.`;
      const wasListed = changes.slice(0, i).some((earlier) => earlier.master === master);
      return wasListed ? sentenceFromEvidence(eventEntry(route, timeline), 'fact', text) : [];
    }),
  );
}
