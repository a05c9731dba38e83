// Finds where the lost messages were in the commit log, as one range for each master and epoch.
import { physicalOffsetOf } from '../../../lab/judge/history/ledger.ts';
import { epochOfMessage, type StoredMessageLocation } from './copies.ts';
import type { LostSend } from './lost-messages.ts';
import type { StorySources } from './story.ts';

export interface LostRange {
  /** The location of the range's first message. */
  readonly place: StoredMessageLocation;
  readonly lastOffset: number;
  readonly lastMs: number;
  readonly count: number;
}

/**
 * Groups lost messages into ranges of the commit log.
 * @param lost in the order of their acknowledgements. Messages whose response names no broker or offset are left out
 */
export function lostRangesOf(lost: readonly LostSend[], { replicas, timeline }: StorySources): LostRange[] {
  const places = lost.flatMap(({ send, broker }): StoredMessageLocation[] => {
    const offset = physicalOffsetOf(send);
    if (broker === undefined || offset === Infinity) return [];
    const place = { group: send.brokerName, broker, offset, sentMs: send.sentMs, acknowledgedMs: send.answeredMs };
    return [{ ...place, epoch: epochOfMessage(place, replicas, timeline) }];
  });
  const byTerm = Map.groupBy(places, ({ broker, epoch }) => `${broker} ${epoch}`);
  return Array.from(byTerm.values(), (same) => {
    const byOffset = same.toSorted((a, b) => a.offset - b.offset);
    return {
      place: byOffset[0]!,
      lastOffset: byOffset.at(-1)!.offset,
      lastMs: same.at(-1)!.acknowledgedMs,
      count: same.length,
    };
  });
}
