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
import { OverdueRollUnits } from './overdue-rolls.ts';
import { slotStartMs } from './slots.ts';
import type { TimerUnit } from './files/timer-unit.ts';
import { deliveryId, dequeuedMessage } from './timer-message.ts';

/**
 * A message is rolled (stored in the timer topic again) only if at least this much time is left, because it must be
 * stored and enqueued again before it is due.
 */
const rollLeadMinMs = 60_000;

/** Limits for finishing the current slot at shutdown: the number of rounds, and the number of messages per round. */
const shutdownRoundsMax = 200;
const shutdownRoundMessages = 1000;

/**
 * The result of delivering one timer log unit, which is DONE or one of these:
 * - MISSING: the commit log does not have the unit's message
 * - READING: the scan for previous deliveries is not complete yet
 * - REFUSED: the store refused the append, which will be retried
 */
type DeliveryOutcome = 'DONE' | 'MISSING' | 'READING' | 'REFUSED';

export interface TimerDeliveryOptions {
  readonly release: Release;
  readonly store: MessageStore;
  readonly log: Log;
  readonly files: TimerFiles;
  readonly precisionMs: number;
}

/**
 * Delivers the slots of the timer wheel from `readMs` onward. An instance is used for one uninterrupted period during
 * which the broker is master.
 */
export class TimerDelivery {
  readonly #options: TimerDeliveryOptions;
  /** The deliveries made before this broker became master. */
  readonly #previousDeliveries: PreviousDeliveries;
  /** The end of the log when this broker became master. */
  readonly #takeOverOffset: number;
  #slot: TimerSlotReader | null = null;
  readonly #moved = new OverdueRollUnits();
  /** The earliest slot from which a unit was moved to a later slot and has not been delivered yet. */
  #movedSinceMs = Number.POSITIVE_INFINITY;
  /** The next slot to deliver. */
  readMs: number;
  /** The log end offset of the last delivered message. */
  endOffset = 0;

  constructor(options: TimerDeliveryOptions, readMs: number) {
    const { store } = options;
    this.#options = options;
    this.readMs = readMs;
    this.#takeOverOffset = store.maxPhyOffset;
    const log = { store, sinceMs: readMs, endOffset: this.#takeOverOffset, mark: 'TIMER_OUT_MS' };
    this.#previousDeliveries = new PreviousDeliveries({
      ...log,
      identify: ({ properties }) => deliveryId(decodeProperties(properties)),
    });
  }

  /**
   * All slots before this time are completely delivered, including the units that were moved from them to later slots.
   */
  get doneMs(): number {
    return Math.min(this.readMs, this.#movedSinceMs);
  }

  /** The earliest slot to which a message can still be added. */
  get openMs(): number {
    return this.#slot === null ? this.readMs : this.readMs + this.#options.precisionMs;
  }

  /** Whether all of the previous master's records are dispatched, so that its deliveries can be found. */
  get isReady(): boolean {
    return this.#options.store.confirmOffset >= this.#takeOverOffset;
  }

  /**
   * Delivers at most `count` messages from the slots before `writeMs`.
   * @returns true if there is nothing more to do now: the slots are empty, or the store refuses appends
   */
  deliverDue(count: number, writeMs: number, nowMs: number): boolean {
    const { files, store, precisionMs } = this.#options;
    for (let left = count; left > 0;) {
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
    for (let turn = 0; this.#slot !== null && turn < shutdownRoundsMax; turn++) {
      this.deliverDue(shutdownRoundMessages, this.readMs + this.#options.precisionMs, nowMs);
    }
  }

  #deliver(unit: TimerUnit, slot: TimerSlotReader, nowMs: number): DeliveryOutcome {
    const { store, release, files, log, precisionMs } = this.#options;
    const record = store.lookMessage(unit.physicalOffset);
    const message = record?.length === unit.size ? decodeRecord(record) : null;
    if (message === null || message.topic !== WHEEL_TOPIC) {
      log.warn({ physicalOffset: unit.physicalOffset }, 'a timer message is no longer in the log');
      return 'MISSING';
    }
    const properties = decodeProperties(message.properties);
    const rolls = slot.rolls(unit);
    const outMs = slotStartMs(Number(properties.get('TIMER_OUT_MS')), precisionMs);
    // Skip a stale unit. Its message was truncated from the log, and the message that is now at that offset has a
    // separate unit.
    if (!rolls && outMs > this.readMs) return 'MISSING';
    const realTopic = properties.get(PropertyName.REAL_TOPIC) ?? '';
    if (!rolls && slot.isRecalled(realTopic, properties.get(PropertyName.UNIQ_KEY))) return 'DONE';
    if (message.physicalOffset < store.deletionOffset(realTopic)) {
      files.metrics.add(realTopic, -1, nowMs);
      return 'DONE';
    }
    const next = dequeuedMessage(message, properties, { rolls, enqueueMs: unit.writeMs, nowMs }, release);
    if (message.physicalOffset < this.#takeOverOffset) {
      const sinceMs = Math.max(message.storeTimestamp, Math.min(outMs, unit.slotMs));
      if (!this.#previousDeliveries.read(next.topic, next.queueId, sinceMs)) return 'READING';
      if (this.#previousDeliveries.take(next.topic, next.queueId, deliveryId(properties)!)) return 'DONE';
    }
    if (rolls && outMs < nowMs + rollLeadMinMs) {
      this.#moved.add(Math.max(outMs, this.readMs + precisionMs), slot.position);
      this.#movedSinceMs = Math.min(this.#movedSinceMs, this.readMs);
      return 'DONE';
    }
    const outcome = this.#append(next, message);
    if (outcome === 'DONE') files.metrics.add(realTopic, -1, nowMs);
    return outcome;
  }

  #append(next: MessageToStore, { properties }: StoredMessage): DeliveryOutcome {
    const { store, log } = this.#options;
    let result = store.append(next);
    // If the properties that the timer adds do not fit, use the original properties. Only another broker could have
    // accepted such a message.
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
