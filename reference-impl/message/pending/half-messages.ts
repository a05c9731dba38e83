import { decodeProperties, PropertyName } from '../properties.ts';
import { CHECK_GROUP, HALF_TOPIC, OP_HALF_TOPIC } from '../transaction-topics.ts';
import type { StoredMessage } from '../types.ts';
import { newestMessages, type PendingSource } from './source.ts';

// The body of an op record holds the half-queue offsets of resolved transactions. Releases 4.9 and 5.0.0 write a single
// offset (`24`), later ones a list (`6,7,11,`).

export interface PendingMessages {
  readonly messages: readonly StoredMessage[];
  /** False if the scan stopped before reading older messages. */
  readonly isAll: boolean;
}

/**
 * Finds the half messages that no op record resolves. A message that a transaction check appended again is listed only
 * once. A message whose op record was lost in a crash is listed, because the broker will check it again.
 */
export function openHalfMessages(source: PendingSource, recordsMax: number): PendingMessages {
  const newest = (topic: string) =>
    newestMessages(source.store, topic, 0, source.committed(CHECK_GROUP, topic, 0), recordsMax);
  const halves = newest(HALF_TOPIC);
  const ops = newest(OP_HALF_TOPIC);
  const settled = new Set<number>();
  let oldestOp = 0;
  for (const { body, physicalOffset } of ops.messages) {
    for (const text of body.toString().split(',')) {
      const offset = Number.parseInt(text, 10);
      if (offset >= halves.from) settled.add(offset);
    }
    oldestOp = physicalOffset;
  }
  const seen = new Set<string>();
  const messages: StoredMessage[] = [];
  for (const message of halves.messages) {
    // An unread op record could resolve any message that is older than the oldest op record read.
    if (!ops.isAll && message.physicalOffset < oldestOp) return { messages, isAll: false };
    const key = decodeProperties(message.properties).get(PropertyName.UNIQ_KEY) ?? String(message.queueOffset);
    if (!seen.has(key) && !settled.has(message.queueOffset)) messages.push(message);
    seen.add(key);
  }
  return { messages, isAll: halves.isAll };
}
