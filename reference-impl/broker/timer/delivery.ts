import type { Log } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import type { MessageToStore, StoredMessage } from '../../message/types.ts';
import type { MessageStore } from '../../store/types.ts';
import { PreviousDeliveries } from './previous-deliveries.ts';
import { TimerSlotReader } from './slot.ts';
import type { TimerFiles } from './files/timer-files.ts';
import { MovedUnits } from './overdue-rolls.ts';
import { slotOf } from './slots.ts';
import type { TimerUnit } from './files/timer-unit.ts';
import { deliveryId, dequeuedMessage } from './timer-message.ts';

/**
 * A message is rolled only if it has this much time left, since it must be stored and enqueued again before it is due.
 */
const rollsAheadMs = 60_000;

/** Limits for finishing the current slot at shutdown: the number of turns, and the messages per turn. */
const lastTurnsMax = 200;
const lastTurn = 1000;

/**
 * The result of delivering one unit:
 * - MISSING: the commit log does not have its message
 * - READING: the scan for previous deliveries is not complete yet
 * - REFUSED: the store refused the append, which is retried
 */
type Outcome = 'DONE' | 'MISSING' | 'READING' | 'REFUSED';

export interface DeliveryOptions {
  readonly release: Release;
  readonly store: MessageStore;
  readonly log: Log;
  readonly files: TimerFiles;
  readonly precisionMs: number;
}

/** Delivers the wheel's slots from `readMs` onward. An instance lives for one uninterrupted period as master. */
export class TimerDelivery {
  readonly #options: DeliveryOptions;
  /** The deliveries made before this broker became master. */
  readonly #before: PreviousDeliveries;
  /** The end of the log when this broker became master. */
  readonly #beforeOffset: number;
  #slot: TimerSlotReader | null = null;
  readonly #moved = new MovedUnits();
  /** The earliest slot with a moved unit that is not yet delivered. */
  #movedSinceMs = Number.POSITIVE_INFINITY;
  /** The next slot to deliver. */
  readMs: number;
  /** The log end offset of the last delivered message. */
  endOffset = 0;

  constructor(options: DeliveryOptions, readMs: number) {
    const { store } = options;
    this.#options = options;
    this.readMs = readMs;
    this.#beforeOffset = store.maxPhyOffset;
    const log = { store, sinceMs: readMs, endOffset: this.#beforeOffset, mark: 'TIMER_OUT_MS' };
    this.#before = new PreviousDeliveries({
      ...log,
      identify: ({ properties }) => deliveryId(decodeProperties(properties)),
    });
  }

  /** All slots before this time are completely delivered, including their moved units. */
  get doneMs(): number {
    return Math.min(this.readMs, this.#movedSinceMs);
  }

  /** The earliest slot to which a message can still be added. */
  get openMs(): number {
    return this.#slot === null ? this.readMs : this.readMs + this.#options.precisionMs;
  }

  /** Whether all of the previous master's records are dispatched, so that its deliveries can be found. */
  get isReady(): boolean {
    return this.#options.store.confirmOffset >= this.#beforeOffset;
  }

  /**
   * Delivers at most `count` messages from the slots before `writeMs`.
   * @returns true if there is nothing more to do now: the slots are empty, or the store refuses appends
   */
  deliverDue(count: number, writeMs: number, nowMs: number): boolean {
    const { files, store, precisionMs } = this.#options;
    for (let left = count; left > 0; ) {
      if (this.#slot === null) {
        const usedMs = files.wheel.nextUsed(this.readMs, Math.max(this.readMs, writeMs));
        this.readMs = Math.min(usedMs, this.#moved.firstMs);
        if (this.readMs >= writeMs) return true;
        const { readMs } = this;
        this.#slot = new TimerSlotReader(
          readMs,
          files.units,
          store,
          files.wheel.lastPos(readMs),
          this.#moved.take(readMs),
        );
      }
      const unit = this.#slot.next();
      left--;
      if (unit === 'MORE') continue;
      if (unit !== null) {
        const outcome = this.#deliver(unit, this.#slot, nowMs);
        if (outcome === 'READING' || outcome === 'REFUSED') return outcome === 'REFUSED';
        this.#slot.taken(outcome === 'DONE');
      } else {
        this.#slot = null;
        this.readMs += precisionMs;
        if (this.#moved.firstMs === Number.POSITIVE_INFINITY) this.#movedSinceMs = Number.POSITIVE_INFINITY;
        files.touch();
      }
    }
    return false;
  }

  /** Delivers the rest of the current slot, as far as the store accepts it. */
  finishSlot(nowMs: number): void {
    for (let turn = 0; this.#slot !== null && turn < lastTurnsMax; turn++) {
      this.deliverDue(lastTurn, this.readMs + this.#options.precisionMs, nowMs);
    }
  }

  #deliver(unit: TimerUnit, slot: TimerSlotReader, nowMs: number): Outcome {
    const { store, release, files, log, precisionMs } = this.#options;
    const record = store.lookMessage(unit.physicalOffset);
    const message = record?.length === unit.size ? decodeRecord(record) : null;
    if (message === null || message.topic !== WHEEL_TOPIC) {
      log.warn({ physicalOffset: unit.physicalOffset }, 'a timer message is no longer in the log');
      return 'MISSING';
    }
    const properties = decodeProperties(message.properties);
    const rolls = slot.rolls(unit);
    const outMs = slotOf(Number(properties.get('TIMER_OUT_MS')), precisionMs);
    // A stale unit: its message was truncated, and the one now at that offset has its own unit.
    if (!rolls && outMs > this.readMs) return 'MISSING';
    const realTopic = properties.get(PropertyName.REAL_TOPIC) ?? '';
    if (!rolls && slot.isRecalled(realTopic, properties.get(PropertyName.UNIQ_KEY))) return 'DONE';
    const next = dequeuedMessage(message, properties, { rolls, enqueueMs: unit.writeMs, nowMs }, release);
    if (message.physicalOffset < this.#beforeOffset) {
      const sinceMs = Math.max(message.storeTimestamp, Math.min(outMs, unit.slotMs));
      if (!this.#before.read(next.topic, next.queueId, sinceMs)) return 'READING';
      if (this.#before.take(next.topic, next.queueId, deliveryId(properties)!)) return 'DONE';
    }
    if (rolls && outMs < nowMs + rollsAheadMs) {
      this.#moved.add(Math.max(outMs, this.readMs + precisionMs), slot.position);
      this.#movedSinceMs = Math.min(this.#movedSinceMs, this.readMs);
      return 'DONE';
    }
    const outcome = this.#append(next, message);
    if (outcome === 'DONE') files.metrics.add(realTopic, -1, nowMs);
    return outcome;
  }

  #append(next: MessageToStore, { properties }: StoredMessage): Outcome {
    const { store, log } = this.#options;
    let result = store.append(next);
    // If the timer's added properties do not fit, use the original ones. Only another broker could have accepted this.
    if (result === 'PROPERTIES_SIZE_EXCEEDED') result = store.append({ ...next, properties });
    if (result === 'MESSAGE_ILLEGAL' || result === 'PROPERTIES_SIZE_EXCEEDED') {
      log.error({ topic: next.topic, result }, 'a timer message that no record holds is dropped');
      return 'DONE';
    }
    if (typeof result === 'string') return 'REFUSED';
    this.endOffset = result.endOffset;
    return 'DONE';
  }
}
