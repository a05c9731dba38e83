import { readInt64, dataViewOf, writeInt64 } from '../../../base/bytes.ts';
import type { Disk, DiskFile } from '../../../base/disk.ts';
import { SwitchlabError } from '../../../base/errors.ts';
import { readFully, writeFully } from '../../../base/file-io.ts';
import { wheelSlotCount } from '../slots.ts';
import type { TimerLog } from './timer-log.ts';
import type { TimerUnit } from './timer-unit.ts';

// timerwheel: 2 * 604800 slots of 32 bytes, big-endian, sparse. A time's slot is time / precision % slots:
//   0 time / precision i64 | 8 firstPos i64 | 16 lastPos i64 | 24 num i32 | 28 magic i32 = 0
// Positions are in the timer log, and num counts messages minus recalls. A slot with another time is empty.

const slotBytes = 32;
const fileBytes = wheelSlotCount * slotBytes;
const pageBytes = 4096;
const slotsInPage = pageBytes / slotBytes;

const unused = Buffer.alloc(pageBytes);
const onDisk = Buffer.alloc(pageBytes);

interface Page {
  readonly bytes: Buffer;
  readonly view: DataView;
  dirty: boolean;
}

/** Maps each slot to the newest unit of its chain in the timer log. Pages are loaded on demand. */
export class TimerWheel {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #precisionMs: number;
  readonly #units: TimerLog;
  /** The end of the timer log at startup. Slots on disk that point beyond it are invalid. */
  readonly #knownEnd: number;
  /** The wheel's pages. An entry is undefined if the page is not loaded yet, and null if the page has no used slots. */
  readonly #pages: (Page | null | undefined)[];
  #file: DiskFile | null = null;

  /**
   * Opens the wheel file. Throws STORE_CORRUPT if it has the wrong size.
   * @param units the timer log, already recovered
   */
  constructor(disk: Disk, path: string, precisionMs: number, units: TimerLog) {
    this.#disk = disk;
    this.#path = path;
    this.#precisionMs = precisionMs;
    this.#units = units;
    this.#knownEnd = units.end;
    const size = disk.exists(path) ? disk.size(path) : 0;
    if (size !== fileBytes && size !== 0) {
      throw new SwitchlabError('STORE_CORRUPT', `${path} has ${size} bytes instead of ${fileBytes}.`);
    }
    this.#pages = Array<null | undefined>(fileBytes / pageBytes).fill(size === 0 ? null : undefined);
  }

  /** The position of a slot's newest unit, or -1 if it is empty. */
  lastPos(slotMs: number): number {
    const page = this.#pageOf(slotMs);
    const at = this.#at(slotMs);
    return page !== null && this.#timeAt(page, at) === slotMs ? readInt64(page.view, at + 16) : -1;
  }

  /** A slot's message count, computed as in Apache RocketMQ. Used only for flow control. */
  num(slotMs: number): number {
    const page = this.#pageOf(slotMs);
    const at = this.#at(slotMs);
    return page !== null && this.#timeAt(page, at) === slotMs ? page.view.getInt32(at + 24) : 0;
  }

