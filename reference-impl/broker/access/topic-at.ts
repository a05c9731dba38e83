import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { PropertyName, findProperty, propertyPattern } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import type { MessageStore } from '../../store/types.ts';
import { SCHEDULE_TOPIC } from '../topics/topic-name.ts';

/**
 * Internal topics that hold messages until they are delivered. The REAL_TOPIC property is trusted only in these topics,
 * because a client can set it on any message.
 */
const pendingDeliveryTopics: ReadonlySet<string> = new Set([HALF_TOPIC, SCHEDULE_TOPIC, WHEEL_TOPIC]);
const realTopic = propertyPattern(PropertyName.REAL_TOPIC);

/** Returns the real topic of the message at a commit log offset, or null if there is no message. */
export function topicAtLogOffset(store: MessageStore, offset: number): string | null {
  const record = store.lookMessage(offset);
  if (record === null) return null;
  const { topic, properties } = decodeRecord(record);
  return pendingDeliveryTopics.has(topic) ? (findProperty(properties, realTopic) ?? topic) : topic;
}
