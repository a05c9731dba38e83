import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { type CheckName, checksIfEvidence } from '../checks.ts';
import { redeliveryDeadlineMs } from '../deadlines.ts';
import { createDisplacementFinder } from '../displacement.ts';
import { droppedCopyWindows } from '../dropped-copies.ts';
import {
  keyRows,
  keysOf,
  type SendRow,
  type SendReceipt,
  type Violation,
  violationsFromRows,
} from '../history/ledger.ts';
import { masterTerms } from '../history/master-terms.ts';
import type { MessagesInput } from '../history/messages-reading.ts';
import type { GroupEvidence } from '../history/reading.ts';
import { hasQueueOffset, isAcknowledged, isReceipt } from '../history/rows.ts';
import type { EarlierFindings, MessageStatus } from '../message-status.ts';
import type { MasterContents } from './master-read.ts';

/** Decides whether the stored messages have reached their consumers. */
export class ConsumptionCheck {
  readonly #reading: MessagesInput;
  readonly #read: MasterContents;
  readonly #earlier: EarlierFindings;
  readonly #isWhole: boolean;
  readonly #consumed: ReadonlySet<string>;
  /** For each message that a consumer failed to process, the time of that failure. */
  readonly #sentBackMs: ReadonlyMap<string, number>;
  readonly #displacementOf: ReturnType<typeof createDisplacementFinder>;

  /** @param isWhole true if no message is missing and no invariant is violated */
  constructor(reading: MessagesInput, read: MasterContents, earlier: EarlierFindings, isWhole: boolean) {
    const { deliveries = [], failed = [], group } = reading;
    this.#reading = reading;
    this.#read = read;
    this.#earlier = earlier;
    this.#isWhole = isWhole;
    this.#consumed = keysOf(deliveries);
    this.#sentBackMs = new Map(failed.map(({ key, readMs }) => [key, readMs]));
    this.#displacementOf = createDisplacementFinder([...deliveries.filter(hasQueueOffset), ...failed], group);
  }

  has(key: string): boolean {
    return this.#consumed.has(key);
  }

  get checked(): CheckName[] {
    const { sends, deliveredUntilMs } = this.#reading;
    const isAnyDeliveryRequired = sends.some((send) => isAcknowledged(send) && this.#isDeliveryRequired(send));
    return [
      ...checksIfEvidence(isAnyDeliveryRequired, 'no-skip'),
      ...checksIfEvidence(deliveredUntilMs === Infinity && this.#sentBackMs.size > 0, 'retry-delivered'),
    ];
  }

  /**
   * Returns the status of a stored message, taking into account whether a consumer received it.
   * @param found the status to return if no delivery is missing
   * @param id the violation id for a POP or retried message that was not delivered
   */
  statusOf(send: SendRow, found: MessageStatus, id: string | undefined): MessageStatus {
    const { key } = send;
    if (this.has(key)) return found;
    if (send.kind === 'pop') return { ...found, id, state: 'missing', isIntact: true };
    if (!this.#isDeliveryRequired(send) || !this.#blamesConsumers) return found;
    const sentBackMs = this.#sentBackMs.get(key);
    if (sentBackMs !== undefined) {
      const missing: MessageStatus = { ...found, kind: 'retry', id, state: 'missing' };
      const retry = this.#erasedRetryOf(send, sentBackMs);
      return retry === undefined ? { ...missing, isIntact: true } : { ...missing, send: retry, isCopy: true };
    }
    const row = this.#read.rowOf(key);
    const displacement = row !== undefined && hasQueueOffset(row) ? this.#displacementOf(row) : undefined;
    return {
      key,
      kind: 'delivery',
      state: 'missing',
      id: displacement && 'consumer-ahead',
      skippedBy: displacement?.by,
    };
  }

  /**
   * Returns a violation for stored but unacknowledged messages that no consumer received. This applies only once the
   * senders have stopped for good.
   */
  skippedWithoutAcknowledgement(): Violation[] {
    const { sends, deliveredUntilMs, untilMs } = this.#reading;
    if (deliveredUntilMs !== Infinity || untilMs !== undefined || !this.#isWhole) return [];
    const skipped = keysOf(this.#read.rows)
      .difference(this.#consumed)
      .difference(keysOf(sends.filter(isAcknowledged)));
    return violationsFromRows(
      'no-skip',
      keyRows(skipped),
      'readable messages without an acknowledgement were not delivered',
    );
  }

  /**
   * Whether an undelivered message counts as a violation. A consumer skips the messages that reuse the offsets of lost
   * messages, so it counts only if nothing else is wrong. Traffic that continues after allowed losses is the exception:
   * it is judged offset by offset.
   */
  get #blamesConsumers(): boolean {
    return this.#isWhole || this.#reading.untilMs !== undefined;
  }

  /**
   * Whether a message must have been delivered by now. A check between faults does not wait for consumers. It requires
   * the delivery only of messages that an earlier check found, except for retries.
   */
  #isDeliveryRequired({ key, sentMs = 0, answeredMs = 0 }: SendRow): boolean {
    const { consumedSinceMs = 0, deliveredUntilMs = -Infinity, untilMs = -Infinity } = this.#reading;
    if (sentMs < consumedSinceMs) return false;
    if (answeredMs < deliveredUntilMs) return true;
    const storedMs = this.#earlier.places.get(key)?.storedMs ?? Infinity;
    return !this.#sentBackMs.has(key) && storedMs + redeliveryDeadlineMs < untilMs;
  }

  /**
   * Returns a send row for a message's retry, which is a new message with its own commit log offset. Returns undefined
   * unless the retry is known to have been stored and then erased.
   */
  #erasedRetryOf(original: SendRow, atMs: number): SendReceipt | undefined {
    const { retried, erasedRetries, group } = this.#reading;
    if (!isReceipt(original) || retried?.has(original.key) !== false) return undefined;
    const offsetMsgId = erasedRetries?.get(original.key) ?? null;
    const retry = { ...original, sentMs: atMs, answeredMs: atMs, offsetMsgId };
    if (offsetMsgId !== null) return retry;
    const address = group && masterThatLostPool(group, atMs);
    return address === undefined ? undefined : { ...retry, address };
  }
}

/**
 * Returns the address of the master at `atMs`, if it then crashed and lost its transient store pool. Messages lost from
 * that pool leave no trace in any file.
 */
function masterThatLostPool({ history, name, brokers, durability }: GroupEvidence, atMs: number): string | undefined {
  const master = masterTerms(history, name).findLast(({ seenMs }) => seenMs <= atMs)?.broker;
  if (master === undefined || durability === undefined) return undefined;
  const isPooled = durability.brokers.get(master)?.some((settings) => isSettingTrue(settings.transientStorePoolEnable));
  const hasCrashed = droppedCopyWindows(history, durability).some(
    ({ event, broker, afterMs, untilMs }) =>
      event !== 'failover' && broker === master && afterMs < atMs && atMs <= untilMs,
  );
  return isPooled && hasCrashed ? [...brokers].find(([, broker]) => broker === master)?.[0] : undefined;
}
