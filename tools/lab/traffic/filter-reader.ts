import type { FilteredDeliveries } from '../judge/invariants/filtered.ts';
import type { ConsumerFilterSpec } from '../judge/invariants/filters.ts';
import { type Delivery, queueName } from '../judge/history/ledger.ts';
import type { VisitedBroker } from './broker-visits.ts';
import { deliveryOf } from './deliveries.ts';
import type { ConsumerQueueLocks } from './queue-locks.ts';

const pullMessagesMax = 32;

/** A consumer that pulls from masters with a filter, and reads each queue in order. */
export class FilterReader {
  readonly #topic: string;
  readonly #filter: ConsumerFilterSpec;
  /** If set, only the queues that this consumer has locked are read. */
  readonly #held: ConsumerQueueLocks | null;
  readonly #rows: Delivery[] = [];
  readonly #ends = new Map<string, number>();
  readonly #sentBack: object[] = [];

  constructor(topic: string, filter: ConsumerFilterSpec, held: ConsumerQueueLocks | null = null) {
    this.#topic = topic;
    this.#filter = filter;
    this.#held = held;
  }

  get filtered(): FilteredDeliveries {
    return { filter: this.#filter, rows: this.#rows, ends: this.#ends, sentBack: this.#sentBack };
  }

  async read(master: VisitedBroker): Promise<void> {
    const queues = await master.operator.topicStats(master.address, this.#topic);
    const all = queues.map(({ queue }) => queue.queueId);
    const held = this.#held === null ? new Set(all) : await this.#held.lockOn(master, all);
    for (const { queue, minOffset, maxOffset } of queues)
      if (held.has(queue.queueId)) await this.#readQueue(master, queue.queueId, minOffset, maxOffset);
  }

  async #readQueue(
    { operator, address, brokerName }: VisitedBroker,
    queueId: number,
    minOffset: number,
    maxOffset: number,
  ): Promise<void> {
    const topic = this.#topic;
    const { expression: subscription, expressionType } = this.#filter;
    const consumerGroup = `CG_${expressionType}`;
    const name = queueName({ topic, brokerName, queueId });
    let queueOffset = Math.min(this.#ends.get(name) ?? minOffset, maxOffset);
    while (queueOffset < maxOffset) {
      const place = { consumerGroup, topic, queueId, queueOffset };
      const request = { ...place, maxMsgNums: pullMessagesMax, suspendTimeoutMillis: 0, subscription, expressionType };
      const answer = await operator.pull(address, request);
      // The broker has become a slave and truncated its log. It redirects consumers to the master, at the same offset.
      if (answer.maxOffset <= queueOffset) return;
      const { messages, nextBeginOffset, pullStatus } = answer;
      for (const message of messages)
        this.#rows.push(deliveryOf(message, { consumer: consumerGroup, brokerName, address }));
      const last = messages.at(-1)?.queueOffset ?? (pullStatus === 'NO_MATCHED_MSG' ? queueOffset : -1);
      if (nextBeginOffset <= last) this.#sentBack.push({ queue: name, address, queueOffset, last, nextBeginOffset });
      if (nextBeginOffset <= queueOffset) return;
      queueOffset = nextBeginOffset;
      this.#ends.set(name, queueOffset);
    }
  }
}
