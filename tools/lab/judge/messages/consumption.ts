import { isOn } from '../../../base/input/settings-file.ts';
import { type Check, checksIf } from '../checks.ts';
import { redeliveryMs } from '../deadlines.ts';
import { displacementsIn } from '../displacement.ts';
import { droppedCopies } from '../dropped-copies.ts';
import { keyRows, keysOf, type Send, type SendReceipt, type Violation, violationsOf } from '../history/ledger.ts';
import { masterTerms } from '../history/master-terms.ts';
import type { MessagesInput } from '../history/messages-reading.ts';
import type { GroupEvidence } from '../history/reading.ts';
import { hasPlace, isAcknowledged, isReceipt } from '../history/rows.ts';
import type { Earlier, MessageStatus } from '../message-status.ts';
import type { MasterRead } from './master-read.ts';

/** Decides whether the stored messages have reached their consumers. */
export class Consumption {
  readonly #reading: MessagesInput;
  readonly #read: MasterRead;
  readonly #earlier: Earlier;
  readonly #isWhole: boolean;
  readonly #consumed: ReadonlySet<string>;
  /** When a consumer failed each message. */
  readonly #sentBackMs: ReadonlyMap<string, number>;
  readonly #displacementOf: ReturnType<typeof displacementsIn>;

  /** @param isWhole no message is missing, and no invariant is violated */
  constructor(reading: MessagesInput, read: MasterRead, earlier: Earlier, isWhole: boolean) {
    const { deliveries = [], failed = [], group } = reading;
    this.#reading = reading;
    this.#read = read;
    this.#earlier = earlier;
    this.#isWhole = isWhole;
    this.#consumed = keysOf(deliveries);
    this.#sentBackMs = new Map(failed.map(({ key, readMs }) => [key, readMs]));
    this.#displacementOf = displacementsIn([...deliveries.filter(hasPlace), ...failed], group);
  }

  has(key: string): boolean {
    return this.#consumed.has(key);
  }

  get checked(): Check[] {
    const { sends, deliveredUntilMs } = this.#reading;
    const isAnyOwed = sends.some((send) => isAcknowledged(send) && this.#isOwed(send));
    return [
      ...checksIf(isAnyOwed, 'no-skip'),
      ...checksIf(deliveredUntilMs === Infinity && this.#sentBackMs.size > 0, 'retry-delivered'),
    ];
  }

  /**
   * What the reading shows of a stored message.
   * @param found its status if no consumer lacks it
   * @param id for a POP or retried message that was not delivered
   */
  statusOf(send: Send, found: MessageStatus, id: string | undefined): MessageStatus {
    const { key } = send;
    if (this.has(key)) return found;
    if (send.kind === 'pop') return { ...found, id, state: 'missing', isIntact: true };
    if (!this.#isOwed(send) || !this.#blamesConsumers) return found;
    const sentBackMs = this.#sentBackMs.get(key);
    if (sentBackMs !== undefined) {
      const missing: MessageStatus = { ...found, kind: 'retry', id, state: 'missing' };
      const retry = this.#erasedRetryOf(send, sentBackMs);
      return retry === undefined ? { ...missing, isIntact: true } : { ...missing, send: retry, isCopy: true };
    }
    const row = this.#read.rowOf(key);
    const displacement = row !== undefined && hasPlace(row) ? this.#displacementOf(row) : undefined;
    return {
      key,
      kind: 'delivery',
      state: 'missing',
      id: displacement && 'consumer-ahead',
      skippedBy: displacement?.by,
    };
  }

  /** Once the senders have stopped for good, consumers must also get the stored messages that were not acknowledged. */
  skippedWithoutAcknowledgement(): Violation[] {
    const { sends, deliveredUntilMs, untilMs } = this.#reading;
    if (deliveredUntilMs !== Infinity || untilMs !== undefined || !this.#isWhole) return [];
    const skipped = keysOf(this.#read.rows)
      .difference(this.#consumed)
      .difference(keysOf(sends.filter(isAcknowledged)));
    return violationsOf('no-skip', keyRows(skipped), 'readable messages without an acknowledgement were not delivered');
  }

  /**
   * A consumer skips the messages that reuse the offsets of lost ones, so deliveries count only if nothing else is
   * wrong. Continuing traffic outlasts allowed losses, and so is judged offset by offset.
   */
  get #blamesConsumers(): boolean {
    return this.#isWhole || this.#reading.untilMs !== undefined;
  }

  /**
   * A reading between faults does not wait for consumers. It requires what an earlier one has found, except retries.
   */
  #isOwed({ key, sentMs = 0, answeredMs = 0 }: Send): boolean {
    const { consumedSinceMs = 0, deliveredUntilMs = -Infinity, untilMs = -Infinity } = this.#reading;
    if (sentMs < consumedSinceMs) return false;
    if (answeredMs < deliveredUntilMs) return true;
    const storedMs = this.#earlier.places.get(key)?.storedMs ?? Infinity;
    return !this.#sentBackMs.has(key) && storedMs + redeliveryMs < untilMs;
  }

  /**
   * A retry is a new message with its own place in a log. Undefined if nothing shows that it was stored and then
   * erased.
   */
  #erasedRetryOf(original: Send, atMs: number): SendReceipt | undefined {
    const { retried, erasedRetries, group } = this.#reading;
    if (!isReceipt(original) || retried?.has(original.key) !== false) return undefined;
    const offsetMsgId = erasedRetries?.get(original.key) ?? null;
    const retry = { ...original, sentMs: atMs, answeredMs: atMs, offsetMsgId };
    if (offsetMsgId !== null) return retry;
    const address = group && masterThatLostPool(group, atMs);
    return address === undefined ? undefined : { ...retry, address };
  }
}

/** The address of the master at that time, if it then lost its transient store pool, whose messages no file shows. */
function masterThatLostPool({ history, name, brokers, durability }: GroupEvidence, atMs: number): string | undefined {
  const master = masterTerms(history, name).findLast(({ seenMs }) => seenMs <= atMs)?.broker;
  if (master === undefined || durability === undefined) return undefined;
  const isPooled = durability.brokers.get(master)?.some((settings) => isOn(settings.transientStorePoolEnable));
  const hasCrashed = droppedCopies(history, durability).some(
    ({ event, broker, afterMs, untilMs }) =>
      event !== 'failover' && broker === master && afterMs < atMs && atMs <= untilMs,
  );
  return isPooled && hasCrashed ? [...brokers].find(([, broker]) => broker === master)?.[0] : undefined;
}
