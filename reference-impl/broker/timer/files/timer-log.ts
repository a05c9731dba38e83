import { dataViewOf } from '../../../base/bytes.ts';
import type { Disk } from '../../../base/disk.ts';
import { makeFolderDurably } from '../../../base/durable-file.ts';
import { OpenFileCache } from '../../../base/open-files.ts';
import { SegmentedLog } from '../../../base/segments.ts';
import { UnitLog } from '../../../store/queues/unit-log.ts';
import {
  isEndMark,
  endMarkBytes,
  type TimerUnit,
  readTimerUnit,
  timerUnitBytes,
  writeEndMark,
  writeTimerUnit,
} from './timer-unit.ts';

/** The size of the read cache, in units. It holds several because adjacent units are usually read together. */
const windowUnits = 78;
const tailUnits = 800;
const nothing = dataViewOf(Buffer.alloc(0));

/** The append-only log of timer units, in the order of the timer topic. Appends are buffered until `write`. */
export class TimerLog {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #segmentSize: number;
  readonly #files: OpenFileCache;
  readonly #units: UnitLog;
  /** The read cache, which starts at `#windowStart`. */
  #window = nothing;
  #windowStart = 0;

  /** Opens the timer log. Call `recover` before any other method. Throws STORE_CORRUPT if a file has the wrong size. */
  constructor(disk: Disk, directory: string, segmentSize: number) {
    this.#disk = disk;
    this.#directory = directory;
    this.#segmentSize = segmentSize;
    this.#files = new OpenFileCache(disk);
    const segments = new SegmentedLog({ files: this.#files, folders: [directory], segmentSize });
    this.#units = new UnitLog({ segments, unitBytes: timerUnitBytes, tailUnits, waitsForWrite: true });
  }

  /** The position at which the next unit will be appended. */
  get end(): number {
    return this.#units.end;
  }

  get begin(): number {
    return this.#units.start;
  }

  /**
   * Finds the end of the log. Truncates invalid data, and trailing units whose messages were lost.
   * @param from the position from which to validate
   */
  recover(from: number, isInLog: (unit: TimerUnit) => boolean): void {
    this.#units.recover(this.#walkStart(from), (view, at, pos) => this.#lengthAt(view, at, pos));
    this.#units.segments.markUnsynced(from);
    let { end } = this;
    for (const [unit, pos] of this.#backwards()) {
      if (isInLog(unit)) break;
      end = pos;
    }
    if (end < this.end) this.#units.cut(end);
    this.#window = nothing;
  }

  /**
   * Removes the units of all messages from the commit log offset `physicalOffset` onward. Each removed unit is passed
   * to `onRemoved`, newest first.
   */
  cut(physicalOffset: number, onRemoved: (unit: TimerUnit, pos: number) => void): void {
    let { end } = this;
    for (const [unit, pos] of this.#backwards()) {
      if (unit.physicalOffset < physicalOffset) break;
      onRemoved(unit, pos);
      end = pos;
    }
    if (end < this.end) this.#units.cut(end);
    this.#window = nothing;
  }

  /** Visits every written unit from `from` onward, and possibly some earlier ones. */
  walk(from: number, found: (unit: TimerUnit, pos: number) => void): void {
    this.#units.walk(this.#walkStart(from), (view, at, pos) => {
      const length = this.#lengthAt(view, at, pos);
      if (length === timerUnitBytes) found(readTimerUnit(view, at)!, pos);
      return length;
    });
  }

  /** Appends a unit, and returns its position. */
  append(unit: TimerUnit): number {
    const left = this.#segmentSize - (this.end % this.#segmentSize);
    if (left < timerUnitBytes + endMarkBytes) {
      const at = this.#units.add(left);
      writeEndMark(this.#units.view, at, left);
    }
    const pos = this.end;
    const at = this.#units.add();
    writeTimerUnit(this.#units.view, at, unit);
    return pos;
  }

  /** Reads the unit at `pos`. Returns null if there is no unit there, because it is corrupt or has expired. */
  read(pos: number): TimerUnit | null {
    if (pos < this.begin || pos + timerUnitBytes > this.end) return null;
    const { view, tailStart } = this.#units;
    if (pos >= tailStart) return readTimerUnit(view, pos - tailStart);
    if (!this.#isInWindow(pos)) this.#readWindow(pos);
    return this.#isInWindow(pos) ? readTimerUnit(this.#window, pos - this.#windowStart) : null;
  }

  *backwards(): Generator<TimerUnit> {
    for (const [unit] of this.#backwards()) yield unit;
  }

  *#backwards(): Generator<readonly [unit: TimerUnit, pos: number]> {
    const unitsInSegment = Math.floor((this.#segmentSize - endMarkBytes) / timerUnitBytes);
    let pos = this.end;
    while (pos > this.begin) {
      const inside = pos % this.#segmentSize;
      pos = inside === 0 ? pos - this.#segmentSize + (unitsInSegment - 1) * timerUnitBytes : pos - timerUnitBytes;
      const unit = this.read(pos);
      if (unit !== null) yield [unit, pos];
    }
  }

  /** Writes the buffered units without syncing. On an I/O error, throws and keeps them for a retry. */
  write(): void {
    if (this.#units.unwritten) makeFolderDurably(this.#disk, this.#directory);
    this.#units.write();
  }

  sync(): Promise<void> {
    return this.#units.segments.sync();
  }

  syncNow(): void {
    this.#units.segments.syncNow();
  }

  /** Deletes segments whose last message is not in the commit log any more. */
  clear(minPhyOffset: number): void {
    const unitsInSegment = Math.floor((this.#segmentSize - endMarkBytes) / timerUnitBytes);
    const { segments } = this.#units;
    while (segments.all.length > 1) {
      const last = this.read(this.begin + (unitsInSegment - 1) * timerUnitBytes);
      if (last === null || last.physicalOffset >= minPhyOffset) return;
      segments.deleteFirst();
    }
  }

  close(): void {
    this.#files.closeAll();
  }

  #isInWindow(pos: number): boolean {
    return pos >= this.#windowStart && pos + timerUnitBytes <= this.#windowStart + this.#window.byteLength;
  }

  #readWindow(pos: number): void {
    // Centre the read cache on `pos`, because a slot's chain of units is first traversed backwards and then read
    // forwards.
    this.#windowStart = pos - Math.min(pos % this.#segmentSize, (windowUnits / 2) * timerUnitBytes);
    this.#window = this.#units.units(this.#windowStart, windowUnits).view;
  }

  /**
   * Returns the position at which a scan from `from` starts. That is `from` itself if it is a unit boundary; otherwise
   * it is the start of the segment that contains `from`, or of the last segment.
   */
  #walkStart(from: number): number {
    const { segments } = this.#units;
    const start = segments.all.findLast(({ startOffset }) => startOffset <= from)?.startOffset;
    if (start === undefined) return this.begin;
    const inside = from - start;
    if (inside === 0 || inside >= this.#segmentSize || inside % timerUnitBytes !== 0) return start;
    return readTimerUnit(dataViewOf(segments.read(from - timerUnitBytes, timerUnitBytes)), 0) === null ? start : from;
  }

  #lengthAt(view: DataView, at: number, pos: number): number {
    const left = view.byteLength - at;
    if (left >= endMarkBytes && isEndMark(view, at)) return this.#segmentSize - (pos % this.#segmentSize);
    return left >= timerUnitBytes && readTimerUnit(view, at) !== null ? timerUnitBytes : 0;
  }
}
