import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import { alterationOf, keyOf } from '../check/contents.ts';
import type { Delivery } from '../check/ledger.ts';
import type { TimedDelivery } from '../check/timers.ts';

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
    ...alterationOf(key, message),
  };
}
