// Light message queues (`enableLmq` and `enableMultiDispatch`). A message is also dispatched to queue 0 of each light
// queue that its properties name:
//   INNER_MULTI_DISPATCH      the queue names, which start with %LMQ%: "%LMQ%a,%LMQ%b"
//   INNER_MULTI_QUEUE_OFFSET  the message's offsets in those queues, set by the broker: "7,0"
import type { Release } from '../../base/release.ts';
import { decodeProperties, encodeProperties, findProperty, propertyPattern } from '../../message/properties.ts';
import { hasConsumeQueueEntry, type MessageToStore } from '../../message/types.ts';
import { scheduleTopic } from './delay-levels.ts';
import type { QueueTable } from './queue-table.ts';

export const LMQ_PREFIX = '%LMQ%';
const MULTI_DISPATCH = 'INNER_MULTI_DISPATCH';
const MULTI_QUEUE_OFFSET = 'INNER_MULTI_QUEUE_OFFSET';
const queueNamesPattern = propertyPattern(MULTI_DISPATCH);
const offsetsPattern = propertyPattern(MULTI_QUEUE_OFFSET);

/** A message with its light queue offsets assigned, ready to append. */
export interface LightQueueMessage {
  readonly message: MessageToStore;
  readonly queues: readonly string[];
}

export interface LightQueueOffset {
  readonly queue: string;
  readonly offset: number;
}

export function isLightQueue(name: string): boolean {
  return name.startsWith(LMQ_PREFIX);
}

/** Assigns the message's light queue offsets, and drops names that are not valid light queues. */
export function withLightQueueOffsets(message: MessageToStore, table: QueueTable, release: Release): LightQueueMessage {
  const given =
    isAllowed(message.topic) && hasConsumeQueueEntry(message.sysFlag)
      ? findProperty(message.properties, queueNamesPattern)
      : undefined;
  const queues = [...new Set(given?.split(','))].filter((name) => isLightQueue(name) && table.topic(name).isStorable);
  if (queues.length === 0) return { message: withoutLightQueueOffsets(message, release), queues };
  const properties = decodeProperties(message.properties);
  properties.set(MULTI_DISPATCH, queues.join(','));
  properties.set(MULTI_QUEUE_OFFSET, queues.map((name) => table.find(name, 0)?.nextOffset ?? 0).join(','));
  return { message: { ...message, properties: encodeProperties(properties, release) }, queues };
}

/** Removes INNER_MULTI_QUEUE_OFFSET, which only the broker may set. */
export function withoutLightQueueOffsets(message: MessageToStore, release: Release): MessageToStore {
  if (!message.properties.includes(MULTI_QUEUE_OFFSET)) return message;
  const properties = decodeProperties(message.properties);
  properties.delete(MULTI_QUEUE_OFFSET);
  return { ...message, properties: encodeProperties(properties, release) };
}

export function lightQueueOffsets(topic: string, properties: string): readonly LightQueueOffset[] {
  if (!isAllowed(topic)) return [];
  const queues = findProperty(properties, queueNamesPattern)?.split(',') ?? [];
  const offsets = findProperty(properties, offsetsPattern)?.split(',') ?? [];
  if (queues.length !== offsets.length) return [];
  const all = queues.map((queue, i) => ({ queue, offset: offsets[i] === '' ? Number.NaN : Number(offsets[i]) }));
  return all.filter(({ queue, offset }) => isLightQueue(queue) && Number.isSafeInteger(offset) && offset >= 0);
}

/**
 * Returns true if messages of this topic may be dispatched to light queues. Messages of retry, system and delay topics
 * may not.
 */
function isAllowed(topic: string): boolean {
  return !topic.startsWith('%RETRY%') && !topic.startsWith('rmq_sys_') && topic !== scheduleTopic;
}
