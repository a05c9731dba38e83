import { createOperator } from '../../../reference-impl/client/operator.ts';
import type { PoppedMessage } from '../../../reference-impl/client/pop-calls.ts';
import { createProducer } from '../../../reference-impl/client/producer.ts';
import { brokerAddress, type MessageQueue } from '../../../reference-impl/client/queues.ts';
import { alterationOf, keyOf } from '../judge/history/contents.ts';
import type { PopStep } from '../judge/invariants/pop.ts';
import { type PendingOptions, pendingIntervals } from './pending-options.ts';
import { pendingSends } from './pending-sends.ts';
import type { PendingTraffic } from './pending-traffic.ts';
import { startLoop } from './loops.ts';
import { contentsOf } from './lab-messages.ts';

export interface BackgroundPop extends PendingTraffic {
  readonly steps: readonly PopStep[];
}

const invisibleMs = 2_000;
/**
 * The invisible time after a change. Brokers redeliver up to 5 s late, so a message whose change was lost still returns
 * before this.
 */
const longerMs = 8_000;
const pauseMs = 100;

/**
 * Sends messages and consumes them by POP, also during faults. Half are acknowledged immediately. The rest, some with
 * an extended invisible time, are acknowledged when they are redelivered.
 */
export function startBackgroundPop(options: PendingOptions): BackgroundPop {
  const { client, topic } = options;
  const { steps, random, resources, note, begin, keep } = pendingSends<PopStep>(options);
  const producer = resources.use(createProducer({ ...client, ...pendingIntervals, producerGroup: `PG_${topic}` }));
  const operator = resources.use(createOperator(client));
  const consumerGroup = `CG_${topic}`;

  async function send(queue: MessageQueue, key: string): Promise<void> {
    const { kind, address } = await producer.send(queue, contentsOf(key));
    note({ what: 'sent', key, outcome: kind, address, atMs: Date.now() });
  }

  async function take(): Promise<void> {
    const route = await operator.topicRoute(topic);
    for (const { brokerName } of route.queueDatas) {
      const address = brokerAddress(route, brokerName, 0);
      if (address === null) continue;
      const request = { brokerName, consumerGroup, topic, maxMsgNums: 8, invisibleTime: invisibleMs, pollTime: 500 };
      const messages = await operator.pop(address, request);
      for (const popped of messages)
        note({
          what: 'given',
          ...seenOf(popped),
          ...alterationOf(keyOf(popped.message), popped.message),
          address,
          atMs: popped.popTime,
        });
      await Promise.all(messages.map((popped) => consume(address, popped)));
    }
  }

  async function consume(address: string, popped: PoppedMessage): Promise<void> {
    const fate = popped.message.reconsumeTimes > 0 ? 0 : random.int(4);
    if (fate === 3) return;
    const seen = seenOf(popped);
    if (fate === 2) {
      // Without a response, either the old or the new invisible time may apply.
      const next = await operator.changeInvisibleTime(address, consumerGroup, popped, longerMs).catch(() => null);
      if (next === null) return;
      note({ what: 'hidden', ...seenOf(next), address, atMs: next.popTime });
      keep(async (master) => {
        note({ what: 'repeated', key: seen.key, atMs: Date.now() });
        await operator.changeInvisibleTime(master, consumerGroup, popped, longerMs);
      });
      return;
    }
    const isAnswered = await operator.ack(address, consumerGroup, popped).then(
      () => true,
      () => false,
    );
    // Without a response, the message may or may not be redelivered, so the ack is recorded as too late.
    note({ what: 'acknowledged', ...seen, ...(isAnswered ? {} : { untilMs: 0 }), address, atMs: Date.now() });
    if (isAnswered) keep((master) => operator.ack(master, consumerGroup, popped));
  }

  const consuming = startLoop(pauseMs, (pause) => take().catch(pause));
  resources.defer(() => consuming.stop());
  return {
    ...begin(producer, send),
    steps,
    history: { kind: 'pop', steps },
  };
}

function seenOf({ message, popTime, invisibleTime }: PoppedMessage) {
  return { key: keyOf(message), untilMs: popTime + invisibleTime };
}
