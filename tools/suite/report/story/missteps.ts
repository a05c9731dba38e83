// Decisions of the servers that the lab's polls show to be wrong, whatever came of them.
import { recordsOf } from '../../../lab/judge/history/master-terms.ts';
import { eventEntry } from '../logs/lab-entries.ts';
import { offsetText } from '../text/replica-words.ts';
import { contestedElections } from './elections.ts';
import { recordAt } from './happenings.ts';
import { type Sentence, sentenceOn, type StorySources } from './story.ts';

/** At most two of each kind, because a server can repeat its mistake. */
export function missteps(sources: StorySources): Sentence[] {
  return [shorterLogElections, routeRelapses].flatMap((find) => find(sources).slice(0, 2));
}

/** A new master's epoch begins where its log ended. Another candidate was seen with more before the election. */
function shorterLogElections(sources: StorySources): Sentence[] {
  return contestedElections(sources).flatMap(({ record, rivals, states }) => {
    const begun = states.flatMap(({ epochs }) => epochs.at(-1) ?? []);
    const startOffset = begun.find(({ epoch }) => epoch === record.masterEpoch)?.startOffset ?? Infinity;
    const longer = rivals.find(({ state }) => state.endOffset > startOffset);
    if (longer === undefined) return [];
    const text = `${record.master} is elected with a log that ends at ${offsetText(startOffset)}, although that of ${longer.broker}, which is in the SyncStateSet too, had reached ${offsetText(longer.state.endOffset)}.`;
    return { atMs: record.atMs, text, role: 'fact', evidence: longer.state.evidence } as const;
  });
}

/** A NameServer that listed the controllers' master, and then a broker that was not elected afterwards. */
function routeRelapses({ timeline }: StorySources): Sentence[] {
  const routes = timeline.filter((event) => event.kind === 'route');
  const series = Map.groupBy(routes, ({ namesrv, group }) => `${namesrv} ${group}`);
  return [...series.values()].flatMap((changes) =>
    changes.flatMap((route, i) => {
      const { namesrv, group, master, atMs } = route;
      const former = changes[i - 1]?.master ?? null;
      if (former === null || master === null || master === former) return [];
      const isElected = recordsOf(timeline, group).some((record) => record.atMs >= atMs && record.master === master);
      if (isElected || recordAt(timeline, group, atMs)?.master !== former) return [];
      const text = `${namesrv} routes clients to ${master} again, in place of the controllers’ master, ${former}.`;
      const wasListed = changes.slice(0, i).some((earlier) => earlier.master === master);
      return wasListed ? sentenceOn(eventEntry(route, timeline), 'fact', text) : [];
    }),
  );
}
