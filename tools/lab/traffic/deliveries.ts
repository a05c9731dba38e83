import { inflateSync } from 'node:zlib';
import { type StoredMessage, SysFlag } from '../../../reference-impl/message/types.ts';
import { alterationOf, keyOf } from '../judge/history/contents.ts';
import type { Delivery, Served } from '../judge/history/ledger.ts';
import type { TimedDelivery } from '../judge/invariants/timers.ts';

export interface ReadFrom {
  readonly consumer: string;
  readonly brokerName: string;
  readonly address: string;
}

export function timedDeliveryOf(message: StoredMessage, from: ReadFrom): TimedDelivery {
  return { ...deliveryOf(message, from), storedMs: message.storeTimestamp };
}

export function deliveryOf(message: StoredMessage, from: ReadFrom): Delivery {
  const key = keyOf(message);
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
    ...alterationOf(key, inflated(message)),
  };
}

/**
 * The message with its body as the application sent it. One that cannot be decompressed becomes empty, which counts as
 * altered.
 */
export function inflated(message: StoredMessage): StoredMessage {
  if ((message.sysFlag & SysFlag.COMPRESSED) === 0) return message;
  try {
    return { ...message, body: inflateSync(message.body, { chunkSize: 256 }) };
  } catch {
    return { ...message, body: Buffer.alloc(0) };
  }
}

export function bornDeliveryOf(message: StoredMessage, from: ReadFrom): Delivery {
  return { ...timedDeliveryOf(message, from), bornMs: message.bornTimestamp };
}

/** The key of a message, and how it differs from what was sent. */
export function servedOf(message: StoredMessage): Served {
  const key = keyOf(message);
  return { key, ...alterationOf(key, message) };
}

/** A retry is accounted for apart from its message, under this key. */
export function retryKeyOf(message: StoredMessage): string {
  return `retry-of-${keyOf(message)}`;
}
