import { decodeProperties } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import type { MessageStore } from '../../store/types.ts';
import { type TimerLog } from './files/timer-log.ts';
import { type TimerUnit, UnitMagic } from './files/timer-unit.ts';

/** The most units of a chain that one call reads. */
const readMax = 64;

/** Iterates over one slot's messages, oldest first. All the slot's recalls are collected before any delivery. */
export class TimerSlotReader {
  readonly #slotMs: number;
  readonly #units: TimerLog;
  readonly #store: MessageStore;
  /** The timer log positions of the slot's units, newest first. The last element is the next to be delivered. */
  readonly #positions: number[] = [];
  readonly #recalled = new Set<string>();
  /** The position of the next unit in the chain, or -1 after the oldest. */
  #chain: number;
  #oldestOffset = Number.POSITIVE_INFINITY;
  /**
   * The commit log offsets of the delivered messages. They are tracked only if some message has two units, which Apache
   * RocketMQ can cause after it is killed.
   */
  #delivered: Set<number> | null = null;

  /**
   * Creates a reader for one slot.
   * @param lastPos the position of the slot's newest unit, or -1 if there is none
   * @param moved the positions of units from other slots that are treated as part of this slot
   */
  constructor(slotMs: number, units: TimerLog, store: MessageStore, lastPos: number, moved: readonly number[]) {
    this.#slotMs = slotMs;
    this.#units = units;
    this.#store = store;
    this.#chain = lastPos;
    for (const pos of moved) this.#add(units.read(pos)!, pos);
  }

  /**
   * Returns the current unit, which stays the same until `taken` is called. Returns null at the end of the slot, and
   * MORE while the slot's chain of units is still being read.
   */
  next(): TimerUnit | 'MORE' | null {
    if (this.#chain >= 0) {
      for (let read = 0; read < readMax && this.#chain >= 0; read++) this.#follow();
      return 'MORE';
    }
    for (;;) {
      const pos = this.#positions.at(-1);
      const unit = pos === undefined ? null : this.#units.read(pos);
      if (unit === null || this.#delivered?.has(unit.physicalOffset) !== true) return unit;
      this.#positions.pop();
    }
  }

  /**
   * Advances past the current unit.
   * @param wasThere whether the unit's message was in the log. If it was not, another unit with the same offset may be
   * valid.
   */
  taken(wasThere: boolean): void {
    const pos = this.#positions.pop()!;
    if (wasThere) this.#delivered?.add(this.#units.read(pos)!.physicalOffset);
  }

  /** Whether a unit is due later and must be rolled. */
  rolls({ magic, slotMs }: TimerUnit): boolean {
    return (magic & UnitMagic.ROLLS) !== 0 && slotMs === this.#slotMs;
  }

  /** The timer log position of the current unit. */
  get position(): number {
    return this.#positions.at(-1)!;
  }

  /**
   * Whether the slot has a recall for this message. Both forms of a recall's key are checked, because only some
   * releases include the topic in it.
   */
  isRecalled(topic: string, uniqKey: string | undefined): boolean {
    if (this.#recalled.size === 0 || uniqKey === undefined) return false;
    return this.#recalled.has(uniqKey) || this.#recalled.has(`${topic}+${uniqKey}`);
  }

  #follow(): void {
    const pos = this.#chain;
    const unit = this.#units.read(pos);
    // The chain also ends at a unit that retention has deleted.
    this.#chain = unit === null || unit.prevPos >= pos ? -1 : unit.prevPos;
    if (unit !== null) this.#add(unit, pos);
  }

  #add(unit: TimerUnit, pos: number): void {
    if ((unit.magic & UnitMagic.DROPS) !== 0 && !this.rolls(unit)) this.#recall(unit);
    else {
      if (unit.physicalOffset >= this.#oldestOffset) this.#delivered ??= new Set();
      this.#oldestOffset = unit.physicalOffset;
      this.#positions.push(pos);
    }
  }

  #recall({ physicalOffset }: TimerUnit): void {
    const record = this.#store.lookMessage(physicalOffset);
    const key =
      record === null ? undefined : decodeProperties(decodeRecord(record).properties).get('TIMER_DEL_UNIQKEY');
    if (key !== undefined) this.#recalled.add(key);
  }
}
