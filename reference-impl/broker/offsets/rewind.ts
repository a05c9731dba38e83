import type { MessageStore, ShortenedQueue } from '../../store/types.ts';
import { REVIVE_GROUP } from '../pop/revival.ts';
import type { OffsetTable } from './offset-table.ts';

/**
 * Moves back the consumer offsets that point into the truncated part of a queue. The queue reuses those offsets, so
 * this broker would skip messages if it were elected before it has copied the master's offsets.
 */
export function rewindOffsets(offsets: OffsetTable, shortened: readonly ShortenedQueue[]): void {
  const groups = offsets.groupsByTopic();
  for (const { topic, queueId, maxOffset } of shortened)
    for (const group of groups.get(topic) ?? []) {
      const limit = group === REVIVE_GROUP ? maxOffset - 1 : maxOffset;
      if (offsets.query(group, topic, queueId) > limit) offsets.commit(group, topic, queueId, limit);
    }
  if (shortened.length > 0) offsets.persist();
}

/**
 * Does the same for every queue after a power loss or a failover, which offsets can survive although their messages do
 * not.
 */
export function rewindOffsetsToLog(offsets: OffsetTable, store: Pick<MessageStore, 'queues' | 'countQueues'>): void {
  store.countQueues();
  rewindOffsets(
    offsets,
    Array.from(store.queues(), ({ topic, queueId, nextOffset }) => ({ topic, queueId, maxOffset: nextOffset })),
  );
}
