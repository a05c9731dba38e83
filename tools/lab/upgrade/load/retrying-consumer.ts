import { createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import { brokerAddress } from '../../../../reference-impl/client/queues.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { keyOf } from '../../judge/history/contents.ts';
import { type BackgroundLoop, startLoop } from '../../traffic/loops.ts';
import type { Site } from '../site.ts';
import { delayedConsumers, delayedTopic, retryingGroup } from './load-topic.ts';
import type { Served } from '../../judge/presence.ts';
import { servedOf, retryKeyOf } from '../../traffic/deliveries.ts';

const pauseMs = 250;
/** Retries are further apart than the quiet period of `not written`, as in production, where they wait for up to 2 hours. */
const failureEveryMs = 2_000;

/** Consumes the delayed messages, and sends some of them back to their broker for a retry. */
export class RetryingConsumer implements AsyncDisposable {
  /** The messages and the retries that were received, by key. */
  readonly received = new Map<string, Served>();
  /** The retries that brokers have accepted. */
  readonly retries: { readonly key: string; readonly address: string; readonly acceptedMs: number }[] = [];
  /** Whether the consumer fails on any more messages. */
  fails = false;
  readonly #operator: Operator;
  readonly #delayLevel: number;
  readonly #loop: BackgroundLoop;
  /** The next offset to read in each queue of a group's current master. */
  readonly #positions = new Map<string, { readonly address: string; readonly offsets: Map<string, number> }>();
  readonly #failedMs = new Map<string, number>();

  constructor(site: Pick<Site, 'client'>, delayLevel: number) {
    this.#operator = createOperator(site.client('new'));
    this.#delayLevel = delayLevel;
    // Requests fail while servers restart, and the next round repeats them.
    this.#loop = startLoop(pauseMs, (pause) => this.#readAll().then(pause, pause));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#loop.stop();
    await this.#operator.close();
  }

  async #readAll(): Promise<void> {
    const route = await this.#operator.topicRoute(delayedTopic);
    const read = async (group: string) => {
      const address = brokerAddress(route, group, 0);
      // A master that has restarted or changed may have other offsets, so its queues are read from the start.
      if (address !== null) await this.#read(group, address).catch(() => this.#positions.delete(group));
    };
    const groups = route.queueDatas.map(({ brokerName }) => brokerName);
    for (const group of this.#positions.keys()) if (!groups.includes(group)) this.#positions.delete(group);
    await Promise.all(groups.map(read));
  }

  async #read(group: string, address: string): Promise<void> {
    if (this.#positions.get(group)?.address !== address) this.#positions.set(group, { address, offsets: new Map() });
    const { offsets } = this.#positions.get(group)!;
    for (const { topic, consumerGroup } of delayedConsumers)
      for (const { queue, minOffset, maxOffset } of await this.#operator.topicStats(address, topic)) {
        const { queueId } = queue;
        const committed = offsets.get(`${topic}/${queueId}`);
        // An empty queue gets a commit too, because its messages may have expired unread.
        if (committed === maxOffset) continue;
        let offset = committed === undefined || committed > maxOffset ? minOffset : Math.max(committed, minOffset);
        const range = { topic, queueId, fromOffset: offset, toOffset: maxOffset };
        for await (const messages of this.#operator.readQueue(address, range))
          for (const message of messages) {
            await this.#consume(group, address, message);
            offset = message.queueOffset + 1;
          }
        await this.#operator.commitOffset(address, { topic, consumerGroup, queueId, offset });
        offsets.set(`${topic}/${queueId}`, offset);
      }
  }

  async #consume(group: string, address: string, message: StoredMessage): Promise<void> {
    const isRetry = message.topic !== delayedTopic;
    const key = isRetry ? retryKeyOf(message) : keyOf(message);
    if (this.received.has(key)) return;
    this.received.set(key, { ...servedOf(message), key });
    if (isRetry || !this.fails || Date.now() < (this.#failedMs.get(group) ?? 0) + failureEveryMs) return;
    this.#failedMs.set(group, Date.now());
    const failed = {
      consumerGroup: retryingGroup,
      physicalOffset: message.physicalOffset,
      delayLevel: this.#delayLevel,
    };
    await this.#operator.sendBack(address, failed).then(
      () => this.retries.push({ key: retryKeyOf(message), address, acceptedMs: Date.now() }),
      // A broker that refuses writes refuses retries too. Apache's consumers then keep the message themselves.
      () => undefined,
    );
  }
}
