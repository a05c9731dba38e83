import type { MessageStore, ShortenedQueue } from '../../store/types.ts';
import { REVIVE_GROUP } from '../pop/revival.ts';
import type { OffsetTable } from './offset-table.ts';

/**
 * Moves back the consumer offsets that point into the truncated part of a queue. New messages will reuse those offsets,
 * so this broker would skip them if it were elected before it had copied the master's offsets.
 */
export function rewindTruncatedOffsets(offsets: OffsetTable, shortened: readonly ShortenedQueue[]): void {
  for (const { topic, queueId, maxOffset } of shortened)
    for (const group of offsets.groupsOf(topic)) {
      const limit = group === REVIVE_GROUP ? maxOffset - 1 : maxOffset;
      if (offsets.query(group, topic, queueId) > limit) offsets.commit(group, topic, queueId, limit);
    }
  if (shortened.length > 0) offsets.persist();
}

/**
 * Moves back every consumer offset that points past the end of its queue. This is needed after a power loss or a
 * failover, because offsets can survive these although their messages are lost.
 */
export function rewindOffsetsToLog(offsets: OffsetTable, store: Pick<MessageStore, 'queues' | 'countQueues'>): void {
  store.countQueues();
  rewindTruncatedOffsets(
    offsets,
    Array.from(store.queues(), ({ topic, queueId, nextOffset }) => ({ topic, queueId, maxOffset: nextOffset })),
  );
}
