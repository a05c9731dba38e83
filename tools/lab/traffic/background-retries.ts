import { createOperator } from '../../../reference-impl/client/operator.ts';
import { createProducer } from '../../../reference-impl/client/producer.ts';
import { brokerAddress, type MessageQueue } from '../../../reference-impl/client/queues.ts';
import { PropertyName, propertyOf, propertyPattern } from '../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import { alterationOf, keyOf } from '../judge/history/contents.ts';
import type { RetryStep } from '../judge/invariants/retries.ts';
import { type PendingOptions, pendingIntervals } from './pending-options.ts';
import { pendingSends } from './pending-sends.ts';
import type { PendingTraffic } from './pending-traffic.ts';
import { startLoop } from './loops.ts';
import { contentsOf } from './lab-messages.ts';

export interface BackgroundRetries extends PendingTraffic {
  readonly steps: readonly RetryStep[];
}

/** The first level of `messageDelayLevel`. */
const level = { delayLevel: 1, delayMs: 1_000 };
const failuresMost = 2;
const pauseMs = 100;
const ownTopic = propertyPattern(PropertyName.RETRY_TOPIC);

export function retryTopicOf(topic: string): string {
  return `%RETRY%${groupOf(topic)}`;
}

/**
 * Sends and consumes messages, also during faults. The consumer fails on some messages once or twice and sends them
 * back for a retry.
 */
export function startBackgroundRetries(options: PendingOptions): BackgroundRetries {
  const { client, topic } = options;
  const { steps, random, resources, note, begin, keep } = pendingSends<RetryStep>(options);
  const producer = resources.use(createProducer({ ...client, ...pendingIntervals, producerGroup: `PG_${topic}` }));
  const operator = resources.use(createOperator(client));
  const consumerGroup = groupOf(topic);
  /** The next offset to read, by topic and queue. The consumer keeps these offsets locally. */
  const positions = new Map<string, number>();
  const failures = new Map<string, number>();

  async function send(queue: MessageQueue, key: string): Promise<void> {
    failures.set(key, random.int(failuresMost + 1));
    const { kind } = await producer.send(queue, contentsOf(key));
    note({ what: 'sent', key, outcome: kind, atMs: Date.now() });
  }

  async function take(): Promise<void> {
    const route = await operator.topicRoute(topic);
    for (const { brokerName } of route.queueDatas) {
      const address = brokerAddress(route, brokerName, 0);
      if (address === null) continue;
      for (const source of [topic, retryTopicOf(topic)]) {
        const queues = await operator.topicStats(address, source).catch(() => []);
        for (const { queue, maxOffset } of queues) await read(address, source, queue.queueId, maxOffset);
      }
    }
  }

  async function read(address: string, source: string, queueId: number, maxOffset: number): Promise<void> {
    const name = `${source}/${queueId}`;
    const fromOffset = Math.min(positions.get(name) ?? 0, maxOffset);
    const range = { topic: source, queueId, fromOffset, toOffset: maxOffset };
    for await (const messages of operator.readQueue(address, range))
      for (const message of messages) {
        await consume(address, message);
        positions.set(name, message.queueOffset + 1);
      }
  }

  /** Throws if the message could not be sent back, so that it is read again. */
  async function consume(address: string, message: StoredMessage): Promise<void> {
    const key = keyOf(message);
    const { reconsumeTimes: times, physicalOffset } = message;
    const seenTopic = propertyOf(message.properties, ownTopic) ?? message.topic;
    note({ what: 'given', key, times, topic: seenTopic, atMs: Date.now(), ...alterationOf(key, message) });
    if (times >= (failures.get(key) ?? 0)) return note({ what: 'consumed', key, atMs: Date.now() });
    // Record this first, because the broker may process the request even if its response is lost.
    note({ what: 'failed', key, times: times + 1, delayMs: level.delayMs, atMs: Date.now() });
    const request = { consumerGroup, physicalOffset, delayLevel: level.delayLevel };
    await operator.sendBack(address, request);
    keep((master) => operator.sendBack(master, request));
  }

  const consuming = startLoop(pauseMs, (pause) => take().then(pause, pause));
  resources.defer(() => consuming.stop());
  return {
    ...begin(producer, send),
    steps,
    history: { kind: 'retry', topic, steps },
  };
}

function groupOf(topic: string): string {
  return `CG_${topic}`;
}
