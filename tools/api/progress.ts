import type { Consumer } from '../../reference-impl/client/consumer.ts';
import type { Operator } from '../../reference-impl/client/operator.ts';
import type { MessageQueue } from '../../reference-impl/client/queues.ts';

/**
 * Where the loops of one client are, by group, topic and queue. A master that is lost may take the offsets of the last seconds
 * with it: a client that continues does not get again what it has had, as stock clients do not either.
 */
export type Positions = Map<string, number>;

export interface ProgressOptions {
  readonly operator: Operator;
  readonly positions: Positions;
  readonly topic: string;
  readonly group: string;
}

interface Untold {
  readonly queueId: number;
  readonly address: string;
  readonly offset: number;
}

/** How far one loop is, and what of that the brokers have not been told. */
export class Progress {
  readonly #options: ProgressOptions;
  readonly #begun = new Set<string>();
  readonly #untold = new Map<string, Untold>();

  constructor(options: ProgressOptions) {
    this.#options = options;
  }

  /** To be called before a queue is polled: the first time it may begin behind what the broker knows. */
  begin(consumer: Consumer, queue: MessageQueue): void {
    const name = this.#nameOf(queue);
    const offset = this.#options.positions.get(name);
    if (!this.#begun.has(name) && offset !== undefined) consumer.seek(queue, offset);
    this.#begun.add(name);
  }

  /** Everything before `offset` is consumed. @param address the master that gave it */
  passed(queue: MessageQueue, address: string, offset: number): void {
    const name = this.#nameOf(queue);
    this.#options.positions.set(name, offset);
    this.#untold.set(name, { queueId: queue.queueId, address, offset });
  }

  async commit(): Promise<void> {
    const { operator, topic, group: consumerGroup } = this.#options;
    const told = [...this.#untold].map(async ([name, { queueId, address, offset }]) => {
      await operator.commitOffset(address, { topic, consumerGroup, queueId, offset });
      this.#untold.delete(name);
    });
    // A master that is gone is not told; the next batch of the queue makes up for it.
    await Promise.allSettled(told);
  }

  #nameOf({ topic, brokerName, queueId }: MessageQueue): string {
    return [this.#options.group, topic, brokerName, queueId].join(' ');
  }
}
