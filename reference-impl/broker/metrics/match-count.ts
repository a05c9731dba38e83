import type { MessageFilter, MessageStore } from '../../store/types.ts';

/**
 * How many messages are sampled at most: `tagsMax` for a filter that looks only at tags, and `recordsMax` for a filter
 * that must read each record.
 */
const tagsMax = 20_000;
const recordsMax = 1000;

/**
 * Counts the messages in `[from, to)` of a queue that match a filter. A long range is extrapolated from a sample at its
 * beginning.
 */
export function estimateMatchingMessages(
  store: Pick<MessageStore, 'getMessages'>,
  topic: string,
  queueId: number,
  from: number,
  to: number,
  filter: MessageFilter,
): number {
  const { matchesRecord } = filter;
  const count = Math.min(to - from, matchesRecord === null ? tagsMax : recordsMax);
  let seen = 0;
  let matched = 0;
  // This filter counts matches but rejects everything, so that the store keeps scanning and returns no messages.
  const counting: MessageFilter = {
    matchesTagsCode(tagsCode) {
      if (seen >= count) return false;
      seen++;
      if (!filter.matchesTagsCode(tagsCode)) return false;
      if (matchesRecord !== null) return true;
      matched++;
      return false;
    },
    matchesRecord:
      matchesRecord &&
      ((record) => {
        if (matchesRecord(record)) matched++;
        return false;
      }),
  };
  for (let offset = from; offset < from + count;) {
    const { nextBeginOffset } = store.getMessages(topic, queueId, offset, 1, counting);
    if (nextBeginOffset <= offset) break;
    offset = nextBeginOffset;
  }
  return seen === 0 ? 0 : Math.round((matched * (to - from)) / seen);
}
