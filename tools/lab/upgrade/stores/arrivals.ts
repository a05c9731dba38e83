import { decodeProperties, PropertyName } from '../../../../reference-impl/message/properties.ts';
import { TRANS_CHECK_MAX_TIME_TOPIC } from '../../../../reference-impl/message/transaction-topics.ts';
import { readPendingSource } from './closed-store.ts';
import type { WaitingMessage } from './waiting-messages.ts';

/** How many times each message arrived in a topic, by `<topic> <UNIQ_KEY>`. */
export type MessageArrivalCounts = ReadonlyMap<string, number>;

/**
 * Counts the arrivals of pending messages in their target topics, and in the topic for half messages that the broker
 * has stopped checking.
 * @param root the root folder of a store, which a broker may have open
 * @param queueEnds the earlier end offset of each queue, by `<topic>/<queueId>`. Messages before it are ignored.
 */
export function countArrivalsInStore(
  root: string,
  messages: readonly WaitingMessage[],
  queueEnds: ReadonlyMap<string, number>,
): MessageArrivalCounts {
  using source = readPendingSource(root);
  const { store } = source;
  const topics = new Set([TRANS_CHECK_MAX_TIME_TOPIC, ...messages.flatMap((message) => message.topics)]);
  const arrivalCounts = new Map<string, number>();
  for (const { topic, queueId } of store.queues()) {
    if (!topics.has(topic)) continue;
    const end = store.maxOffsetInQueue(topic, queueId);
    // A store that was emptied starts at offset 0.
    const before = queueEnds.get(`${topic}/${queueId}`) ?? 0;
    for (let offset = before > end ? 0 : before; offset < end; offset++) {
      const message = store.messageAt(topic, queueId, offset);
      if (message === null) continue;
      const name = `${topic} ${decodeProperties(message.properties).get(PropertyName.UNIQ_KEY) ?? ''}`;
      arrivalCounts.set(name, (arrivalCounts.get(name) ?? 0) + 1);
    }
  }
  return arrivalCounts;
}

/** Whether the broker has stopped checking this half message. */
export function isHalfMessageDiscarded(arrivalCounts: MessageArrivalCounts, key: string): boolean {
  return arrivalCounts.has(`${TRANS_CHECK_MAX_TIME_TOPIC} ${key}`);
}
