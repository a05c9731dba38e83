import { PropertyName, propertyOf, propertyPattern } from '../../../reference-impl/message/properties.ts';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import { alterationOf, derivedContents, keyOf } from '../judge/history/contents.ts';
import type { Delivery } from '../judge/history/ledger.ts';
import type { WorkloadSend } from '../judge/workload.ts';
import { senderIntervals } from '../traffic/sender.ts';
import { burstOf, drawSend, inRandomOrder, kindsOfTick } from '../traffic/workload/draw.ts';
import { consumerGroupFor, type MessageKind, messageKinds, type WorkloadPart } from '../traffic/workload/kinds.ts';
import { popPace, popRetryTopic } from '../traffic/workload/pop-consumer.ts';
import type { SimulatedCluster } from './cluster.ts';
import { addressAt, groupName, simulatedSizes } from './layout.ts';
import type { SimulatorEvent } from './protocol.ts';
import { tickMs } from './simulation.ts';

const pushGroup = consumerGroupFor('ordinary');
/** A record has less than this besides its body. */
const headerBytes = 500;
const compressedEvery = 9;
const born = propertyPattern('born');
/** A client that outwaits its broker's own timeouts sees responses that others miss. */
const patientMs = 30_000;
/** This long after the last fault's burst, the lab only waits for a deadline, and a tenth of the messages is enough. */
const fullRateMs = 30_000;

/** The production workload in a simulation. The lab decides what to send, and Apache's Java client sends and consumes it. */
export class SimulatedWorkload {
  readonly kinds: readonly MessageKind[];
  /** In the order of their responses. */
  readonly sends: WorkloadSend[] = [];
  readonly deliveries: Delivery[] = [];
  /** The first deliveries that a consumer has failed, by key. */
  readonly failed = new Map<string, Delivery>();
  isIdle = true;
  readonly #cluster: SimulatedCluster;
  readonly #parts: readonly WorkloadPart[];
  readonly #inFlight: MessageKind[] = [];
  #count = 0;
  #burstMs = Infinity;