  /** The message count of all slots from `fromMs` onward. */
  numFrom(fromMs: number): number {
    let num = 0;
    for (let i = 0; i < this.#pages.length; i++) {
      const page = this.#pageAt(i);
      if (page === null) continue;
      for (let at = 0; at < pageBytes; at += slotBytes) {
        if (this.#timeAt(page, at) >= fromMs) num += page.view.getInt32(at + 24);
      }
    }
    return num;
  }

  /**
   * Returns the first slot from `slotMs` onward that does not hold undelivered messages from another revolution of the
   * wheel.
   */
  freeFrom(slotMs: number, readMs: number): number {
    for (let freeMs = slotMs; ; freeMs += this.#precisionMs) {
      const page = this.#pageOf(freeMs);
      const usedMs = page === null ? 0 : this.#timeAt(page, this.#at(freeMs));
      if (usedMs === freeMs || usedMs < readMs || usedMs === 0) return freeMs;
    }
  }

  /**
   * Makes the unit at `pos` the newest of its slot.
   * @param count 1 for a message, -1 for a recall, or 0 if the unit is already counted
   */
  linkUnit(slotMs: number, pos: number, count: number): void {
    const page = this.#pageOf(slotMs) ?? this.#makePage(slotMs);
    const { view } = page;
    const at = this.#at(slotMs);
    const isFirst = this.#timeAt(page, at) !== slotMs;
    if (isFirst) {
      writeInt64(view, at, slotMs / this.#precisionMs);
      writeInt64(view, at + 8, pos);
    }
    writeInt64(view, at + 16, pos);
    view.setInt32(at + 24, (isFirst ? 0 : view.getInt32(at + 24)) + count);
    view.setInt32(at + 28, 0);
    page.dirty = true;
  }

  /** Undoes `linkUnit` for the unit at `pos`, the newest of its slot. */
  unlinkUnit({ slotMs, prevPos }: TimerUnit, pos: number, count: number): void {
    if (this.lastPos(slotMs) !== pos) return;
    const page = this.#pageOf(slotMs)!;
    const at = this.#at(slotMs);
    if (prevPos === -1) writeInt64(page.view, at, 0);
    writeInt64(page.view, at + 16, prevPos);
    page.view.setInt32(at + 24, page.view.getInt32(at + 24) - count);
    page.dirty = true;
  }

  /** The earliest used slot in `[fromMs, toMs)`, or `toMs`. */
  nextUsed(fromMs: number, toMs: number): number {
    if (toMs - fromMs > wheelSlotCount * this.#precisionMs) return this.#earliest(fromMs, toMs);
    for (let slotMs = fromMs; slotMs < toMs; slotMs += this.#precisionMs) {
      const page = this.#pageOf(slotMs);
      if (page === null) slotMs += (slotsInPage - 1 - (this.#index(slotMs) % slotsInPage)) * this.#precisionMs;
      else if (this.#timeAt(page, this.#at(slotMs)) === slotMs) return slotMs;
    }
    return toMs;
  }

  /**
   * Writes dirty pages without syncing, and evicts pages whose slots all precede `keptMs`.
   * @returns the file to sync, or null if nothing changed
   */
  write(keptMs: number): DiskFile | null {
    let changed = false;
    for (let i = 0; i < this.#pages.length; i++) {
      const page = this.#pages[i];
      if (page === null || page === undefined) continue;
      if (page.dirty) {
        writeFully(this.#open(), page.bytes, 0, pageBytes, i * pageBytes);
        page.dirty = false;
        changed = true;
      }
      if (this.#newest(page) < keptMs) this.#pages[i] = null;
    }
    return changed ? this.#file : null;
  }

  close(): void {
    this.#file?.close();
    this.#file = null;
  }

  #open(): DiskFile {
    if (this.#file === null) {
      this.#file = this.#disk.open(this.#path, this.#disk.exists(this.#path) ? 'r+' : 'w+');
      this.#file.resize(fileBytes);
    }
    return this.#file;
  }

  #read(i: number): Page | null {
    readFully(this.#open(), onDisk, 0, pageBytes, i * pageBytes);
    // Most pages are empty.
    if (onDisk.equals(unused)) return null;
    const bytes = Buffer.from(onDisk);
    const page = { bytes, view: dataViewOf(bytes), dirty: false };
    this.#repair(page);
    return page;
  }

  /**
   * Repairs a page after a power failure. A slot that points to lost units is made to point to its newest surviving
   * unit instead.
   */
  #repair(page: Page): void {
    const broken = new Map<number, number>();
    let from = this.#knownEnd;
    for (let at = 0; at < pageBytes; at += slotBytes) {
      if (readInt64(page.view, at) === 0 || readInt64(page.view, at + 16) < this.#knownEnd) continue;
      broken.set(this.#timeAt(page, at), at);
      from = Math.min(from, readInt64(page.view, at + 8));
      writeInt64(page.view, at, 0);
    }
    if (broken.size === 0) return;
    page.dirty = true;
    this.#units.walk(from, ({ slotMs }, pos) => {
      const at = pos < this.#knownEnd ? broken.get(slotMs) : undefined;
      if (at === undefined) return;
      writeInt64(page.view, at, slotMs / this.#precisionMs);
      writeInt64(page.view, at + 16, pos);
    });
  }

  #earliest(fromMs: number, toMs: number): number {
    let earliestMs = toMs;
    for (let i = 0; i < this.#pages.length; i++) {
      const page = this.#pageAt(i);
      if (page === null) continue;
      for (let at = 0; at < pageBytes; at += slotBytes) {
        const usedMs = this.#timeAt(page, at);
        if (usedMs >= fromMs && usedMs < earliestMs) earliestMs = usedMs;
      }
    }
    return earliestMs;
  }

  #newest(page: Page): number {
    let newestMs = 0;
    for (let at = 0; at < pageBytes; at += slotBytes) newestMs = Math.max(newestMs, this.#timeAt(page, at));
    return newestMs;
  }

  #timeAt({ view }: Page, at: number): number {
    return readInt64(view, at) * this.#precisionMs;
  }

  #index(slotMs: number): number {
    return (slotMs / this.#precisionMs) % wheelSlotCount;
  }

  /** Position of a slot in its page. */
  #at(slotMs: number): number {
    return (this.#index(slotMs) % slotsInPage) * slotBytes;
  }

  #pageOf(slotMs: number): Page | null {
    return this.#pageAt(Math.floor(this.#index(slotMs) / slotsInPage));
  }

  #pageAt(i: number): Page | null {
    const page = this.#pages[i];
    return page === undefined ? (this.#pages[i] = this.#read(i)) : page;
  }

  #makePage(slotMs: number): Page {
    const bytes = Buffer.alloc(pageBytes);
    const page = { bytes, view: dataViewOf(bytes), dirty: false };
    this.#pages[Math.floor(this.#index(slotMs) / slotsInPage)] = page;
    return page;
  }
}
