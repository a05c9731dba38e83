import { type Random, seededRandom } from '../../../../reference-impl/base/random.ts';
import type { BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import { createProducer, type Producer } from '../../../../reference-impl/client/producer.ts';
import type { MessageQueue } from '../../../../reference-impl/client/queues.ts';
import type { SendOutcome } from '../../../../reference-impl/client/send-outcome.ts';
import {
  createTransactionProducer,
  type TransactionProducer,
} from '../../../../reference-impl/client/transaction-producer.ts';
import { PropertyName } from '../../../../reference-impl/message/properties.ts';
import { keyOf } from '../../judge/history/contents.ts';
import type { TransactionDecision } from '../../judge/invariants/transactions.ts';
import { levelsMs } from '../background-delays.ts';
import { type MessageKind, messageKinds } from './kinds.ts';
import type { WorkloadSend } from '../../judge/workload.ts';
import { contentsOf } from '../lab-messages.ts';

export interface SenderOptions {
  readonly client: BaseClientOptions;
  readonly seed: number;
  /** Message keys are `<name>-<kind>-<n>`. */
  readonly name: string;
  readonly kinds: readonly MessageKind[];
  /** Sends no long timers and leaves no transaction undecided, so that a check need not wait for them. */
  readonly isBrief?: boolean;
  readonly record: (row: WorkloadSend) => void;
}

type Sent = Pick<WorkloadSend, 'dueMs' | 'decision'> & { readonly outcome: SendOutcome };

const intervals = { pollNameServerInterval: 500, heartbeatBrokerInterval: 1_000, sendMsgTimeout: 3_000 };
const batchSize = 3;
const shortTimerMs = { least: 500, more: 3_000 };
/** Long timers outlast a fault or two. They fall due together at this interval, so that the log can be idle in between. */
export const longTimerMs = 20_000;

/** The producers of the workload. They never retry, so each message is stored at most once. */
export class Senders implements AsyncDisposable {
  readonly #options: SenderOptions;
  readonly #random: Random;
  readonly #producer: Producer;
  readonly #decisions = new Map<string, TransactionDecision>();
  #transactions: TransactionProducer | null = null;
  #count = 0;
  #isOrderedInFlight = false;

  private constructor(options: SenderOptions) {
    this.#options = options;
    this.#random = seededRandom(options.seed);
    this.#producer = createProducer({ ...options.client, ...intervals, producerGroup: 'PG_workload' });
  }

  static async start(options: SenderOptions): Promise<Senders> {
    const senders = new Senders(options);
    if (options.kinds.includes('transactional'))
      senders.#transactions = await createTransactionProducer({
        ...options.client,
        ...intervals,
        producerGroup: 'PG_workload_transactions',
        topic: messageKinds.transactional.topic,
        checkLocalTransaction: (message) => senders.#decisions.get(keyOf(message)) ?? 'UNKNOW',
      });
    return senders;
  }

  /** Sends one request, and records its outcome. An ordered message is left out while the previous one has no response. */
  async send(kind: MessageKind): Promise<void> {
    if (kind === 'ordered' && this.#isOrderedInFlight) return;
    if (kind === 'ordered') this.#isOrderedInFlight = true;
    const { name, record } = this.#options;
    const { topic } = messageKinds[kind];
    const queues = await (kind === 'transactional' ? this.#transactions! : this.#producer).publishQueues(topic);
    // Without a queue, the client itself rejects the send, and that outcome is recorded.
    const queue = queues[this.#random.int(queues.length)] ?? { topic, brokerName: '', queueId: 0 };
    const keys = Array.from({ length: kind === 'batch' ? batchSize : 1 }, () => `${name}-${kind}-${this.#count++}`);
    const sentMs = Date.now();
    const { outcome, ...held } = await this.#request(kind, queue, keys);
    if (kind === 'ordered') this.#isOrderedInFlight = false;
    const { code, remark, brokerName, queueId, queueOffset, offsetMsgId } = outcome;
    const response = { answeredMs: Date.now(), outcome: outcome.kind, code, remark, brokerName, queueId };
    for (const [i, key] of keys.entries())
      record({
        producer: name,
        key,
        kind,
        attemptNo: 1,
        topic,
        sentMs,
        ...response,
        ...held,
        queueOffset: queueOffset === null ? null : queueOffset + i,
        offsetMsgId: offsetMsgId?.split(',')[i] ?? null,
      });
  }

  async #request(kind: MessageKind, queue: MessageQueue, keys: readonly string[]): Promise<Sent> {
    // A batch has only one born timestamp.
    const bornMs = Date.now();
    if (kind === 'batch')
      return {
        outcome: await this.#producer.sendBatch(
          queue,
          keys.map((key) => contentsOf(key, undefined, bornMs)),
        ),
      };
    if (kind === 'transactional') return await this.#transact(queue, keys[0]!);
    const contents = contentsOf(keys[0]!);
    const { dueMs, properties } = this.#delayOf(kind);
    const outcome = await this.#producer.send(queue, {
      ...contents,
      properties: { ...contents.properties, ...properties },
    });
    return { outcome, dueMs };
  }

  #delayOf(kind: MessageKind): { readonly dueMs?: number; readonly properties?: Record<string, string> } {
    if (kind === 'delayed') return { dueMs: Date.now() + levelsMs[0]!, properties: { [PropertyName.DELAY]: '1' } };
    if (kind !== 'timer') return {};
    const dueMs =
      !this.#options.isBrief && this.#random.int(3) === 0
        ? (Math.ceil(Date.now() / longTimerMs) + 1) * longTimerMs
        : Date.now() + shortTimerMs.least + this.#random.int(shortTimerMs.more);
    return { dueMs, properties: { TIMER_DELIVER_MS: String(dueMs) } };
  }

  async #transact(queue: MessageQueue, key: string): Promise<Sent> {
    const decision = this.#random.int(4) === 0 ? 'ROLLBACK_MESSAGE' : 'COMMIT_MESSAGE';
    const awaitsCheck = !this.#options.isBrief && this.#random.int(8) === 0;
    this.#decisions.set(key, decision);
    const half = await this.#transactions!.sendHalf(queue, contentsOf(key));
    // If the broker misses or rejects the decision, it checks the transaction later.
    if (!awaitsCheck && half.outcome.kind === 'SEND_OK') this.#transactions!.end(half, decision).catch(() => undefined);
    return { outcome: half.outcome, decision };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#producer.close(), this.#transactions?.[Symbol.asyncDispose]()]);
  }
}
