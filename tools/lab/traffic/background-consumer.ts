import { errorText } from '../../../reference-impl/base/errors.ts';
import { createConsumer } from '../../../reference-impl/client/consumer.ts';
import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import { deliveryOf } from './deliveries.ts';
import { OffsetCommitter } from './offset-committer.ts';
import type { Ledger } from './ledger-files.ts';
import { startLoop } from './loops.ts';

export interface BackgroundConsumerOptions {
  readonly client: BaseClientOptions;
  readonly ledger: Ledger;
  readonly name: string;
  readonly topic: string;
  readonly pollNameServerInterval: number;
  /** The id of the broker to read from in each group. 0 is the master. */
  readonly brokerId: number;
  /** Resume from the broker's stored offset when a queue returns to the route, as a stock client does. */
  readonly followsBroker?: boolean;
  /** By group, the time at which an operator restarted its consumers. With `followsBroker`, they forget their positions. */
  readonly restarts?: ReadonlyMap<string, number>;
  /** The interval between offset commits of a queue, in ms. With 0, every poll that returns messages commits. */
  readonly commitInterval: number;
  /** Replaces the usual pause between polling rounds. */
  readonly pauseMs?: number;
}

export interface BackgroundConsumer extends AsyncDisposable {
  /** The number of messages read so far, including duplicates. */
  readonly delivered: number;
  readonly lastFailure: string | null;
  /** Polls now, for a caller that waits for a message. */
  wake(): void;
  stop(): Promise<void>;
}

/**
 * The pause between polling rounds. Under traffic there is always a new message, so a long poll would cost one request
 * for each.
 */
const pauseMs = 400;
/** A poll that returns at least this many messages indicates a backlog. A full poll returns 32. */
const backlogMinMessages = 16;

export function consumerGroupName(name: string): string {
  return `CG_${name}`;
}

/**
 * Starts a consumer that reads every queue of the topic until it is stopped, regardless of faults, and records each
 * message in the ledger. It starts at the beginning of each queue and obeys a broker that moves its offset back, so
 * that duplicates are visible.
 */
export async function startBackgroundConsumer(options: BackgroundConsumerOptions): Promise<BackgroundConsumer> {
  const { ledger, name, topic, brokerId, pollNameServerInterval } = options;
  const consumer = await createConsumer({
    ...options.client,
    consumerGroup: consumerGroupName(name),
    topic,
    pollNameServerInterval,
    heartbeatBrokerInterval: 30_000,
    brokerId,
  });
  const progress = new OffsetCommitter({ ...options, consumerGroup: consumerGroupName(name), consumer });
  let delivered = 0;
  let lastFailure: string | null = null;

  let assigned = new Set<string>();

  /**
   * Returns the queues in the current route. With `followsBroker`, a queue that has just returned to the route resumes
   * from the broker's stored offset, which may differ from this consumer's.
   */
  async function queuesNow(): Promise<readonly MessageQueue[]> {
    const queues = await consumer.queues();
    const names = queues.map(
      ({ brokerName, queueId }) => `${brokerName} ${queueId} ${options.restarts?.get(brokerName)}`,
    );
    if (options.followsBroker)
      for (const [i, queue] of queues.entries()) if (!assigned.has(names[i]!)) consumer.forget(queue);
    assigned = new Set(names);
    return queues;
  }

  /** Polls once and returns the number of messages, or 0 on failure. */
  async function read(queue: MessageQueue): Promise<number> {
    try {
      const polled = await consumer.poll(queue, 0);
      const { address, messages } = polled;
      for (const message of messages)
        ledger.delivered(deliveryOf(message, { consumer: name, brokerName: queue.brokerName, address }));
      delivered += messages.length;
      await progress.onPoll(queue, polled);
      return messages.length;
    } catch (thrown) {
      lastFailure = errorText(thrown);
      return 0;
    }
  }

  const reading = startLoop(options.pauseMs ?? pauseMs, async (pause) => {
    const counts = await Promise.all((await queuesNow()).map(read));
    if (counts.every((count) => count < backlogMinMessages)) await pause();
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
    wake: () => reading.wake(),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}
