// A topic that is deleted and created again has generations. The sends of a reading belong to the latest one.
import type { Judgement } from './account.ts';
import { queueName, type ServedMessage, violationsFromRows } from './history/ledger.ts';
import type { MessagesReading } from './history/messages-reading.ts';
import type { BaseReading } from './history/reading.ts';
import { hasQueueOffset } from './history/rows.ts';

/** Records that a master has confirmed the deletion of a topic. */
export interface TopicDeletion extends BaseReading {
  readonly type: 'topic-deleted';
  readonly topic: string;
  /** The keys of all messages that were sent to the deleted generation. */
  readonly keys: ReadonlySet<string>;
}

/** Judges a reading without the messages of deleted generations, and reports what has outlived a deletion. */
export function judgeLatestGeneration(
  reading: MessagesReading,
  deletions: readonly TopicDeletion[],
  judge: (reading: MessagesReading) => Judgement,
): Judgement {
  if (deletions.length === 0) return judge(reading);
  const isDeleted = ({ key }: ServedMessage) => deletions.some(({ keys }) => keys.has(key));
  const isCurrent = (row: ServedMessage) => !isDeleted(row);
  const { stored, deliveries } = reading;
  const judged = judge({
    ...reading,
    stored: stored && stored.filter(isCurrent),
    deliveries: deliveries?.filter(isCurrent),
  });
  const returned = new Map([...(deliveries ?? []), ...(stored ?? [])].filter(isDeleted).map((row) => [row.key, row]));
  return {
    ...judged,
    checked: [...judged.checked, 'deleted-stays-deleted'],
    violations: [
      ...judged.violations,
      ...violationsFromRows(
        'deleted-stays-deleted',
        [...returned.values()],
        'messages of a deleted topic have returned',
        {
          id: 'messages',
        },
      ),
      ...violationsFromRows(
        'deleted-stays-deleted',
        offsetsOfDeleted(reading, deletions),
        'offsets in a deleted topic have returned',
        {
          id: 'offsets',
        },
      ),
    ],
  };
}

/** The stored offsets that lie beyond all that the consumer had read of the new generation. */
function offsetsOfDeleted({ progress = [], deliveries = [] }: MessagesReading, deletions: readonly TopicDeletion[]) {
  const byQueue = Map.groupBy(deliveries.filter(hasQueueOffset), queueName);
  return progress.filter((row) => {
    if (row.what !== 'found' || !row.offset || !deletions.some(({ topic }) => topic === row.topic)) return false;
    const read = byQueue.get(queueName(row)) ?? [];
    return !read.some(({ queueOffset, readMs }) => readMs <= row.atMs && queueOffset + 1 >= row.offset!);
  });
}
