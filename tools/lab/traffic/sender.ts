import {
  createProducer,
  type SendDestination,
  type Producer,
  type ProducerOptions,
} from '../../../reference-impl/client/producer.ts';
import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';
import type { SendOutcome } from '../../../reference-impl/client/send-outcome.ts';
import {
  type LocalTransactionState,
  createTransactionProducer,
  type TransactionProducer,
} from '../../../reference-impl/client/transaction-producer.ts';
import { PropertyName } from '../../../reference-impl/message/properties.ts';
import { type MessageContents, messageLedgerKey } from '../judge/history/contents.ts';
import type { SendAttempt, TransactionDecision } from '../judge/history/ledger.ts';
import { verifiableContents } from './lab-messages.ts';

/** The description of one send request: its destination, its message keys and its options. */
export interface SendSpec {
  readonly to: SendDestination;
  readonly keys: readonly string[];
  readonly isBatch?: boolean;
  readonly bodyBytes?: number;
  readonly properties?: Readonly<Record<string, string>>;
  /** With false, the broker responds without waiting for its disk or its slaves. */
  readonly waitStoreMsgOK?: boolean;
  /**
   * If set, the message is sent as a transactional half message. The sender answers a broker's transaction check with
   * this decision.
   */
  readonly decision?: TransactionDecision;
}

export interface SendRequestResult {
  readonly outcome: SendOutcome;
  /** One ledger row for each key. */
  readonly rows: readonly SendAttempt[];
  /**
   * Ends the transaction by sending its decision. Present only for a half message that was acknowledged. Throws if the
   * broker misses or rejects the request.
   */
  readonly end?: () => Promise<void>;
}

export interface SenderOptions extends Partial<Pick<ProducerOptions, 'sendMsgTimeout' | 'pollNameServerInterval'>> {
  readonly client: BaseClientOptions;
  readonly name: string;
  /**
   * The decision with which to answer a broker's check of a transaction that another client began. By default, the
   * answer is `UNKNOW`.
   */
  readonly otherwise?: TransactionDecision;
  readonly onCheck?: (key: string) => void;
}

/** Short intervals, so that the lab's clients find a new master quickly. */
export const senderIntervals = { pollNameServerInterval: 200, heartbeatBrokerInterval: 500, sendMsgTimeout: 3_000 };

/** The first two levels of the default `messageDelayLevel`: one is shorter than a failover, the other longer. */
export const delayLevelsMs = [1_000, 5_000];

/** The properties that make a broker hold a message back, and the earliest time at which it may deliver it. */
export interface DeliveryDelay {
  readonly dueMs: number;
  readonly properties: Readonly<Record<string, string>>;
}

export function delayByTimer(dueMs: number): DeliveryDelay {
  return { dueMs, properties: { TIMER_DELIVER_MS: String(dueMs) } };
}

export function delayByLevel(level: number, delayMs = delayLevelsMs[level - 1]!): DeliveryDelay {
  return { dueMs: Date.now() + delayMs, properties: { [PropertyName.DELAY]: String(level) } };
}

/**
 * Sends the lab's messages of every kind. It never retries, and reports a failure in the outcome instead of throwing.
 */
export class Sender implements AsyncDisposable {
  readonly #options: SenderOptions & ProducerOptions & typeof senderIntervals;
  readonly #producer: Producer;
  readonly #decisions = new Map<string, TransactionDecision>();
  #transactions: Promise<TransactionProducer> | undefined;

  constructor(options: SenderOptions) {
    this.#options = { ...options.client, ...senderIntervals, ...options, producerGroup: `PG_${options.name}` };
    this.#producer = createProducer(this.#options);
  }

  /**
   * Returns the writable queues of a topic. If there are none, returns a placeholder queue, so that the send is
   * attempted and the client's refusal is recorded.
   */
  async queuesOf(topic: string): Promise<readonly SendDestination[]> {
    const queues = await this.#producer.publishQueues(topic);
    return queues.length > 0 ? queues : [{ topic, brokerName: '', queueId: 0 }];
  }

  async send(order: SendSpec): Promise<SendRequestResult> {
    const { to, keys, bodyBytes, properties, waitStoreMsgOK } = order;
    const sentMs = Date.now();
    const messages = keys.map((key) =>
      Object.assign(verifiableContents(key, bodyBytes, sentMs, properties), { waitStoreMsgOK }),
    );
    const { outcome, end } = await this.#request(order, messages);
    const { kind, code, remark, brokerName, queueId, queueOffset, offsetMsgId } = outcome;
    const answeredMs = Date.now();
    const ids = offsetMsgId?.split(',');
    const rows = keys.map((key, i) => ({
      producer: this.#options.name,
      key,
      attemptNo: 1,
      topic: to.topic,
      brokerName,
      queueId,
      sentMs,
      answeredMs,
      outcome: kind,
      code,
      remark,
      queueOffset: queueOffset === null ? null : queueOffset + i,
      offsetMsgId: ids?.[i] ?? null,
    }));
    return { outcome, rows, end: kind === 'SEND_OK' ? end : undefined };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#producer.close(), this.#transactions?.then((producer) => producer.close())]);
  }

  async #request(
    { to, keys, isBatch, decision }: SendSpec,
    messages: readonly MessageContents[],
  ): Promise<Omit<SendRequestResult, 'rows'>> {
    if (isBatch) return { outcome: await this.#producer.sendBatch(to, messages) };
    if (decision === undefined) return { outcome: await this.#producer.send(to, messages[0]!) };
    this.#decisions.set(keys[0]!, decision);
    const producer = await (this.#transactions ??= createTransactionProducer({
      ...this.#options,
      topic: to.topic,
      checkLocalTransaction: (message) => this.#check(messageLedgerKey(message)),
    }));
    const half = await producer.sendHalf(to, messages[0]!);
    return { outcome: half.outcome, end: () => producer.end(half, decision, to.address) };
  }

  #check(key: string): LocalTransactionState {
    const decision = this.#decisions.get(key);
    if (decision !== undefined) this.#options.onCheck?.(key);
    return decision ?? this.#options.otherwise ?? 'UNKNOW';
  }
}
