import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Release, releases } from '../../../reference-impl/base/release.ts';
import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';
import { MASTER_ID } from '../../../reference-impl/remoting/bodies/broker-data.ts';
import type { deliveryWaitId } from '../../base/retry-rule.ts';
import { summarizeSends } from '../judge/invariants/checker.ts';
import type { FilteredDeliveries } from '../judge/invariants/filtered.ts';
import { type ConsumerFilterSpec, sqlFilter, tagFilter } from '../judge/invariants/filters.ts';
import { type Delivery, type SendAttempt, type ConsumerProgress, queueName } from '../judge/history/ledger.ts';
import { overwrittenKeys } from '../judge/invariants/overwritten.ts';
import { conclusiveStreak } from '../judge/invariants/sends.ts';
import { type Deadline, until } from '../../base/waiting/until.ts';
import {
  type BackgroundConsumer,
  type BackgroundConsumerOptions,
  consumerGroupName,
  startBackgroundConsumer,
} from './background-consumer.ts';
import {
  type BackgroundProducer,
  type BackgroundProducerOptions,
  startBackgroundProducer,
} from './background-producer.ts';
import { type BrokerVisitLoop, type VisitedBroker, startVisitingBrokers } from './broker-visits.ts';
import { describeKeys, describeSends } from './descriptions.ts';
import { FilterReader } from './filter-reader.ts';
import { ConsumerQueueLocks } from './queue-locks.ts';
import { createLedger, type Ledger } from './ledger-files.ts';
import { type BackgroundLoop, startLoop } from './loops.ts';
import { SlaveReader } from './slave-reader.ts';
import { ScenarioError } from '../../base/errors.ts';
import type { TrafficActivity } from './activity.ts';
import type { SafetyProbeResult } from '../judge/probes.ts';

export interface TrafficOptions {
  readonly client: (release: Release) => BaseClientOptions;
  readonly topic: string;
  readonly seed: number;
  readonly evidenceFolder: string;
  readonly deadline: Deadline;
  /** How often the topic has been deleted. Each generation has its own keys, and its own folder for the ledger. */
  readonly generation?: number;
  /** One producer runs for each of these releases. Default: all releases. */
  readonly producers?: readonly Release[];
  /**
   * Client options by name. If there are any, one producer runs with each, under that name, instead of one for each
   * release.
   */
  readonly siteClients?: ReadonlyMap<string, BaseClientOptions>;
  readonly pace?: Partial<ProducerPace>;
  /** How the consumer commits its offsets. See `BackgroundConsumerOptions`. */
  readonly offsets?: Pick<BackgroundConsumerOptions, 'followsBroker' | 'restarts' | 'commitInterval'>;
  /** Adds batch, large and ordered sends, filtering consumers, and reads from slaves. */
  readonly isMixed?: boolean;
  /** True if the brokers support property filters. Mixed traffic then includes a consumer with such a filter. */
  readonly hasPropertyFilter?: boolean;
  /** Asks whether every NameServer has the topic's route. */
  readonly isRouted?: () => Promise<boolean>;
}

export interface ProducerPace {
  /** Messages per second. */
  readonly rate: number;
  /**
   * The maximum number of sends in flight. If all are stuck on a dead broker, nothing reaches the new master until they
   * time out.
   */
  readonly window: number;
  readonly pollNameServerInterval: number;
  readonly tickMs?: number;
}

const defaultPace: ProducerPace = { rate: 20, window: 16, pollNameServerInterval: 500 };
/**
 * How long `burst` waits before it resolves. After this time, the first messages of a burst have reached the master but
 * few are replicated.
 */
const inFlightMs = 2;
const routePollMs = 1_000;
const readerName = 'reader';
export const readerConsumerGroup = consumerGroupName(readerName);

export type ExtraProducerOptions = Partial<BackgroundProducerOptions> & Pick<BackgroundProducerOptions, 'name'>;

/**
 * Seeded producers of the given releases and a consumer on one topic, with their ledger. They keep running during
 * faults.
 */
