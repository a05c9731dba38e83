import { setTimeout as delay } from 'node:timers/promises';
import type { Operator } from '../../../../../reference-impl/client/operator.ts';
import { PropertyName } from '../../../../../reference-impl/message/properties.ts';
import type { SimulatorEvent } from '../../../../lab/host/simulated/protocol.ts';
import type { Simulation } from '../../../../lab/host/simulated/simulation.ts';
import {
  detectAlteration,
  clientSetBornTimestamp,
  derivedContents,
  messageLedgerKey,
} from '../../../../lab/judge/history/contents.ts';
import { senderIntervals } from '../../../../lab/traffic/sender.ts';
import { chooseRandomSend } from '../../../../lab/traffic/workload/draw.ts';
import { consumerGroupFor, type MessageKind, messageKinds } from '../../../../lab/traffic/workload/kinds.ts';
import { popConsumerSettings } from '../../../../lab/traffic/workload/pop-consumer.ts';
import { Workload, type WorkloadOptions } from '../../../../lab/traffic/workload/workload.ts';
import { subscriptionGroupDefaults } from '../../../../../tools/lab/assertions/metadata/copied-tables.ts';
import { consumerGroupName, startBackgroundConsumer } from '../../../../lab/traffic/background-consumer.ts';
import type { SendAttempt } from '../../../../lab/judge/history/ledger.ts';

const pushGroup = consumerGroupFor('ordinary');
const offsetReader = 'offsets';
const compressedEvery = 9;
/**
 * A send timeout that is longer than the broker's own timeouts. A client that waits this long sees responses that other
 * clients miss.
 */
const longSendTimeoutMs = 30_000;
/**
 * How long the workload keeps its full rate after the last fault's burst. From then on the lab is only waiting for a
 * deadline, so a tenth of the messages is enough.
 */
const fullRateMs = 30_000;
const clientStartMs = 200;

interface JavaOptions {
  readonly simulation: Simulation;
  readonly brokerName: string;
  /** If true, the push consumer fails some messages, and sends them back for a retry. */
  readonly hasRetries: boolean;
}

/** The production workload, sent and consumed by the Java client of the simulated build. */
export class JavaWorkload extends Workload {
  readonly #java: JavaOptions;
  readonly #responses = new Map<number, (event?: SimulatorEvent<'sent'>) => void>();
  #lastId = 0;
  #burstMs = Infinity;

