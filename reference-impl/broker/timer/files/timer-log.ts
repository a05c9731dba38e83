import { viewOf } from '../../../base/bytes.ts';
import type { Disk } from '../../../base/disk.ts';
import { makeFolderDurably } from '../../../base/durable-file.ts';
import { OpenFiles } from '../../../base/open-files.ts';
import { Segments } from '../../../base/segments.ts';
import { UnitLog } from '../../../store/queues/unit-log.ts';
import { isEndMark, markBytes, type TimerUnit, unitAt, unitBytes, writeEndMark, writeUnit } from './timer-unit.ts';

/** The size of the read cache in units, since adjacent units are usually read together. */
const windowUnits = 78;
const tailUnits = 800;
const nothing = viewOf(Buffer.alloc(0));

/** The append-only log of timer units, in the order of the timer topic. Appends are buffered until `write`. */
export class TimerLog {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #segmentSize: number;
  readonly #files: OpenFiles;
  readonly #units: UnitLog;
  /** The read cache, which starts at `#windowStart`. */
  #window = nothing;
  #windowStart = 0;

  /** Throws STORE_CORRUPT for a wrong file size. Call `recover` before anything else. */
  constructor(disk: Disk, directory: string, segmentSize: number) {
    this.#disk = disk;
    this.#directory = directory;
    this.#segmentSize = segmentSize;
    this.#files = new OpenFiles(disk);
    const segments = new Segments({ files: this.#files, folders: [directory], segmentSize });
    this.#units = new UnitLog({ segments, unitBytes, tailUnits, waitsForWrite: true });
  }

  /** The position of the next unit. */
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

  /** Truncates the units of messages from `physicalOffset` onward, passing each to `gone`, newest first. */
  cut(physicalOffset: number, gone: (unit: TimerUnit, pos: number) => void): void {
    let { end } = this;
    for (const [unit, pos] of this.#backwards()) {
      if (unit.physicalOffset < physicalOffset) break;
      gone(unit, pos);
      end = pos;
    }
    if (end < this.end) this.#units.cut(end);
    this.#window = nothing;
  }

  /** Visits every written unit from `from` onward, and possibly some earlier ones. */
  walk(from: number, found: (unit: TimerUnit, pos: number) => void): void {
    this.#units.walk(this.#walkStart(from), (view, at, pos) => {
      const length = this.#lengthAt(view, at, pos);
      if (length === unitBytes) found(unitAt(view, at)!, pos);
      return length;
    });
  }

  /** Returns the position of the unit. */
  append(unit: TimerUnit): number {
    const left = this.#segmentSize - (this.end % this.#segmentSize);
    if (left < unitBytes + markBytes) {
      const at = this.#units.add(left);
      writeEndMark(this.#units.view, at, left);
    }
    const pos = this.end;
    const at = this.#units.add();
    writeUnit(this.#units.view, at, unit);
    return pos;
  }

  /** Returns null if there is no unit at `pos`, because it is corrupt or has expired. */
  read(pos: number): TimerUnit | null {
    if (pos < this.begin || pos + unitBytes > this.end) return null;
    const { view, tailStart } = this.#units;
    if (pos >= tailStart) return unitAt(view, pos - tailStart);
    if (!this.#isInWindow(pos)) this.#readWindow(pos);
    return this.#isInWindow(pos) ? unitAt(this.#window, pos - this.#windowStart) : null;
  }

  *backwards(): Generator<TimerUnit> {
    for (const [unit] of this.#backwards()) yield unit;
  }

  *#backwards(): Generator<readonly [unit: TimerUnit, pos: number]> {
    const unitsInSegment = Math.floor((this.#segmentSize - markBytes) / unitBytes);
    let pos = this.end;
    while (pos > this.begin) {
      const inside = pos % this.#segmentSize;
      pos = inside === 0 ? pos - this.#segmentSize + (unitsInSegment - 1) * unitBytes : pos - unitBytes;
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
    const unitsInSegment = Math.floor((this.#segmentSize - markBytes) / unitBytes);
    const { segments } = this.#units;
    while (segments.all.length > 1) {
      const last = this.read(this.begin + (unitsInSegment - 1) * unitBytes);
      if (last === null || last.physicalOffset >= minPhyOffset) return;
      segments.deleteFirst();
    }
  }

  close(): void {
    this.#files.closeAll();
  }

  #isInWindow(pos: number): boolean {
    return pos >= this.#windowStart && pos + unitBytes <= this.#windowStart + this.#window.byteLength;
  }

  #readWindow(pos: number): void {
    // Centre the window, because a chain is traversed backwards and then read forwards.
    this.#windowStart = pos - Math.min(pos % this.#segmentSize, (windowUnits / 2) * unitBytes);
    this.#window = this.#units.units(this.#windowStart, windowUnits).view;
  }

  /** Returns `from` if it is a unit boundary, or else the start of its segment or of the last one. */
  #walkStart(from: number): number {
    const { segments } = this.#units;
    const start = segments.all.findLast(({ startOffset }) => startOffset <= from)?.startOffset;
    if (start === undefined) return this.begin;
    const inside = from - start;
    if (inside === 0 || inside >= this.#segmentSize || inside % unitBytes !== 0) return start;
    return unitAt(viewOf(segments.read(from - unitBytes, unitBytes)), 0) === null ? start : from;
  }

  #lengthAt(view: DataView, at: number, pos: number): number {
    const left = view.byteLength - at;
    if (left >= markBytes && isEndMark(view, at)) return this.#segmentSize - (pos % this.#segmentSize);
    return left >= unitBytes && unitAt(view, at) !== null ? unitBytes : 0;
  }
}
