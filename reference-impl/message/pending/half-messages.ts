import { decodeProperties, PropertyName } from '../properties.ts';
import { TRANSACTION_CHECK_GROUP, HALF_TOPIC, OP_HALF_TOPIC } from '../transaction-topics.ts';
import type { StoredMessage } from '../types.ts';
import { readNewestMessages, type PendingMessageSource } from './source.ts';

// The body of an op record holds the half-queue offsets of resolved transactions. Releases 4.9 and 5.0.0 write a single
// offset (`24`), later ones a list (`6,7,11,`).

export interface PendingMessages {
  readonly messages: readonly StoredMessage[];
  /** True if the scan was complete, and false if it stopped before reading older messages. */
  readonly isAll: boolean;
}

/**
 * Finds the half messages that no op record resolves. A message that a transaction check appended again is listed only
 * once. A message whose op record was lost in a crash is listed, because the broker will check it again.
 */
export function findUnresolvedHalfMessages(source: PendingMessageSource, recordsMax: number): PendingMessages {
  const newest = (topic: string) =>
    readNewestMessages(source.store, topic, 0, source.committed(TRANSACTION_CHECK_GROUP, topic, 0), recordsMax);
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
    // If the op records were only partly read, stop at the oldest op record that was read. Any older half message might
    // be resolved by an op record that was not read.
    if (!ops.isAll && message.physicalOffset < oldestOp) return { messages, isAll: false };
    const key = decodeProperties(message.properties).get(PropertyName.UNIQ_KEY) ?? String(message.queueOffset);
    if (!seen.has(key) && !settled.has(message.queueOffset)) messages.push(message);
    seen.add(key);
  }
  return { messages, isAll: halves.isAll };
}
