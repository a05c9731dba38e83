import { createOperator, type Operator, type BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { NotYet } from '../../../base/errors.ts';
import { messageLedgerKey } from '../../judge/history/contents.ts';
import type { BackgroundLoop } from '../../traffic/loops.ts';
import { delayedConsumers, delayedTopic, retryingGroup } from './load-topic.ts';
import { keyAndAlteration, retryKeyOf } from '../../traffic/deliveries.ts';
import { followQueues } from '../../traffic/queue-follower.ts';
import type { ServingBroker } from '../../traffic/workload/served-queues.ts';
import type { ServedMessage } from '../../judge/history/ledger.ts';
import type { FollowUpRow } from '../../traffic/writes/follow-up.ts';
import { sendMessageBack } from '../../traffic/writes/send-back.ts';

const pauseMs = 250;
/**
 * The minimum interval between two retries in a group. It exceeds the quiet period of the `not written` condition, as
 * in production, where a retry can wait for up to 2 hours.
 */
const failureEveryMs = 2_000;

/** Consumes the delayed messages, and sends some of them back to their broker for a retry. */
export class RetryingConsumer implements AsyncDisposable {
  /** The messages and the retries that were received, by key. */
  readonly received = new Map<string, ServedMessage>();
  /** The retries that brokers have accepted. */
  readonly retries: FollowUpRow[] = [];
  /** While true, the consumer sends some messages back for a retry. */
  fails = false;
  /** While true, the consumer leaves new messages unread. */
  isHeld = false;
  readonly #operator: Operator;
  readonly #delayLevel: number;
  readonly #loop: BackgroundLoop;
  readonly #retryKeys = new Map<string, string>();
  readonly #failedMs = new Map<string, number>();

  constructor(client: BaseClientOptions, delayLevel: number) {
    this.#operator = createOperator(client);
    this.#delayLevel = delayLevel;
    this.#loop = followQueues(this.#operator, delayedConsumers, pauseMs, (message, from) =>
      this.#consume(message, from),
    );
  }

  /** The keys of the received messages, without those whose retry is still pending. */
  get completed(): string[] {
    return [...this.received.keys()].filter((key) => this.received.has(this.#retryKeys.get(key) ?? key));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#loop.stop();
    await this.#operator.close();
  }

  async #consume(message: StoredMessage, { brokerName: group, address }: ServingBroker): Promise<void> {
    if (this.isHeld) throw new NotYet('the consumer is held');
    const isRetry = message.topic !== delayedTopic;
    const key = isRetry ? retryKeyOf(message) : messageLedgerKey(message);
    if (this.received.has(key)) return;
    this.received.set(key, { ...keyAndAlteration(message), key });
    if (isRetry || !this.fails || Date.now() < (this.#failedMs.get(group) ?? 0) + failureEveryMs) return;
    this.#failedMs.set(group, Date.now());
    const failed = {
      consumerGroup: retryingGroup,
      physicalOffset: message.physicalOffset,
      delayLevel: this.#delayLevel,
    };
    const row = await sendMessageBack(this.#operator, address, { ...failed, key: retryKeyOf(message) });
    if (row.outcome !== 'SEND_OK') return;
    this.retries.push(row);
    this.#retryKeys.set(key, row.key);
  }
}
