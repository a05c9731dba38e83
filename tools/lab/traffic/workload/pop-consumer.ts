import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { deliveryOf } from '../deliveries.ts';
import type { Ledger } from '../ledger-files.ts';
import { type BackgroundLoop, startLoop } from '../loops.ts';
import { consumerGroupFor, messageKinds } from './kinds.ts';
import type { PoppedMessage } from '../../../../reference-impl/client/pop-calls.ts';
import { popFromEachMaster } from '../pop-consumer.ts';
import type { ServingBroker } from './served-queues.ts';
import { acknowledgePopped } from '../writes/pop-acknowledgement.ts';

const { topic } = messageKinds.pop;
const consumerGroup = consumerGroupFor('pop');
export const popRetryTopic = `%RETRY%${consumerGroup}_${topic}`;
/**
 * The timing of the POP consumer. It leaves one in `failsEvery` first deliveries unacknowledged, so that the broker has
 * to deliver that message again.
 */
export const popConsumerSettings = { failsEvery: 8, pauseMs: 400, invisibleMs: 3_000 };
const { failsEvery, pauseMs, invisibleMs } = popConsumerSettings;

/** Consumes by POP from the master of each group, and records the messages that it has processed. */
export function startPopConsumer(operator: Operator, ledger: Ledger): BackgroundLoop {
  const request = { consumerGroup, topic, maxMsgNums: 32, invisibleTime: invisibleMs, pollTime: 0 };
  const consume = async (popped: PoppedMessage, from: ServingBroker) => {
    const { message } = popped;
    if (message.reconsumeTimes === 0 && message.queueOffset % failsEvery === failsEvery - 1) return;
    ledger.delivered({ ...deliveryOf(message, { ...from, consumer: 'pop' }), topic });
    await acknowledgePopped(operator, { ...from, consumerGroup }, popped);
  };
  return startLoop(pauseMs, (pause) => popFromEachMaster(operator, request, consume).then(pause));
}
