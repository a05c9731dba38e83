import { javaHashCode } from '../../base/bytes.ts';
import type { Log } from '../../base/log.ts';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { PropertyName, propertyOf, propertyPattern } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import type { MessageStore } from '../../store/types.ts';
import { slotPlacementOf } from './slots.ts';
import type { TimerFiles } from './files/timer-files.ts';
import { type TimerUnit, UnitMagic } from './files/timer-unit.ts';

const outMsOf = propertyPattern('TIMER_OUT_MS');
const realTopicOf = propertyPattern(PropertyName.REAL_TOPIC);
const recalledOf = propertyPattern('TIMER_DEL_UNIQKEY');

const batchMax = 32;
const distanceMaxMs = 20 * 86_400_000;

export interface IntakeOptions {
  readonly store: MessageStore;
  readonly log: Log;
  readonly files: TimerFiles;
  readonly precisionMs: number;
  readonly windowSlots: number;
}

export interface WheelTime {
  /** The slot of the current time. */
  readonly writeMs: number;
  /** The earliest slot whose delivery has not started. */
  readonly openMs: number;
}

/** Whether a unit's message is in the commit log, or was removed from it by retention. */
export function isInLog(store: MessageStore, { physicalOffset, size }: TimerUnit): boolean {
  if (physicalOffset < store.minPhyOffset) return true;
  const record = store.lookMessage(physicalOffset);
  return record !== null && record.length === size && decodeRecord(record).topic === WHEEL_TOPIC;
}

/** Enqueues the timer topic's records into the wheel, once each and in order. */
export class TimerEnqueuer {
  readonly #options: IntakeOptions;
  queueOffset = 0;
  /** The commit log offset of the last record that has a unit. */
  #lastTaken = -1;

  constructor(options: IntakeOptions) {
    const { isCut, check } = options.files;
    this.#options = options;
    // Use the checkpoint too: Apache RocketMQ writes no unit for a message that is already due when it is enqueued.
    this.#resume(isCut || check === null ? 0 : check.lastTimerQueueOffset);
  }

  /** Removes the units of messages from `physicalOffset` onward, after the commit log was truncated. */
  cut(physicalOffset: number): void {
    this.#options.files.cut(physicalOffset);
    this.#resume(0);
  }

  /** Resumes after the last unit whose record is still in the log. */
  #resume(marked: number): void {
    const { store, files } = this.#options;
    this.#lastTaken = -1;
    for (const unit of files.units.backwards()) {
      if (!isInLog(store, unit)) continue;
      this.#lastTaken = unit.physicalOffset;
      break;
    }
    this.queueOffset = Math.min(Math.max(this.#firstBehind(this.#lastTaken), marked), this.end);
  }

  /** The end of the timer queue, which contains only confirmed records. */
  get end(): number {
    return this.#options.store.maxOffsetInQueue(WHEEL_TOPIC, 0);
  }

  /** Enqueues up to `count` records below the queue offset `limit`. Returns whether it has caught up. */
  take(count: number, limit: number, time: WheelTime): boolean {
    const { store } = this.#options;
    const end = Math.min(this.end, limit);
    for (let taken = 0; taken < count && this.queueOffset < end; ) {
      const found = store.getMessages(
        WHEEL_TOPIC,
        0,
        this.queueOffset,
        Math.min(batchMax, end - this.queueOffset),
        null,
      );
      for (const record of found.records) this.#hang(decodeRecord(record), time);
      taken += found.records.length;
      // No progress is possible: the records were removed by retention.
      if (found.nextBeginOffset === this.queueOffset) return true;
      this.queueOffset = found.nextBeginOffset;
    }
    return this.queueOffset >= end;
  }

  #hang(message: StoredMessage, { writeMs, openMs }: WheelTime): void {
    const { physicalOffset, size, properties, queueOffset } = message;
    const { files, precisionMs, windowSlots, log } = this.#options;
    if (physicalOffset <= this.#lastTaken) return;
    const outMs = Number(propertyOf(properties, outMsOf));
    const topic = propertyOf(properties, realTopicOf);
    if (!Number.isFinite(outMs) || topic === undefined) {
      log.warn({ queueOffset }, `a message in ${WHEEL_TOPIC} that no broker put there is passed over`);
      return;
    }
    const place = slotPlacementOf(outMs, writeMs, windowSlots, precisionMs);
    const slotMs = files.wheel.freeFrom(Math.max(place.slotMs, openMs), openMs);
    const drops = propertyOf(properties, recalledOf) !== undefined;
    const magic = UnitMagic.MESSAGE | (place.rolls ? UnitMagic.ROLLS : 0) | (drops ? UnitMagic.DROPS : 0);
    // A unit stores its delay in 31 bits, so after weeks of downtime the enqueue time is moved earlier.
    const takenMs = Math.min(writeMs, slotMs + distanceMaxMs);
    files.addUnit({ magic, writeMs: takenMs, slotMs, physicalOffset, size, topicHash: javaHashCode(topic) });
    files.metrics.add(topic, drops ? -1 : 1, writeMs);
    this.#lastTaken = physicalOffset;
  }

  /** The first queue offset whose record is after `physicalOffset` in the commit log. */
  #firstBehind(physicalOffset: number): number {
    const { store } = this.#options;
    let low = store.minOffsetInQueue(WHEEL_TOPIC, 0);
    let high = this.end;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const record = store.recordAt(WHEEL_TOPIC, 0, middle);
      if (record === null || decodeRecord(record).physicalOffset <= physicalOffset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
