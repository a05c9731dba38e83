import { errorText } from '../../../reference-impl/base/errors.ts';
import { createConsumer } from '../../../reference-impl/client/consumer.ts';
import type { ClientOptions } from '../../../reference-impl/client/operator.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import { deliveryOf } from './deliveries.ts';
import { GroupProgress } from './group-progress.ts';
import type { Ledger } from './ledger-files.ts';
import { repeatedly } from './steady.ts';

export interface BackgroundConsumerOptions {
  readonly client: ClientOptions;
  readonly ledger: Ledger;
  readonly name: string;
  readonly topic: string;
  readonly pollNameServerInterval: number;
  /** Which broker of each set is read; 0 the master. */
  readonly brokerId: number;
  /** Resumes from what the broker stores when a queue comes back into the route, as a client does that lost it. */
  readonly followsBroker?: boolean;
  /** Time between two commits of a queue, ms; 0: after every poll that brings something. */
  readonly commitInterval: number;
}

export interface BackgroundConsumer extends AsyncDisposable {
  /** Messages read so far, repeats included. */
  readonly delivered: number;
  /** What the last poll that failed said; null when none has. */
  readonly lastFailure: string | null;
  stop(): Promise<void>;
}

/** Between two rounds of polls: under traffic there is always something new, and a request for each message would load all. */
const pauseMs = 150;
/** What a poll brings of a queue that is behind; a full one has 32. */
const backlog = 16;

/** Consumer group of a consumer of that name. */
export function consumerGroupOf(name: string): string {
  return `CG_${name}`;
}

/**
 * Reads every queue of the topic until it is stopped, through every fault, and writes each message to the ledger. It
 * begins at the start of each queue and follows a broker that sends it back, so that what is read twice shows.
 */
export async function startBackgroundConsumer(options: BackgroundConsumerOptions): Promise<BackgroundConsumer> {
  const { ledger, name, topic, brokerId, pollNameServerInterval } = options;
  const consumer = await createConsumer({
    ...options.client,
    consumerGroup: consumerGroupOf(name),
    topic,
    pollNameServerInterval,
    heartbeatBrokerInterval: 30_000,
    brokerId,
  });
  const progress = new GroupProgress({ ...options, consumerGroup: consumerGroupOf(name), consumer });
  let delivered = 0;
  let lastFailure: string | null = null;

  let assigned = new Set<string>();

  /** Queues by the route now. One that was away belongs to a broker that may hold another offset than this consumer. */
  async function queuesNow(): Promise<readonly MessageQueue[]> {
    const queues = await consumer.queues();
    const names = queues.map(({ brokerName, queueId }) => `${brokerName} ${queueId}`);
    if (options.followsBroker)
      for (const [i, queue] of queues.entries()) if (!assigned.has(names[i]!)) consumer.forget(queue);
    assigned = new Set(names);
    return queues;
  }

  /** One poll; resolves with the number of messages, 0 when it failed. */
  async function read(queue: MessageQueue): Promise<number> {
    try {
      const polled = await consumer.poll(queue, 0);
      const { address, messages } = polled;
      for (const message of messages)
        ledger.delivered(deliveryOf(message, { consumer: name, brokerName: queue.brokerName, address }));
      delivered += messages.length;
      await progress.keep(queue, polled);
      return messages.length;
    } catch (thrown) {
      lastFailure = errorText(thrown);
      return 0;
    }
  }

  const reading = repeatedly(pauseMs, async (pause) => {
    const counts = await Promise.all((await queuesNow()).map(read));
    if (counts.every((count) => count < backlog)) await pause();
  });

  async function stop(): Promise<void> {
    await reading.stop();
    await consumer.close();
  }

  return {
    get delivered() {
      return delivered;
    },
    get lastFailure() {
      return lastFailure;
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}
