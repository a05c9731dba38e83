import { decodeProperties, PropertyName } from '../properties.ts';
import type { StoredMessage } from '../types.ts';
import type { PendingMessages } from './half-messages.ts';
import { readNewestMessages, type PendingMessageSource } from './source.ts';

export const WHEEL_TOPIC = 'rmq_sys_wheel_timer';
export const REVIVE_TOPIC_PREFIX = 'rmq_sys_REVIVE_LOG_';

export interface PendingTimerMessages extends PendingMessages {
  /**
   * The POP checkpoints and acknowledgements that are waiting in the timer for delivery to the revive topic. They are
   * not in `messages`, which holds only the producers' timer messages.
   */
  readonly ofPop: readonly StoredMessage[];
}

/**
 * Finds undelivered timer messages, newest first. Each is listed once, although a message with a long delay is appended
 * to the queue several times. A message is excluded if a later recall record names its key. Some releases prefix that
 * key with the topic.
 */
export function pendingTimerMessages({ store, timer }: PendingMessageSource, recordsMax: number): PendingTimerMessages {
  const newest = readNewestMessages(store, WHEEL_TOPIC, 0, 0, recordsMax);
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
