import type { Consumer } from '../../reference-impl/client/consumer.ts';
import type { Operator } from '../../reference-impl/client/operator.ts';
import type { MessageQueue } from '../../reference-impl/client/queues.ts';

/**
 * The consumer offsets that a client remembers, keyed by group, topic and queue. A failover can lose the most recently
 * committed offsets, so the client keeps its own copy to avoid redeliveries, as Apache's clients do.
 */
export type ConsumePositions = Map<string, number>;

export interface OffsetTrackerOptions {
  readonly operator: Operator;
  readonly positions: ConsumePositions;
  readonly topic: string;
  readonly group: string;
}

interface UncommittedOffset {
  readonly queueId: number;
  readonly address: string;
  readonly offset: number;
}

/** Tracks the offsets of one consume loop, and which of them are not committed yet. */
export class OffsetTracker {
  readonly #options: OffsetTrackerOptions;
  readonly #begun = new Set<string>();
  readonly #uncommitted = new Map<string, UncommittedOffset>();

  constructor(options: OffsetTrackerOptions) {
    this.#options = options;
  }

  /**
   * Must be called before a queue is polled. The first call for a queue seeks to the offset that the client remembers,
   * which may be ahead of the offset committed on the broker.
   */
  begin(consumer: Consumer, queue: MessageQueue): void {
    const name = this.#nameOf(queue);
    const offset = this.#options.positions.get(name);
    if (!this.#begun.has(name) && offset !== undefined) consumer.seek(queue, offset);
    this.#begun.add(name);
  }

  /**
   * Marks everything before `offset` as consumed.
   * @param address the master that delivered the messages
   */
  passed(queue: MessageQueue, address: string, offset: number): void {
    const name = this.#nameOf(queue);
    this.#options.positions.set(name, offset);
    this.#uncommitted.set(name, { queueId: queue.queueId, address, offset });
  }

  async commit(): Promise<void> {
    const { operator, topic, group: consumerGroup } = this.#options;
    const commits = [...this.#uncommitted].map(async ([name, { queueId, address, offset }]) => {
      await operator.commitOffset(address, { topic, consumerGroup, queueId, offset });
      this.#uncommitted.delete(name);
    });
    // A failed commit is ignored. The queue's next batch commits again.
    await Promise.allSettled(commits);
  }

  #nameOf({ topic, brokerName, queueId }: MessageQueue): string {
    return [this.#options.group, topic, brokerName, queueId].join(' ');
  }
}
