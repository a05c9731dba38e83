import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { brokerAddress } from '../../../../reference-impl/client/queues.ts';
import { deliveryOf } from '../deliveries.ts';
import type { Ledger } from '../ledger-files.ts';
import { type BackgroundLoop, startLoop } from '../loops.ts';
import { consumerGroupFor, messageKinds } from './kinds.ts';

const { topic } = messageKinds.pop;
const consumerGroup = consumerGroupFor('pop');
export const popRetryTopic = `%RETRY%${consumerGroup}_${topic}`;
/** The consumer fails on one first delivery in this many, so that the broker has to deliver it again. */
const failsEvery = 8;
const pauseMs = 400;

/** Consumes by POP from the master of each group, and records the messages that it has processed. */
export function startPopConsumer(operator: Operator, ledger: Ledger): BackgroundLoop {
  async function take(brokerName: string, address: string | null): Promise<void> {
    if (address === null) return;
    const request = { brokerName, consumerGroup, topic, maxMsgNums: 32, invisibleTime: 3_000, pollTime: 0 };
    const processed = (await operator.pop(address, request)).filter(
      ({ message }) => message.reconsumeTimes > 0 || message.queueOffset % failsEvery !== failsEvery - 1,
    );
    for (const { message } of processed)
      ledger.delivered({ ...deliveryOf(message, { consumer: 'pop', brokerName, address }), topic });
    await Promise.all(processed.map((popped) => operator.ack(address, consumerGroup, popped)));
  }

  return startLoop(pauseMs, async (pause) => {
    // Requests fail during faults. The check finds what was never delivered.
    const route = await operator.topicRoute(topic).catch(() => null);
    if (route !== null)
      await Promise.allSettled(
        route.queueDatas.map(({ brokerName }) => take(brokerName, brokerAddress(route, brokerName, 0))),
      );
    await pause();
  });
}
