import { inflateSync } from 'node:zlib';
import { type StoredMessage, SysFlag } from '../../../reference-impl/message/types.ts';
import { detectAlteration, messageLedgerKey } from '../judge/history/contents.ts';
import type { Delivery, ServedMessage } from '../judge/history/ledger.ts';
import type { TimedDelivery } from '../judge/invariants/timers.ts';

export interface DeliverySource {
  readonly consumer: string;
  readonly brokerName: string;
  readonly address: string;
}

export function deliveryWithStoreTime(message: StoredMessage, from: DeliverySource): TimedDelivery {
  return { ...deliveryOf(message, from), storedMs: message.storeTimestamp };
}

export function deliveryOf(message: StoredMessage, from: DeliverySource): Delivery {
  const key = messageLedgerKey(message);
  return {
    consumer: from.consumer,
    key,
    topic: message.topic,
    brokerName: from.brokerName,
    address: from.address,
    queueId: message.queueId,
    queueOffset: message.queueOffset,
    physicalOffset: message.physicalOffset,
    readMs: Date.now(),
    ...detectAlteration(key, decompressMessage(message)),
  };
}

/**
 * Returns the message with its body decompressed, as the application sent it. A body that cannot be decompressed
 * becomes empty, which counts as altered.
 */
export function decompressMessage(message: StoredMessage): StoredMessage {
  if ((message.sysFlag & SysFlag.COMPRESSED) === 0) return message;
  try {
    return { ...message, body: inflateSync(message.body, { chunkSize: 256 }) };
  } catch {
    return { ...message, body: Buffer.alloc(0) };
  }
}

export function deliveryWithBornTime(message: StoredMessage, from: DeliverySource): Delivery {
  return { ...deliveryWithStoreTime(message, from), bornMs: message.bornTimestamp };
}

/** The key of a message, and how it differs from what was sent. */
export function keyAndAlteration(message: StoredMessage): ServedMessage {
  const key = messageLedgerKey(message);
  return { key, ...detectAlteration(key, message) };
}

/** Returns the key under which a retry of this message is tracked, separately from the original message. */
export function retryKeyOf(message: StoredMessage): string {
  return `retry-of-${messageLedgerKey(message)}`;
}
