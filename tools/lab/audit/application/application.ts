// Plays the requests of a typical application against one master. The application has its own topic and consumer group,
// so it knows the correct response to each request.
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { parseDelayLevels } from '../../../../reference-impl/store/queues/delay-levels.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { ApplicationConsumer, subscribedTags } from './consumer.ts';
import { awaitEqual, expectEqual } from './expectations.ts';
import { comparableMessageFields, type MessageFields } from './messages.ts';
import { ApplicationProducer } from './producer.ts';
import type { ApplicationServers } from './servers.ts';
import { ApplicationTopics } from './topics.ts';

const allQueues = [0, 1, 2, 3];
/** The queues of the first and of the second consumer, as Apache's default strategy assigns them. */
const firstShare = [0, 1];
const secondShare = [2, 3];
/** Only a delayed message is sent to this queue, and no consumer reads it. */
const delayedQueue = 4;
const queueCount = 5;
/** The delay level of the delayed message. By default it is 10 s, which is longer than the application runs. */
const delayLevel = 3;
const largeBytes = 200_000;
/** The application does not wait for a retry whose delay is longer than this. */
const retryDelayMaxMs = 5_000;

/** Runs the application against a master. Throws `WrongResponse`, or the error of a request or a wait that failed. */
export async function runAuditApplication(servers: ApplicationServers): Promise<void> {
  await using resources = new AsyncDisposableStack();
  await new Application(servers, resources).run();
}

class Application {
  readonly #servers: ApplicationServers;
  readonly #resources: AsyncDisposableStack;
  readonly #topics: ApplicationTopics;
  readonly #producer: ApplicationProducer;
  /** The offset that the group has committed, by queue. */
  readonly #committed = new Map<number, number>();

  constructor(servers: ApplicationServers, resources: AsyncDisposableStack) {
    this.#servers = servers;
    this.#resources = resources;
    this.#topics = resources.use(new ApplicationTopics(servers));
    this.#producer = resources.use(new ApplicationProducer(servers));
  }

  async run(): Promise<void> {
    const startedMs = Date.now();
    await this.#topics.create(queueCount);
    await this.#topics.awaitRoute(this.#servers.topic, queueCount);
    await this.#producer.start();
    await this.#producer.sendDelayed(delayedQueue, delayLevel);

    const first = await this.#join('first', []);
    await this.#sendEachWay();
    const [failed, postponed, hopeless] = await this.#consume(first, allQueues);
    await first.sendBack(failed!, { delayLevel: 1 });
    // Send this message back without a delay level. The broker chooses a delay that is too long to wait for, but the
    // message must not become a dead letter.
    await first.sendBack(postponed!);
    await first.sendBack(hopeless!, { maxReconsumeTimes: 0 });
    await this.#waitForMessage(first);
    await first.leave();
    await awaitEqual('members', 'the consumer group after its only member has left', () => first.members(), []);
    await first[Symbol.asyncDispose]();

    await this.#sendToEachQueue();
    const restarted = await this.#join('restarted', []);
    await this.#consume(restarted, allQueues);

    const second = await this.#changeMembers(restarted, () => this.#join('second', [restarted]));
    await this.#divideLocks(restarted, second);
    await this.#sendToEachQueue();
    await this.#consume(second, secondShare);
    await this.#changeMembers(second, async () => await restarted[Symbol.asyncDispose]());
    await awaitEqual('members', 'the consumer group after a crash', () => second.members(), [second.clientId]);
    await this.#consume(second, firstShare);

    await this.#broadcast();
    await this.#sendToNewTopic();
    await this.#receiveFailed(second, failed!);
    await this.#expectStillDelayed(startedMs);
    const earlier = await this.#topics.offsetAt(0, startedMs - 86_400_000);
    expectEqual('start-by-time', 'the first offset since yesterday', earlier, 0);
    await second.leave();
    await this.#producer.shutDown();
  }

