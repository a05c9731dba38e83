import type { ShortenedQueue } from '../../store/types.ts';
import { REVIVE_GROUP } from '../pop/revival.ts';
import type { OffsetTable } from './offset-table.ts';

/**
 * Moves back the consumer offsets that point into the truncated part of a queue. The queue reuses those offsets, so this
 * broker would skip messages if it were elected before it has copied the master's offsets.
 */
export function rewindOffsets(offsets: OffsetTable, shortened: readonly ShortenedQueue[]): void {
  for (const [topic, queues] of Map.groupBy(shortened, (queue) => queue.topic))
    for (const group of offsets.groupsOf(topic))
      for (const { queueId, maxOffset } of queues) {
        const limit = group === REVIVE_GROUP ? maxOffset - 1 : maxOffset;
        if (offsets.query(group, topic, queueId) > limit) offsets.commit(group, topic, queueId, limit);
      }
  if (shortened.length > 0) offsets.persist();
}