  constructor(cluster: SimulatedCluster, parts: readonly WorkloadPart[]) {
    [this.#cluster, this.#parts] = [cluster, parts];
    this.kinds = parts.filter((part) => part !== 'typed-topics');
    cluster.simulation.on('delivered', (event) => this.#noteDelivery(event));
    cluster.simulation.everyTick(() => {
      const share = cluster.simulation.nowMs < this.#burstMs + fullRateMs ? 1 : 0.1;
      this.#sendAll(kindsOfTick(this.kinds, cluster.random, share * tickMs));
    });
  }

  /** Creates the topics and groups on every replica, as in a cluster with a history. Returns whether all accepted them. */
  async provide(): Promise<boolean> {
    const { simulation, replicas } = this.#cluster;
    const isTyped = this.#parts.includes('typed-topics');
    const topics = [
      ...this.kinds.map((kind) => messageKinds[kind]),
      ...[popRetryTopic, `%RETRY%${pushGroup}`].map((topic) => ({ topic, queues: 1, type: undefined })),
    ];
    const codes = [];
    for (const address of replicas.map(({ port }) => addressAt(port))) {
      for (const { topic, queues, type } of topics) {
        const fields = {
          topic,
          defaultTopic: 'TBW102',
          readQueueNums: queues,
          writeQueueNums: queues,
          perm: 6,
          topicFilterType: 'SINGLE_TAG',
          order: false,
        };
        const attributes = isTyped && type ? `+message.type=${type}` : '';
        codes.push(
          (await simulation.request(address, RequestCode.UPDATE_AND_CREATE_TOPIC, { ...fields, attributes })).code,
        );
      }
      for (const name of [pushGroup, consumerGroupFor('pop')])
        codes.push(
          (
            await simulation.request(
              address,
              RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
              {},
              { body: JSON.stringify({ groupName: name }) },
            )
          ).code,
        );
    }
    return codes.every((code) => code === ResponseCode.SUCCESS);
  }

  /** @param hasRetries the push consumer fails some messages, and sends them back */
  async start(hasRetries: boolean): Promise<void> {
    const { simulation, namesrv } = this.#cluster;
    simulation.tell({ do: 'connect', namesrv: addressAt(namesrv.port) });
    await simulation.sleep(tickMs);
    const topics = this.kinds.filter((kind) => kind !== 'pop').map((kind) => messageKinds[kind].topic);
    simulation.tell({ do: 'consume', group: pushGroup, topics, failsEvery: hasRetries ? 2 * popPace.failsEvery : 0 });
    if (this.kinds.includes('pop'))
      simulation.tell({
        do: 'consume',
        group: consumerGroupFor('pop'),
        topics: [messageKinds.pop.topic],
        isPop: true,
        brokerName: groupName,
        ...popPace,
      });
    this.isIdle = false;
  }

  /** Begins an idle period, and waits for the sends in flight. */
  async pause(): Promise<void> {
    this.isIdle = true;
    await this.#cluster.simulation.until(() => this.#inFlight.length === 0, 2 * patientMs);
  }

  /** Resolves while some of its messages are in flight. Does nothing in an idle period. */
  async burst(): Promise<void> {
    this.#burstMs = this.#cluster.simulation.nowMs;
    this.#sendAll(burstOf(this.kinds));
    await this.#cluster.simulation.sleep(this.#cluster.random.int(4));
  }

  /** Returns whether a message of each of these kinds was sent from now on, and acknowledged in time. */
  async awaitAcknowledged(kinds: readonly MessageKind[], deadlineMs: number): Promise<boolean> {
    const { simulation } = this.#cluster;
    const [from, sinceMs] = [this.sends.length, simulation.nowMs];
    for (let left = kinds; simulation.nowMs < sinceMs + deadlineMs; ) {
      this.#sendAll(left);
      await simulation.sleep(tickMs);
      const done = this.sends.slice(from).filter(({ outcome, sentMs }) => outcome === 'SEND_OK' && sentMs >= sinceMs);
      left = left.filter((kind) => !done.some((send) => send.kind === kind));
      if (left.length === 0) return true;
    }
    return false;
  }

  async send(kind: MessageKind, bodyBytes?: number): Promise<void> {
    if (kind === 'ordered' && this.#inFlight.includes(kind)) return;
    const [{ simulation, random }, { topic, queues }] = [this.#cluster, messageKinds[kind]];
    const [sentMs, queueId] = [simulation.nowMs, random.int(queues)];
    const { count, hold, decision, awaitsCheck } = drawSend(kind, random, sentMs);
    const keys = Array.from({ length: count }, () => `workload-${kind}-${this.#count++}`);
    const messages = keys.map((key) => messageOf(key, sentMs, bodyBytes, hold?.properties));
    if ((bodyBytes ?? 0) > Number(simulatedSizes.mappedFileSizeCommitLog) - headerBytes)
      for (const server of this.#cluster.replicas)
        this.#cluster.tell(server, { do: 'note', text: `${keys[0]} is larger than a log file.` });
    const timeoutMs = random.int(4) === 0 ? patientMs : senderIntervals.sendMsgTimeout;
    const isCompressed = bodyBytes === undefined && this.#count % compressedEvery === 0;
    this.#inFlight.push(kind);
    const {
      atMs,
      outcome,
      remark = null,
      queueOffset,
      offsetMsgId,
    } = await simulation.send({
      topic,
      brokerName: groupName,
      queueId,
      timeoutMs,
      messages,
      isCompressed,
      decision,
      awaitsCheck,
    });
    this.#inFlight.splice(this.#inFlight.indexOf(kind), 1);
    for (const [i, key] of keys.entries())
      this.sends.push({
        producer: 'workload',
        key,
        attemptNo: 1,
        topic,
        brokerName: groupName,
        queueId,
        sentMs,
        answeredMs: atMs,
        outcome,
        code: null,
        remark,
        queueOffset: queueOffset === undefined ? null : queueOffset + i,
        offsetMsgId: offsetMsgId?.split(',')[i] ?? null,
        kind,
        dueMs: hold?.dueMs,
        decision,
      });
  }

  #sendAll(kinds: readonly MessageKind[]): void {
    const { simulation, random } = this.#cluster;
    if (!this.isIdle) for (const kind of inRandomOrder(kinds, random)) simulation.background(this.send(kind));
  }

  #noteDelivery(event: SimulatorEvent<'delivered'>): void {
    const contents = identify({ properties: event.properties, body: Buffer.from(event.body, 'latin1') });
    // A retry is a copy in another topic, and counts for the place of its original.
    const { topic, queueId, queueOffset, physicalOffset } = (event.isRetry && this.failed.get(contents.key)) || event;
    const delivery = {
      consumer: event.group,
      topic,
      brokerName: groupName,
      address: '',
      queueId,
      queueOffset,
      physicalOffset,
      readMs: event.atMs,
      ...contents,
    };
    if (event.isFailed) this.failed.set(contents.key, delivery);
    else this.deliveries.push(delivery);
  }
}

/** A message's key, and how it differs from what was sent. The Java client sets the born timestamp itself, so that is not compared. */
export function identify({
  properties,
  body,
}: Parameters<typeof keyOf>[0]): Pick<Delivery, 'key' | 'altered' | 'lacksKeys'> {
  const key = keyOf({ properties, body });
  return { key, ...alterationOf(key, { properties, body, bornTimestamp: Number(propertyOf(properties, born)) }) };
}

function messageOf(key: string, sentMs: number, bodyBytes?: number, more?: Readonly<Record<string, string>>) {
  const { body, keys, tags, properties } = derivedContents(key, sentMs, bodyBytes);
  return {
    body: body.toString('latin1'),
    properties: { ...properties, ...more, [PropertyName.KEYS]: keys, [PropertyName.TAGS]: tags },
  };
}