export class Traffic implements AsyncDisposable {
  readonly topic: string;
  readonly #ledger: Ledger;
  #consumer: BackgroundConsumer;
  readonly #slaveReader: SlaveReader;
  readonly #heldQueues: ConsumerQueueLocks;
  readonly #filters: readonly ConsumerFilterSpec[];
  readonly #filterReaders: readonly FilterReader[];
  /** Drives the slave and filter readers. Null unless the traffic is mixed. */
  readonly #visits: BrokerVisitLoop | null;
  readonly #options: TrafficOptions;
  #producers: readonly BackgroundProducer[] = [];
  /**
   * Every producer that was ever started. This includes the extra producers, because a check would miss the messages
   * that they send after it.
   */
  readonly #everStarted: BackgroundProducer[] = [];
  /** The number of acknowledgements that producers received before they were stopped. */
  #acknowledgedBefore = 0;
  #rounds = 0;
  /**
   * Maps each producer name in the ledger to the name of the client that it used. A producer gets a new name when it
   * starts again.
   */
  readonly #clientNames = new Map<string, string>();
  #consumedUntilMs = Infinity;
  readonly #unroutedMs: number[] = [];
  readonly #routeWatch: BackgroundLoop;

  private constructor(options: TrafficOptions, ledger: Ledger, consumer: BackgroundConsumer) {
    this.topic = options.topic;
    this.#options = options;
    this.#ledger = ledger;
    this.#consumer = consumer;
    const { topic, client, isMixed = false, hasPropertyFilter = false } = options;
    this.#slaveReader = new SlaveReader(topic);
    this.#heldQueues = new ConsumerQueueLocks(topic);
    this.#filters = hasPropertyFilter ? [tagFilter, sqlFilter] : [tagFilter];
    this.#filterReaders = this.#filters.map(
      (filter) => new FilterReader(topic, filter, filter === tagFilter ? this.#heldQueues : null),
    );
    const visit = async (broker: VisitedBroker) => {
      const readers = broker.brokerId === MASTER_ID ? this.#filterReaders : [this.#slaveReader];
      await Promise.all(readers.map((reader) => reader.read(broker)));
    };
    this.#visits = isMixed ? startVisitingBrokers(client('new'), topic, visit) : null;
    this.#routeWatch = startLoop(routePollMs, async (pause) => {
      await pause();
      // A NameServer that does not answer has a fault, and says nothing about the route.
      void options.isRouted?.().then(
        (isRouted) => isRouted || this.#unroutedMs.push(Date.now()),
        () => undefined,
      );
    });
  }

  /** Starts the consumer; producers begin with `startProducing`. */
  static async start(options: TrafficOptions): Promise<Traffic> {
    const { evidenceFolder, generation = 0 } = options;
    const ledger = createLedger(
      generation === 0 ? evidenceFolder : path.join(evidenceFolder, `generation-${generation}`),
    );
    return new Traffic(options, ledger, await startReader(options, ledger));
  }

  /** Starts the same traffic with an empty ledger, for a topic that has been created again. */
  async nextGeneration(): Promise<Traffic> {
    return await Traffic.start({ ...this.#options, generation: (this.#options.generation ?? 0) + 1 });
  }

  /**
   * Stops the consumer, lets an operator take its offsets back to the beginning, and starts it again.
   * @param change receives the consumer's latest offset in each queue
   */
  async rewindConsumer(change: (offsets: readonly ConsumerProgress[]) => Promise<void>): Promise<void> {
    await this.#consumer.stop();
    const offsets = [...new Map(this.ledger.progress.map((row) => [queueName(row), row])).values()];
    // Record this first, because a broker may apply a change that it does not confirm.
    for (const row of offsets) this.#ledger.progressed({ ...row, what: 'committed', offset: 0, atMs: Date.now() });
    try {
      await change(offsets);
    } finally {
      if (this.#consumedUntilMs === Infinity) this.#consumer = await startReader(this.#options, this.#ledger);
    }
  }

  /** The ledger of this traffic. Throws `Inconclusive` if a row could not be written. */
  get ledger(): Ledger {
    this.#ledger.assertWritten();
    return this.#ledger;
  }

  /** All deliveries to any consumer so far, including filtering consumers and reads from slaves. */
  get given(): readonly Delivery[] {
    const filtered = this.filtered.flatMap(({ rows }) => rows);
    return [...this.ledger.deliveries, ...this.#slaveReader.deliveries, ...filtered];
  }

  get filtered(): readonly FilteredDeliveries[] {
    return this.#filterReaders.map(({ filtered }) => filtered);
  }

  /** Reads the topic from a master with new filtering consumers. */
  async filteredBy(master: VisitedBroker): Promise<readonly FilteredDeliveries[]> {
    const readers = this.#filters.map((filter) => new FilterReader(this.topic, filter));
    for (const reader of readers) await reader.read(master);
    return readers.map(({ filtered }) => filtered);
  }

  get queueLocks(): SafetyProbeResult {
    return this.#heldQueues.probe;
  }

  /** What the ordinary producers and the consumer have done. */
  get activity(): TrafficActivity {
    const { deliveries, progress: offsets } = this.ledger;
    const sends = this.attemptsOf(null);
    const isConsumed = sends.every(({ sentMs }) => sentMs <= this.#consumedUntilMs);
    return {
      sends,
      deliveries,
      offsets,
      consumed: isConsumed ? [this.topic] : [],
      sending: this.#producers.length > 0 ? [this.topic] : [],
      unroutedMs: this.#unroutedMs,
    };
  }

  async startProducing(): Promise<void> {
    if (this.#producers.length > 0) return;
    const { client, seed, producers = releases, siteClients, isMixed } = this.#options;
    const clients = siteClients?.size
      ? [...siteClients]
      : producers.map((producer) => [producer, client(producer)] as const);
    const round = this.#rounds++;
    const start = ([name, clientOptions]: readonly [string, BaseClientOptions], index: number) => {
      const producer = round === 0 ? name : `${name}${round}`;
      this.#clientNames.set(producer, name);
      return this.startExtraProducer({
        client: clientOptions,
        name: producer,
        seed: seed + index + 100 * round,
        isMixed,
      });
    };
    this.#producers = await Promise.all(clients.map(start));
  }

  /**
   * Returns the sends of the producers that use the named client in `siteClients`. With null, returns the sends of all
   * producers except the extra ones.
   */
  attemptsOf(client: string | null): SendAttempt[] {
    return this.ledger.attempts.filter(({ producer }) =>
      client === null ? this.#clientNames.has(producer) : this.#clientNames.get(producer) === client,
    );
  }

  /** Starts an additional producer with the same topic and ledger. `stop` ends it, but `stopProducing` does not. */
  async startExtraProducer(extra: ExtraProducerOptions): Promise<BackgroundProducer> {
    const { client, topic, seed, pace, generation } = this.#options;
    const producer = await startBackgroundProducer({
      client: client('new'),
      ledger: this.ledger,
      topic,
      seed,
      run: generation === undefined ? String(seed) : `${seed}.${generation}`,
      ...defaultPace,
      ...pace,
      ...extra,
    });
    this.#everStarted.push(producer);
    return producer;
  }

  /**
   * Throws `ScenarioError` if all producers are stopped. A step that waits for new messages calls this first, so that
   * its timeout is not blamed on the server.
   */
  assertProducing(): void {
    if (this.#everStarted.every(({ isStopped }) => isStopped))
      throw new ScenarioError(
        'This step waits for messages, but an earlier step stopped the producers, as every comparison of logs or messages does. Add "And producers start again".',
      );
  }

  /** Attempts answered with SEND_OK so far. */
  get acknowledged(): number {
    return this.#producers.reduce((sum, { acknowledged }) => sum + acknowledged, this.#acknowledgedBefore);
  }

  get firstAcknowledgedMs(): number {
    return this.ledger.tally.firstAcknowledgedMs;
  }

  /** Sends many messages at once, so that some are in flight when it resolves. Does nothing if a pace was specified. */
  async burst(): Promise<void> {
    if (this.#options.pace !== undefined || this.#producers.length === 0) return;
    for (const producer of this.#producers) producer.burst();
    await delay(inFlightMs);
  }

  /** Resolves when every producer has received new acknowledgements. */
  async awaitAcknowledged(): Promise<void> {
    this.assertProducing();
    const before = this.#producers.map(({ acknowledged }) => acknowledged);
    await this.burst();
    const poll = () => {
      const { outcome, code, remark } = this.ledger.attempts.at(-1) ?? { outcome: null, code: null, remark: null };
      return {
        gained: this.#producers.map(({ acknowledged }, index) => acknowledged - before[index]!),
        outcome,
        code,
        remark,
      };
    };
    const enough = ({ gained }: ReturnType<typeof poll>) =>
      gained.length > 0 && gained.every((count) => count >= conclusiveStreak);
    await until('messages are acknowledged', poll, enough, this.#options.deadline, ({ gained, remark }) => ({
      seen: `${describeSends(this.ledger.attempts.slice(-conclusiveStreak))}, and each producer needs ${conclusiveStreak} acknowledgements (received: ${gained.join(', ') || 0})`,
      fields: remark === null ? undefined : { lastRemark: remark },
    }));
  }

  async awaitFlow(): Promise<void> {
    await this.awaitAcknowledged();
    await this.awaitDelivered();
  }

  /**
   * Resolves when everything acknowledged so far was delivered.
   * @param unlessLost also resolves once a message is certainly lost, for a caller that reports losses next
   */
  async awaitDelivered({ unlessLost = false } = {}): Promise<void> {
    let undelivered = [...this.ledger.tally.undelivered];
    const poll = () => {
      const { tally, attempts } = this.ledger;
      const gone = unlessLost ? overwrittenKeys(attempts, this.ledger.deliveries) : new Set();
      undelivered = undelivered.filter((key) => tally.undelivered.has(key));
      if (undelivered.some((key) => gone.has(key))) undelivered = [];
      if (undelivered.length > 0) this.#consumer.wake();
      return { undelivered, lastFailure: this.#consumer.lastFailure };
    };
    const all = ({ undelivered }: ReturnType<typeof poll>) => undelivered.length === 0;
    await until(
      'every acknowledged message is delivered',
      poll,
      all,
      { ...this.#options.deadline, id: 'acknowledged-delivered' satisfies typeof deliveryWaitId },
      (seen) => ({
        undelivered: seen.undelivered,
        seen:
          describeKeys('the consumer did not get')(seen.undelivered) +
          (seen.lastFailure === null ? '' : `, and its last error was: ${seen.lastFailure}`),
      }),
    );
  }

  /** Stops the producers and waits for their sends in flight. The consumer keeps running. */
  async stopProducing(): Promise<void> {
    const producers = this.#producers;
    await Promise.all(producers.map((producer) => producer.stop()));
    this.#acknowledgedBefore = this.acknowledged;
    this.#producers = [];
  }

  async stop(): Promise<void> {
    await Promise.all([this.stopProducing(), ...this.#everStarted.map((producer) => producer.stop())]);
    if (this.#consumedUntilMs !== Infinity) return;
    await Promise.all([this.#consumer.stop(), this.#visits?.stop(), this.#routeWatch.stop()]);
    this.#consumedUntilMs = Date.now();
  }

  summary(log: readonly Delivery[]): string {
    const { attempts, deliveries, tally } = this.ledger;
    return `${summarizeSends(attempts, tally, log)}; ${log.length} readable, ${deliveries.length} delivered`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    await this.#ledger.close();
  }
}

function startReader(options: TrafficOptions, ledger: Ledger): Promise<BackgroundConsumer> {
  const { topic, client, producers = releases, pace, offsets = { commitInterval: 500 } } = options;
  const { pollNameServerInterval } = { ...defaultPace, ...pace };
  const reader = { ledger, topic, client: client(producers[0]!), name: readerName, brokerId: 0 };
  return startBackgroundConsumer({ ...reader, pollNameServerInterval, ...offsets });
}