  constructor(options: WorkloadOptions, java: JavaOptions) {
    super(options);
    this.#java = java;
    java.simulation.on('delivered', (event) => this.#noteDelivery(event));
    java.simulation.on('sent', (event) => this.#responses.get(event.id)!(event));
    void java.simulation.failed.then(() => this.#responses.forEach((resolve) => resolve()));
  }

  override async burst(): Promise<void> {
    this.#burstMs = Date.now();
    await super.burst();
  }

  override async send(kind: MessageKind, bodyBytes?: number): Promise<void> {
    const { simulation, brokerName } = this.#java;
    const { random } = this;
    const { topic, queues, judgedAs } = messageKinds[kind];
    const id = ++this.#lastId;
    const sentMs = Date.now();
    const queueId = random.int(queues);
    const { count, hold, decision, awaitsCheck, ...drawn } = chooseRandomSend(kind, random, sentMs);
    const keys = this.nextKeys(kind, count);
    const messages = keys.map((key) => messageOf(key, bodyBytes ?? drawn.bodyBytes, hold?.properties));
    const timeoutMs = random.int(4) === 0 ? longSendTimeoutMs : senderIntervals.sendMsgTimeout;
    const isCompressed = bodyBytes === undefined && id % compressedEvery === 0;
    if (simulation.failure !== undefined) return;
    simulation.tell({
      do: 'send',
      id,
      topic,
      brokerName,
      queueId,
      timeoutMs,
      messages,
      isCompressed,
      decision,
      awaitsCheck,
    });
    const response = await new Promise<SimulatorEvent<'sent'> | undefined>(
      (resolve) => void this.#responses.set(id, resolve),
    );
    this.#responses.delete(id);
    if (response === undefined) return;
    const { atMs: answeredMs, outcome, remark = null, queueOffset, offsetMsgId } = response;
    const shared = {
      producer: this.options.name,
      attemptNo: 1,
      topic,
      brokerName,
      queueId,
      sentMs,
      answeredMs,
      outcome,
      remark,
    };
    for (const [i, key] of keys.entries()) {
      const place = {
        queueOffset: queueOffset === undefined ? null : queueOffset + i,
        offsetMsgId: offsetMsgId?.split(',')[i] ?? null,
      };
      const send: SendAttempt = { ...shared, ...place, key, code: null, kind: judgedAs, dueMs: hold?.dueMs, decision };
      this.ledger.attempted(send);
    }
  }

  protected override get pace(): number {
    return Date.now() < this.#burstMs + fullRateMs ? 1 : 0.1;
  }

  protected override get inFlightMs(): number {
    return this.random.int(4);
  }

  /**
   * Starts the consumers. Their groups are first created on every replica, as in a cluster that has been running for a
   * while.
   */
  protected override async startConsumers(operator: Operator): Promise<void> {
    const { simulation, brokerName, hasRetries } = this.#java;
    const { brokers, client } = this.options;
    const popGroup = consumerGroupFor('pop');
    for (const address of brokers) {
      await operator.createTopic(address, {
        topicName: `%RETRY%${pushGroup}`,
        readQueueNums: 1,
        writeQueueNums: 1,
        perm: 6,
      });
      for (const groupName of [pushGroup, popGroup, consumerGroupName(offsetReader)])
        await operator.createSubscriptionGroup(address, { ...subscriptionGroupDefaults, groupName });
    }
    await this.#startOffsetReader();
    simulation.tell({ do: 'connect', namesrv: client.namesrvAddrs[0]! });
    await delay(clientStartMs);
    const popTopic = messageKinds.pop.topic;
    const topics = this.topics.filter((topic) => topic !== popTopic);
    simulation.tell({
      do: 'consume',
      group: pushGroup,
      topics,
      failsEvery: hasRetries ? 2 * popConsumerSettings.failsEvery : 0,
    });
    if (this.kinds.includes('pop'))
      simulation.tell({
        do: 'consume',
        group: popGroup,
        topics: [popTopic],
        isPop: true,
        brokerName,
        ...popConsumerSettings,
      });
  }

  /**
   * Starts a slow consumer, using the lab's own client, that records the consumer offsets it finds. The Java client
   * overwrites its offsets on a new master before the lab can read them.
   */
  async #startOffsetReader(): Promise<void> {
    const consumer = await startBackgroundConsumer({
      client: this.options.client,
      // Do not record this consumer's deliveries: they would hide messages that the Java client failed to receive.
      ledger: { ...this.ledger, delivered: () => undefined },
      name: offsetReader,
      topic: messageKinds[this.kinds.includes('ordered') ? 'ordered' : 'ordinary'].topic,
      brokerId: 0,
      commitInterval: 0,
      pauseMs: 4_000,
      pollNameServerInterval: 4_000,
    });
    this.resources.defer(() => consumer.stop());
  }

  #noteDelivery(event: SimulatorEvent<'delivered'>): void {
    const message = {
      properties: event.properties,
      body: Buffer.from(event.body, 'latin1'),
      bornTimestamp: clientSetBornTimestamp,
    };
    const key = messageLedgerKey(message);
    // A retry is a copy in another topic, so record it with the topic, queue and offsets of the original message.
    const { topic, queueId, queueOffset, physicalOffset } = (event.isRetry && this.failed.get(key)) || event;
    const from = { consumer: event.group, brokerName: this.#java.brokerName, address: '', readMs: event.atMs };
    const delivery = { ...from, key, topic, queueId, queueOffset, physicalOffset, ...detectAlteration(key, message) };
    if (event.isFailed) this.failed.set(key, delivery);
    else this.ledger.delivered(delivery);
  }
}

function messageOf(key: string, bodyBytes?: number, more?: Readonly<Record<string, string>>) {
  const { body, keys, tags, properties } = derivedContents(key, clientSetBornTimestamp, bodyBytes);
  return {
    body: body.toString('latin1'),
    properties: { ...properties, ...more, [PropertyName.KEYS]: keys, [PropertyName.TAGS]: tags },
  };
}
