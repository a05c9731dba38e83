import { setTimeout as delay } from 'node:timers/promises';
import { errorText, SwitchlabError } from '../../reference-impl/base/errors.ts';
import type { Operator } from '../../reference-impl/client/operator.ts';
import { brokerAddressInRoute, type MessageQueue, writableQueues } from '../../reference-impl/client/queues.ts';
import { refusalCode } from '../../reference-impl/client/refused.ts';
import { MASTER_ID } from '../../reference-impl/remoting/bodies/broker-data.ts';
import { ResponseCode } from '../../reference-impl/remoting/codes.ts';
import type { Message, SendResult } from './types.ts';

type RoutedQueue = MessageQueue & { readonly address: string };

const producerGroup = 'switchlab-client';
/**
 * The template topic of brokers with `autoCreateTopicEnable`. A topic that is created automatically by a send gets four
 * queues.
 */
const defaultTopic = 'TBW102';
const defaultTopicQueueNums = 4;
const readAndWrite = 6;
const retryDelayMs = 50;

/** The retryable response codes, after which Apache's client tries another broker. */
const retryableCodes: ReadonlySet<number | null> = new Set([
  ResponseCode.SYSTEM_ERROR,
  ResponseCode.SYSTEM_BUSY,
  ResponseCode.SERVICE_NOT_AVAILABLE,
  ResponseCode.NO_PERMISSION,
  ResponseCode.TOPIC_NOT_EXIST,
]);

/** An error that a retry cannot fix. */
class NonRetryableError extends Error {}

export class Sender {
  readonly #operator: Operator;
  readonly #timeoutMs: number;
  readonly #closing: AbortSignal;
  /** The cached queues of each topic. A failed attempt evicts the topic's entry. */
  readonly #queuesByTopic = new Map<string, Promise<readonly RoutedQueue[]>>();
  #turn = 0;

  constructor(operator: Operator, timeoutMs: number, closing: AbortSignal) {
    this.#operator = operator;
    this.#timeoutMs = timeoutMs;
    this.#closing = closing;
  }

  async send(topic: string, { body, queueId, tags, keys, ...rest }: Message): Promise<SendResult> {
    const message = {
      ...rest,
      // A forwarded `ReceivedMessage` has null for a missing tag or key.
      tags: tags ?? undefined,
      keys: keys ?? undefined,
      body: typeof body === 'string' ? Buffer.from(body) : body,
    };
    /** The message id of the first attempt. Retries reuse it, so that consumers can detect duplicates. */
    let msgId: string | undefined;
    return await this.#retry(
      `No master acknowledged the message to ${topic}`,
      async () => {
        const place = this.#choose(topic, await this.#queuesOf(topic), queueId);
        const sent = await this.#operator.send(place.address, producerGroup, place, message, msgId);
        msgId = sent.msgId;
        const { kind: sendStatus, code, remark, offsetMsgId, queueOffset, ...stored } = sent.outcome;
        if (sendStatus !== 'refused' && sendStatus !== 'unknown') {
          const { brokerName } = stored;
          return {
            sendStatus,
            msgId,
            offsetMsgId: offsetMsgId!,
            brokerName,
            queueId: stored.queueId,
            queueOffset: queueOffset!,
          };
        }
        const text = `${place.address} responded with code ${code}: ${remark ?? 'no remark'}`;
        throw retryableCodes.has(code)
          ? new Error(text)
          : new NonRetryableError(`The message to ${topic} was refused: ${text}`);
      },
      () => this.#queuesByTopic.delete(topic),
    );
  }

  /** Creates a topic on every master, and resolves when its route has all the queues. */
  async createTopic(topicName: string, queues: number): Promise<void> {
    const config = { topicName, readQueueNums: queues, writeQueueNums: queues, perm: readAndWrite };
    await this.#retry(`Topic ${topicName} was not created`, async () => {
      const { brokerAddrTable } = await this.#operator.clusterInfo();
      const masters = [...brokerAddrTable.values()].flatMap(({ brokerAddrs }) => brokerAddrs.get(MASTER_ID) ?? []);
      if (masters.length === 0) throw new Error('no NameServer lists a master');
      await Promise.all(masters.map((master) => this.#operator.createTopic(master, config)));
      const places = await this.#routeOf(topicName, topicName);
      if (places.length !== masters.length * queues) throw new Error('its route has a different number of queues');
      this.#queuesByTopic.set(topicName, Promise.resolve(places));
    });
  }

  #queuesOf(topic: string): Promise<readonly RoutedQueue[]> {
    const places = this.#queuesByTopic.get(topic) ?? this.#find(topic);
    this.#queuesByTopic.set(topic, places);
    return places;
  }

  /** The topic's queues or, if it does not exist, the queues on which a send can create it. */
  async #find(topic: string): Promise<readonly RoutedQueue[]> {
    try {
      return await this.#routeOf(topic, topic);
    } catch (thrown) {
      if (refusalCode(thrown) !== ResponseCode.TOPIC_NOT_EXIST) throw thrown;
    }
    const places = await this.#routeOf(defaultTopic, topic);
    return places.filter(({ queueId }) => queueId < defaultTopicQueueNums);
  }

  async #routeOf(routed: string, topic: string): Promise<RoutedQueue[]> {
    const route = await this.#operator.topicRoute(routed);
    return writableQueues(topic, route).map((queue) => {
      return Object.assign(queue, { address: brokerAddressInRoute(route, queue.brokerName, MASTER_ID)! });
    });
  }

  #choose(topic: string, places: readonly RoutedQueue[], queueId: number | undefined): RoutedQueue {
    if (places.length === 0) throw new Error('no NameServer lists a master for it');
    const fitting = queueId === undefined ? places : places.filter((place) => place.queueId === queueId);
    if (fitting.length === 0)
      throw new NonRetryableError(
        `Topic ${topic} has no queue ${queueId}. Add queues with createTopic('${topic}', { queues: … }).`,
      );
    return fitting[this.#turn++ % fitting.length]!;
  }

  async #retry<T>(what: string, attempt: () => Promise<T>, failed?: () => void): Promise<T> {
    const endMs = performance.now() + this.#timeoutMs;
    for (;;) {
      if (this.#closing.aborted) throw new Error(`${what}: the client is closed.`);
      try {
        return await attempt();
      } catch (thrown) {
        failed?.();
        if (thrown instanceof NonRetryableError) throw new Error(thrown.message, { cause: thrown });
        if (thrown instanceof SwitchlabError && thrown.code === 'FRAME_TOO_LARGE') throw thrown;
        if (performance.now() > endMs)
          throw new Error(`${what} within ${this.#timeoutMs / 1000} s. Last attempt: ${errorText(thrown)}`, {
            cause: thrown,
          });
      }
      await delay(retryDelayMs);
    }
  }
}
