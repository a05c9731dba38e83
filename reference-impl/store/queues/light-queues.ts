// Light message queues (`enableLmq` and `enableMultiDispatch`). A message is also dispatched to queue 0 of each light
// queue that its properties name:
//   INNER_MULTI_DISPATCH      the queue names, which start with %LMQ%: "%LMQ%a,%LMQ%b"
//   INNER_MULTI_QUEUE_OFFSET  the message's offsets in those queues, set by the broker: "7,0"
import type { Release } from '../../base/release.ts';
import { decodeProperties, encodeProperties, propertyOf, propertyPattern } from '../../message/properties.ts';
import { hasConsumeQueueEntry, type MessageToStore } from '../../message/types.ts';
import { scheduleTopic } from './delay-levels.ts';
import type { QueueTable } from './queue-table.ts';

export const LMQ_PREFIX = '%LMQ%';
const NAMES = 'INNER_MULTI_DISPATCH';
const PLACES = 'INNER_MULTI_QUEUE_OFFSET';
const names = propertyPattern(NAMES);
const places = propertyPattern(PLACES);

/** A message with its light queue offsets assigned, ready to append. */
export interface LightMessage {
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
export function withLightQueueOffsets(message: MessageToStore, table: QueueTable, release: Release): LightMessage {
  const given =
    isAllowed(message.topic) && hasConsumeQueueEntry(message.sysFlag)
      ? propertyOf(message.properties, names)
      : undefined;
  const queues = [...new Set(given?.split(','))].filter((name) => isLightQueue(name) && table.topic(name).isStorable);
  if (queues.length === 0) return { message: withoutLightQueueOffsets(message, release), queues };
  const properties = decodeProperties(message.properties);
  properties.set(NAMES, queues.join(','));
  properties.set(PLACES, queues.map((name) => table.find(name, 0)?.nextOffset ?? 0).join(','));
  return { message: { ...message, properties: encodeProperties(properties, release) }, queues };
}

/** Removes INNER_MULTI_QUEUE_OFFSET, which only the broker may set. */
export function withoutLightQueueOffsets(message: MessageToStore, release: Release): MessageToStore {
  if (!message.properties.includes(PLACES)) return message;
  const properties = decodeProperties(message.properties);
  properties.delete(PLACES);
  return { ...message, properties: encodeProperties(properties, release) };
}

export function lightQueueOffsets(topic: string, properties: string): readonly LightQueueOffset[] {
  if (!isAllowed(topic)) return [];
  const queues = propertyOf(properties, names)?.split(',') ?? [];
  const offsets = propertyOf(properties, places)?.split(',') ?? [];
  if (queues.length !== offsets.length) return [];
  const all = queues.map((queue, i) => ({ queue, offset: offsets[i] === '' ? Number.NaN : Number(offsets[i]) }));
  return all.filter(({ queue, offset }) => isLightQueue(queue) && Number.isSafeInteger(offset) && offset >= 0);
}

/** Retry, system and delay topics are not dispatched to light queues. */
function isAllowed(topic: string): boolean {
  return !topic.startsWith('%RETRY%') && !topic.startsWith('rmq_sys_') && topic !== scheduleTopic;
}
