import { decodeProperties, PropertyName } from '../properties.ts';
import type { StoredMessage } from '../types.ts';
import type { PendingMessages } from './half-messages.ts';
import { newestMessages, type PendingSource } from './source.ts';

export const WHEEL_TOPIC = 'rmq_sys_wheel_timer';
export const REVIVE_TOPIC_PREFIX = 'rmq_sys_REVIVE_LOG_';

export interface PendingTimerMessages extends PendingMessages {
  /** POP records on their way to the revive topic. `messages` holds only the producers' timer messages. */
  readonly ofPop: readonly StoredMessage[];
}

/**
 * Finds undelivered timer messages, newest first. Each is listed once, although one with a long delay is appended to
 * the queue several times. Recalled messages are excluded: a later recall record names their key, which some releases
 * prefix with the topic.
 */
export function pendingTimerMessages({ store, timer }: PendingSource, recordsMax: number): PendingTimerMessages {
  const newest = newestMessages(store, WHEEL_TOPIC, 0, 0, recordsMax);
  const done = new Set<string>();
  const ofPop: StoredMessage[] = [];
  const messages: StoredMessage[] = [];
  for (const message of newest.messages) {
    const properties = decodeProperties(message.properties);
    const wasTaken = message.queueOffset < timer.queueOffset;
    if (wasTaken && Number(properties.get('TIMER_OUT_MS')) < timer.readTimeMs) continue;
    const recalled = properties.get('TIMER_DEL_UNIQKEY');
    if (recalled !== undefined) {
      done.add(recalled);
      continue;
    }
    const realTopic = properties.get(PropertyName.REAL_TOPIC) ?? '';
    const key = properties.get(PropertyName.UNIQ_KEY) ?? String(message.queueOffset);
    const isDone = done.has(key) || done.has(`${realTopic}+${key}`);
    done.add(key);
    if (isDone) continue;
    if (realTopic.startsWith(REVIVE_TOPIC_PREFIX)) ofPop.push(message);
    else messages.push(message);
  }
  return { messages, isAll: newest.isAll, ofPop };
}
