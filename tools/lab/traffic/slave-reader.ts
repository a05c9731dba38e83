import type { Delivery } from '../judge/history/ledger.ts';
import type { VisitedBroker } from './broker-visits.ts';
import { deliveryOf } from './deliveries.ts';

/** Reads every queue of a topic from all slaves, like a consumer that the master has redirected. */
export class SlaveReader {
  readonly #topic: string;
  readonly #deliveries: Delivery[] = [];
  /** The next offset to read, by slave and queue. */
  readonly #positions = new Map<string, number>();

  constructor(topic: string) {
    this.#topic = topic;
  }

  /**
   * Everything that slaves returned. These rows are not written to a file, but any violations appear in the verdict.
   */
  get deliveries(): readonly Delivery[] {
    return this.#deliveries;
  }

  async read({ operator, brokerName, address }: VisitedBroker): Promise<void> {
    const from = { consumer: 'slave-reader', brokerName, address };
    for (const { queue, minOffset, maxOffset } of await operator.topicStats(address, this.#topic)) {
      const name = `${address}/${queue.queueId}`;
      // If a slave truncated its log, continue from its new end.
      const fromOffset = Math.min(this.#positions.get(name) ?? minOffset, maxOffset);
      this.#positions.set(name, fromOffset);
      const range = { topic: this.#topic, queueId: queue.queueId, fromOffset, toOffset: maxOffset };
      for await (const messages of operator.readQueue(address, range)) {
        for (const message of messages) {
          this.#deliveries.push({ ...deliveryOf(message, from), isFromSlave: true });
          this.#positions.set(name, message.queueOffset + 1);
        }
      }
    }
  }
}
