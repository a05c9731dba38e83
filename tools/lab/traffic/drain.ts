import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import { brokerAddressInRoute } from '../../../reference-impl/client/queues.ts';
import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import type { Delivery } from '../judge/history/ledger.ts';
import { deliveryOf } from './deliveries.ts';

/**
 * Reads every message of the topic from the masters, queue by queue. Throws CONSUMER_NO_BROKER if a group has no
 * master.
 */
export async function drainTopic(operator: Operator, topic: string, consumer: string): Promise<Delivery[]> {
  const route = await operator.topicRoute(topic);
  const rows: Delivery[] = [];
  for (const { brokerName } of route.queueDatas) {
    const address = brokerAddressInRoute(route, brokerName, 0);
    if (address === null)
      throw new SwitchlabError('CONSUMER_NO_BROKER', `The route of ${topic} lists no master of ${brokerName}.`);
    rows.push(...(await drainBroker(operator, { topic, brokerName, address, consumer })));
  }
  return rows;
}

export interface BrokerDrainOptions {
  readonly topic: string;
  readonly brokerName: string;
  readonly address: string;
  readonly consumer: string;
}

/**
 * Reads every message of the topic from one broker, master or slave. Throws RefusedError if a slave does not serve
 * reads, and BODY_MALFORMED if a queue ends before its max offset.
 */
export async function drainBroker(operator: Operator, from: BrokerDrainOptions): Promise<Delivery[]> {
  return await drainBrokerAs(deliveryOf, operator, from);
}

/** Like `drainBroker`, but `rowOf` converts each message. */
export async function drainBrokerAs<R>(
  rowOf: (message: StoredMessage, from: BrokerDrainOptions) => R,
  operator: Operator,
  from: BrokerDrainOptions,
): Promise<R[]> {
  const rows: R[] = [];
  for (const { queue, minOffset, maxOffset } of await operator.topicStats(from.address, from.topic)) {
    const range = { topic: from.topic, queueId: queue.queueId, fromOffset: minOffset, toOffset: maxOffset };
    let nextOffset = minOffset;
    for await (const messages of operator.readQueue(from.address, range)) {
      for (const message of messages) rows.push(rowOf(message, from));
      nextOffset = (messages.at(-1)?.queueOffset ?? nextOffset - 1) + 1;
    }
    if (nextOffset < maxOffset) {
      const text = `${from.address} returned ${from.topic}/${queue.queueId} only up to offset ${nextOffset} of ${maxOffset}.`;
      throw new SwitchlabError('BODY_MALFORMED', text);
    }
  }
  return rows;
}
