import type { Consumer, PollResult } from '../../../reference-impl/client/consumer.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import type { ConsumerProgress } from '../judge/history/ledger.ts';
import type { Ledger } from './ledger-files.ts';

export interface OffsetCommitterOptions {
  readonly consumer: Consumer;
  readonly consumerGroup: string;
  readonly topic: string;
  readonly ledger: Ledger;
  /** The interval between offset commits of a queue, in ms. With 0, every poll that returns messages commits. */
  readonly commitInterval: number;
}

/**
 * Commits a consumer's offsets, and records the stored offset that the consumer finds whenever a queue moves to another
 * broker.
 */
export class OffsetCommitter {
  readonly #options: OffsetCommitterOptions;
  readonly #addresses = new Map<string, string>();
  readonly #committedMs = new Map<string, number>();

  constructor(options: OffsetCommitterOptions) {
    this.#options = options;
  }

  /**
   * Handles the result of a poll: records the stored offset if the queue is on a new broker, and commits if a commit is
   * due. Call it after each poll. Throws if the broker rejects a request.
   */
  async onPoll(queue: MessageQueue, { address, messages, nextBeginOffset }: PollResult): Promise<void> {
    const { consumer, commitInterval } = this.#options;
    const name = `${queue.brokerName}/${queue.queueId}`;
    // Query the offset before the first commit, which would hide that a new master has lost it.
    if (this.#addresses.get(name) !== address) {
      this.#note('found', queue, address, await consumer.committed(queue, address));
      this.#addresses.set(name, address);
    }
    if (messages.length === 0 || Date.now() - (this.#committedMs.get(name) ?? 0) < commitInterval) return;
    await consumer.commit(queue, address);
    this.#committedMs.set(name, Date.now());
    this.#note('committed', queue, address, nextBeginOffset);
  }

  #note(
    what: ConsumerProgress['what'],
    { brokerName, queueId }: MessageQueue,
    address: string,
    offset: number | null,
  ): void {
    const { consumerGroup, topic, ledger } = this.#options;
    ledger.progressed({ what, consumerGroup, topic, brokerName, address, queueId, offset, atMs: Date.now() });
  }
}
