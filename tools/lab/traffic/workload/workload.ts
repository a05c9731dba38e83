import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Random, seededRandom } from '../../../../reference-impl/base/random.ts';
import { type BaseClientOptions, createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import type { SendDestination } from '../../../../reference-impl/client/producer.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Delivery, SendAttempt } from '../../judge/history/ledger.ts';
import { type BackgroundConsumerOptions, startBackgroundConsumer } from '../background-consumer.ts';
import { describeSends } from '../descriptions.ts';
import { createLedger, type Ledger } from '../ledger-files.ts';
import { startFixedRateLoop } from '../loops.ts';
import { consumerNameFor, type MessageKind, messageKinds, immediateDeliveryTopics } from './kinds.ts';
import { startPopConsumer } from './pop-consumer.ts';
import { Sender } from '../sender.ts';
import { kindsForBurst, chooseRandomSend, inRandomOrder, chooseKindsForTick } from './draw.ts';
import type { TrafficActivity } from '../activity.ts';
import { createWorkloadTopics, type WorkloadTopicOptions } from './topics.ts';
import type { DrawnSend } from '../writes/send-kind.ts';
import type { ClientRows } from '../../judge/history/messages-reading.ts';
import { endTransaction } from '../writes/commit.ts';

export interface WorkloadOptions extends WorkloadTopicOptions {
  readonly client: BaseClientOptions;
  readonly seed: number;
  /** The prefix of the message keys, and the folder of the ledger within `evidenceFolder`. */
  readonly name: string;
  readonly evidenceFolder: string;
  /** Sends no long timers and leaves no transaction undecided, so that a check need not wait for them. */
  readonly isBrief?: boolean;
  /**
   * How the pull consumers keep their offsets. By default, the last messages before an idle period can stay
   * uncommitted.
   */
  readonly offsets?: Pick<BackgroundConsumerOptions, 'followsBroker' | 'restarts' | 'commitInterval'>;
}

const ticksPerSecond = 5;

/** The producers and consumers of the production workload. They keep running during faults. */
export class Workload implements AsyncDisposable {
  readonly kinds: readonly MessageKind[];
  /** The first deliveries that a consumer rejected and sent back for a retry, by message key. */
  readonly failed = new Map<string, Delivery>();
  protected readonly options: WorkloadOptions;
  protected readonly random: Random;
  protected readonly ledger: Ledger;
  protected readonly resources = new AsyncDisposableStack();
  readonly #inFlight = new Set<Promise<void>>();
  readonly #sender: Sender;
  #count = 0;
  readonly #serialInFlight = new Set<MessageKind>();
  #isIdle = false;
  /**
   * True if the next transactional send must be preceded by a transaction that is rolled back. Random decisions alone
   * could leave a short run without any rollback.
   */
  #needsRollback = false;

  constructor(options: WorkloadOptions) {
    this.kinds = options.parts.filter((part) => part !== 'typed-topics');
    this.options = options;
    this.random = seededRandom(options.seed + 1);
    this.ledger = this.resources.use(createLedger(path.join(options.evidenceFolder, options.name)));
    this.#sender = this.resources.use(
      new Sender({ client: options.client, name: options.name, pollNameServerInterval: 500 }),
    );
  }

  /** Creates the topics, and starts the clients. */
  static async start(
    options: WorkloadOptions,
    create = (workloadOptions: WorkloadOptions) => new Workload(workloadOptions),
  ): Promise<Workload> {
    await using untilStarted = new AsyncDisposableStack();
    const workload = untilStarted.use(create(options));
    await workload.#start();
    untilStarted.move();
    return workload;
  }

  get isIdle(): boolean {
    return this.#isIdle;
  }

  get topics(): string[] {
    return this.kinds.map((kind) => messageKinds[kind].topic);
  }

  /** Every completed send, in order of completion. Throws `Inconclusive` if the ledger could not be written. */
  get sends(): readonly SendAttempt[] {
    this.ledger.assertWritten();
    return this.ledger.attempts;
  }

  sendsOf(kind: MessageKind): SendAttempt[] {
    return this.sends.filter(({ topic }) => topic === messageKinds[kind].topic);
  }

  get deliveries(): readonly Delivery[] {
    return this.ledger.deliveries;
  }

  get rows(): ClientRows & { readonly sends: readonly SendAttempt[] } {
    return { sends: [...this.sends], deliveries: this.deliveries, failed: [...this.failed.values()] };
  }

  get activity(): TrafficActivity {
    const { sends, deliveries, kinds, topics } = this;
    const consumed = immediateDeliveryTopics(kinds);
    return { sends, deliveries, offsets: this.ledger.progress, consumed, sending: this.#isIdle ? [] : topics };
  }

  /** Sends a message to each of these topics that belongs to the workload. Does nothing in an idle period. */
  sendTo(topics: readonly string[]): void {
    this.#send(this.kinds.filter((kind) => topics.includes(messageKinds[kind].topic)));
  }

  /** Begins an idle period, and waits for the sends in flight. Consumers and transaction checks continue. */
  async pause(): Promise<void> {
    this.#isIdle = true;
    await Promise.all(this.#inFlight);
  }

  resume(): void {
    this.#isIdle = false;
  }

  /**
   * Sends messages of every kind at once, so that some are in flight when it resolves. Does nothing in an idle period.
   */
  async burst(): Promise<void> {
    this.#send(kindsForBurst(this.kinds));
    await delay(this.inFlightMs);
  }

  /** Resolves when, for each of these kinds, a message that was sent after this call has been acknowledged. */
  async awaitAcknowledged(
    kinds: readonly MessageKind[] = ['ordinary'],
    deadlineMs = this.options.deadline.deadlineMs,
  ): Promise<void> {
    const from = this.sends.length;
    const sinceMs = Date.now();
    this.#needsRollback ||= kinds.includes('transactional');
    const lacking = () => {
      const done = this.sends.slice(from).filter(({ outcome, sentMs }) => outcome === 'SEND_OK' && sentMs >= sinceMs);
      const left = kinds.filter((kind) => !done.some(({ topic }) => topic === messageKinds[kind].topic));
      this.#send(left);
      return left;
    };
    await until(
      'messages of the workload are acknowledged',
      lacking,
      (left) => left.length === 0,
      { ...this.options.deadline, deadlineMs, id: 'workload-acknowledged', pollMs: 200 },
      ([kind]) => `${kind} messages were not: ${describeSends(this.sendsOf(kind!).slice(-5))}`,
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.pause();
    await this.resources.disposeAsync();
  }

  async #start(): Promise<void> {
    const operator = this.resources.use(createOperator(this.options.client));
    await createWorkloadTopics(operator, this.options);
    await this.startConsumers(operator);
    const ticking = startFixedRateLoop(ticksPerSecond, async () =>
      this.#send(chooseKindsForTick(this.kinds, this.random, (this.pace * 1000) / ticksPerSecond)),
    );
    this.resources.defer(() => ticking.stop());
  }

  /**
   * How long `burst` waits before it resolves. After this time, the first messages of a burst have reached the master
   * but few are replicated.
   */
  protected get inFlightMs(): number {
    return 2;
  }

  /** The current send rate, as a fraction of the usual rate. */
  protected get pace(): number {
    return 1;
  }

  protected async startConsumers(operator: Operator): Promise<void> {
    const { client } = this.options;
    const { resources, kinds, ledger } = this;
    for (const kind of kinds) {
      const { topic, queues } = messageKinds[kind];
      const pace = {
        pollNameServerInterval: 1_000,
        commitInterval: 2_000,
        ...this.options.offsets,
        pauseMs: 400 * queues,
      };
      const consumer =
        kind === 'pop'
          ? startPopConsumer(operator, ledger)
          : await startBackgroundConsumer({ client, ledger, topic, name: consumerNameFor(kind), brokerId: 0, ...pace });
      resources.defer(() => consumer.stop());
    }
  }

  #send(kinds: readonly MessageKind[]): void {
    if (this.#isIdle) return;
    for (const kind of inRandomOrder(kinds, this.random)) {
      const sending = this.#sendOne(kind).finally(() => this.#inFlight.delete(sending));
      this.#inFlight.add(sending);
    }
  }

  async #sendOne(kind: MessageKind): Promise<void> {
    if (this.#serialInFlight.has(kind)) return;
    if (messageKinds[kind].isSerial) this.#serialInFlight.add(kind);
    await this.send(kind);
    this.#serialInFlight.delete(kind);
  }

  protected nextKeys(kind: MessageKind, length: number): string[] {
    return Array.from({ length }, () => `${this.options.name}-${kind}-${this.#count++}`);
  }

  /** Sends one message or batch, and adds it to the ledger. */
  protected async send(kind: MessageKind): Promise<void> {
    const queues = await this.#sender.queuesOf(messageKinds[kind].topic);
    if (kind === 'transactional' && this.#needsRollback) {
      this.#needsRollback = false;
      await this.#sendDrawn(kind, queues, { count: 1, decision: 'ROLLBACK_MESSAGE' });
    }
    await this.#sendDrawn(kind, queues, chooseRandomSend(kind, this.random, Date.now(), this.options.isBrief));
  }

  async #sendDrawn(kind: MessageKind, queues: readonly SendDestination[], drawn: DrawnSend): Promise<void> {
    const { count, bodyBytes, hold, decision, awaitsCheck } = drawn;
    const keys = this.nextKeys(kind, count);
    const { dueMs, properties } = hold ?? {};
    const sent = await this.#sender.send({
      to: queues[this.random.int(queues.length)]!,
      keys,
      isBatch: count > 1,
      bodyBytes,
      properties,
      decision,
    });
    for (const row of sent.rows)
      this.ledger.attempted(Object.assign(row, { kind: messageKinds[kind].judgedAs, dueMs, decision }));
    if (sent.end !== undefined && !awaitsCheck) void endTransaction(sent);
  }
}