  async #join(name: string, others: readonly ApplicationConsumer[]): Promise<ApplicationConsumer> {
    const consumer = this.#resources.use(new ApplicationConsumer(this.#servers, name));
    await consumer.join();
    const members = [...others, consumer].map(({ clientId }) => clientId).sort();
    expectEqual('members', 'the members of the consumer group', await consumer.members(), members);
    return consumer;
  }

  async #sendEachWay(): Promise<void> {
    for (const queueId of allQueues) {
      await this.#producer.send(queueId, 'Paid');
      await this.#producer.send(queueId, 'Cancelled');
      await this.#producer.sendBatch(queueId, ['Shipped', 'Cancelled', 'Paid']);
    }
    await this.#producer.sendCompressed(1, 'Paid');
    if (this.#acceptsLargeMessages) await this.#producer.sendLarge(3, 'Paid', largeBytes);
    await this.#producer.sendOneway(2, 'Shipped');
  }

  async #sendToEachQueue(): Promise<void> {
    for (const queueId of allQueues) await this.#producer.send(queueId, 'Shipped');
  }

  /** Reads each queue from the group's committed offset to its end, checks the messages, and commits the new offset. */
  async #consume(consumer: ApplicationConsumer, queueIds: readonly number[]): Promise<StoredMessage[]> {
    const received: StoredMessage[] = [];
    for (const queueId of queueIds) {
      const from = this.#committed.get(queueId) ?? 0;
      const stored = await consumer.committedOffset(queueId);
      expectEqual('offset', `the committed offset of queue ${queueId}`, stored ?? 0, from);
      const end = await this.#awaitStored(queueId);
      const { messages, nextBeginOffset } = await this.#read(consumer, queueId, from, end);
      this.#expectMessages(queueId, from, messages);
      expectEqual('pull', `the next offset of queue ${queueId}`, nextBeginOffset, end);
      received.push(...messages);
      await consumer.commit(queueId, end);
      await this.#awaitCommitted(consumer, queueId, end);
    }
    return received;
  }

  /** Pulls repeatedly until `end`, because a broker may return fewer messages than it has. */
  async #read(consumer: ApplicationConsumer, queueId: number, from: number, end: number) {
    const messages: StoredMessage[] = [];
    let nextBeginOffset = from;
    for (let pulls = 0; nextBeginOffset < end && pulls <= end - from; pulls++) {
      const result = await consumer.pull(this.#servers.topic, queueId, nextBeginOffset);
      messages.push(...result.messages);
      nextBeginOffset = result.nextBeginOffset;
    }
    return { messages, nextBeginOffset };
  }

  async #awaitStored(queueId: number): Promise<number> {
    const end = this.#producer.sentTo(queueId).length;
    const reported = () => this.#topics.endOf(this.#servers.topic, queueId);
    await awaitEqual('queue-end', `the end of queue ${queueId}`, reported, end);
    return end;
  }

  async #awaitCommitted(consumer: ApplicationConsumer, queueId: number, offset: number): Promise<void> {
    const stored = () => consumer.committedOffset(queueId);
    await awaitEqual('commit', `the committed offset of queue ${queueId}`, stored, offset);
    this.#committed.set(queueId, offset);
  }

  #expectMessages(queueId: number, from: number, messages: readonly StoredMessage[]): void {
    const sent = this.#producer.sentTo(queueId).slice(from);
    const wanted = sent.filter(({ tags }) => subscribedTags.includes(tags!));
    const received = messages.map(comparableMessageFields);
    const keysOf = (all: readonly MessageFields[]) => all.map(({ keys }) => keys);
    expectEqual('delivery', `the messages of queue ${queueId}`, keysOf(received), keysOf(wanted));
    for (const [i, message] of wanted.entries()) expectFields(received[i]!, message);
  }

  /**
   * Checks that a pull commits its offset, and then waits for the next message. A busy consumer commits in this way,
   * and not through its periodic commits.
   */
  async #waitForMessage(consumer: ApplicationConsumer): Promise<void> {
    const queueId = 0;
    const from = this.#committed.get(queueId)!;
    await this.#producer.send(queueId, 'Paid');
    const end = await this.#awaitStored(queueId);
    this.#expectMessages(queueId, from, (await this.#read(consumer, queueId, from, end)).messages);

    const waiting = consumer.pull(this.#servers.topic, queueId, end);
    // Prevent an unhandled rejection: if a wait below fails, the connection is closed while this pull is pending.
    waiting.catch(() => undefined);
    await this.#awaitCommitted(consumer, queueId, end);
    await this.#producer.send(queueId, 'Shipped');
    // A broker may end the long poll without the message, which the next pull then returns.
    const { messages } = await waiting;
    if (messages.length > 0) this.#expectMessages(queueId, end, messages);
  }

  /**
   * Changes the members of the consumer group, and waits until the broker has notified `observer`. A real consumer
   * would then rebalance its queues.
   */
  async #changeMembers<Result>(observer: ApplicationConsumer, change: () => Promise<Result>): Promise<Result> {
    const before = observer.notifications;
    const result = await change();
    const isNotified = () => observer.notifications > before;
    if (this.#isOn('notifyConsumerIdsChangedEnable') && this.#isOn('realTimeNotifyConsumerChange'))
      await awaitEqual('notification', 'whether a consumer was told of a change of its group', isNotified, true);
    return result;
  }

  async #divideLocks(first: ApplicationConsumer, second: ApplicationConsumer): Promise<void> {
    // In strict mode a lock needs a majority of the replicas, which may not be running.
    if (isSettingTrue(this.#servers.masterSettings.lockInStrictMode)) return;
    expectEqual('lock', 'the free queues that a consumer could lock', await first.lock(allQueues), allQueues);
    expectEqual('lock', 'the locked queues that another consumer could lock', await second.lock(secondShare), []);
    await first.unlock(secondShare);
    expectEqual('lock', 'the queues that a consumer could lock', await second.lock(allQueues), secondShare);
    expectEqual('lock', 'the queues whose locks a consumer could renew', await first.lock(firstShare), firstShare);
  }

  async #receiveFailed(consumer: ApplicationConsumer, failed: StoredMessage): Promise<void> {
    const deadLetters = () => this.#topics.endOf(`%DLQ%${this.#servers.consumerGroup}`, 0);
    await awaitEqual('dead-letter', 'the number of dead letters', deadLetters, 1);
    await this.#topics.awaitRoute(consumer.retryTopic, 1);
    if (this.#delayMs(1) > retryDelayMaxMs) return;
    const retried = await this.#receiveRetry(consumer, failed, 1);
    await consumer.sendBack(retried, { delayLevel: 1 });
    await this.#receiveRetry(consumer, failed, 2);
  }

  async #receiveRetry(consumer: ApplicationConsumer, failed: StoredMessage, reconsumeTimes: number) {
    const sent = comparableMessageFields(failed);
    const copies = async () => {
      if ((await this.#topics.endOf(consumer.retryTopic, 0)) < reconsumeTimes) return [];
      const { messages } = await consumer.pull(consumer.retryTopic, 0, 0);
      return messages.filter((message) => comparableMessageFields(message).keys === sent.keys);
    };
    const count = async () => (await copies()).length;
    await awaitEqual('retry', 'the number of retries of a failed message', count, reconsumeTimes, this.#delayMs(1));
    const retried = (await copies()).at(-1)!;
    const place = { queueId: 0, queueOffset: retried.queueOffset, physicalOffset: undefined };
    expectFields(comparableMessageFields(retried), { ...sent, ...place, reconsumeTimes });
    return retried;
  }

  /** Checks a consumer in broadcasting mode. It belongs to another group, and reads a queue from its start. */
  async #broadcast(): Promise<void> {
    const consumerGroup = `${this.#servers.consumerGroup}_broadcast`;
    await this.#topics.createGroup(consumerGroup);
    await using consumer = new ApplicationConsumer({ ...this.#servers, consumerGroup }, 'broadcast');
    await consumer.join({ isBroadcast: true });
    const { messages } = await this.#read(consumer, 1, 0, await this.#awaitStored(1));
    this.#expectMessages(1, 0, messages);
    await consumer.leave();
  }

  async #sendToNewTopic(): Promise<void> {
    if (!this.#isOn('autoCreateTopicEnable') || !(await this.#topics.hasTemplate())) return;
    await using producer = new ApplicationProducer({ ...this.#servers, topic: `${this.#servers.topic}New` });
    await producer.send(0, 'Paid');
  }

  async #expectStillDelayed(sentMs: number): Promise<void> {
    const end = await this.#topics.endOf(this.#servers.topic, delayedQueue);
    const isDue = Date.now() >= sentMs + this.#delayMs(delayLevel);
    if (!isDue) expectEqual('delay', 'the number of delayed messages that arrived early', end, 0);
  }

  /** Returns the delay of a delay level. A level above the highest one counts as the highest. */
  #delayMs(level: number): number {
    const delaysMs = parseDelayLevels(String(this.#servers.masterSettings.messageDelayLevel ?? '1s 5s 10s'));
    return delaysMs[level - 1] ?? delaysMs.at(-1)!;
  }

  get #acceptsLargeMessages(): boolean {
    const { maxMessageSize = Infinity, mappedFileSizeCommitLog = Infinity } = this.#servers.masterSettings;
    return Math.min(Number(maxMessageSize), Number(mappedFileSizeCommitLog)) > 2 * largeBytes;
  }

  #isOn(keyOnByDefault: string): boolean {
    return isSettingTrue(this.#servers.masterSettings[keyOnByDefault] ?? true);
  }
}

/** Compares a received message with the sent one, in the fields that the producer knows. */
function expectFields(received: MessageFields, sent: MessageFields): void {
  for (const field of Object.keys(sent) as (keyof MessageFields)[])
    if (sent[field] !== undefined)
      expectEqual('contents', `${field} of the message ${sent.keys}`, received[field], sent[field]);
}
