import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { PropertyName, propertyOf, propertyPattern } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import type { MessageStore } from '../../store/types.ts';
import { SCHEDULE_TOPIC } from '../topics/topic-name.ts';

/** Internal topics that hold messages until delivery. REAL_TOPIC is trusted only there, since clients can set it. */
const waiting: ReadonlySet<string> = new Set([HALF_TOPIC, SCHEDULE_TOPIC, WHEEL_TOPIC]);
const realTopic = propertyPattern(PropertyName.REAL_TOPIC);

/** Returns the real topic of the message at a commit log offset, or null if there is no message. */
export function topicAt(store: MessageStore, offset: number): string | null {
  const record = store.lookMessage(offset);
  if (record === null) return null;
  const { topic, properties } = decodeRecord(record);
  return waiting.has(topic) ? (propertyOf(properties, realTopic) ?? topic) : topic;
}
