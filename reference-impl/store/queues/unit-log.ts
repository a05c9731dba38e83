import { dataViewOf } from '../../base/bytes.ts';
import type { SegmentedLog } from '../../base/segments.ts';

/** The number of units per read when scanning at startup. */
const walkUnits = 3200;
const firstTailUnits = 50;

/** Consecutive units in `view`, starting at `at`. Valid until more units are added. */
export interface UnitRange {
  readonly view: DataView;
  readonly at: number;
  readonly count: number;
}

/** A predicate on the unit at `at`, for example whether it is valid rather than zeros or a torn write. */
export type UnitPredicate = (view: DataView, at: number) => boolean;

/**
 * Returns the size of the entry at `at`, or 0 if there is none. At the end of a segment, `view` may hold less than one
 * unit.
 */
export type UnitLengthReader = (view: DataView, at: number, position: number) => number;

export interface UnitLogOptions {
  readonly segments: SegmentedLog;
  readonly unitBytes: number;
  /** The number of units kept in memory for readers near the end. */
  readonly tailUnits: number;
  /**
   * If true, units reach the files only when `write` is called, and the buffer grows as needed. Otherwise a full buffer
   * is written automatically.
   */
  readonly waitsForWrite?: boolean;
}

/**
 * An append-only log of fixed-size units in segment files. The newest units are buffered in memory and written in
 * batches. Positions are byte offsets from the first unit ever written.
 */
export class UnitLog {
  readonly segments: SegmentedLog;
  readonly #unitBytes: number;
  readonly #tailMax: number;
  readonly #waitsForWrite: boolean;
  #tail: Buffer;
  /** A view of the buffered units. */
  view: DataView;
  /** The position of the first byte of `view`. All earlier units are in the files. */
  tailStart = 0;
  /** The position of the next unit. */
  end = 0;
  #written = 0;

  constructor({ segments, unitBytes, tailUnits, waitsForWrite = false }: UnitLogOptions) {
    this.segments = segments;
    this.#unitBytes = unitBytes;
    this.#tailMax = tailUnits * unitBytes;
    this.#waitsForWrite = waitsForWrite;
    this.#tail = Buffer.allocUnsafe(firstTailUnits * unitBytes);
    this.view = dataViewOf(this.#tail);
  }

  /** The position of the oldest retained unit, or `end` if there is none. */
  get start(): number {
    return this.segments.all[0]?.startOffset ?? this.tailStart;
  }

  get fileBytes(): number {
    return this.segments.all.length * this.segments.segmentSize;
  }

  get unwritten(): boolean {
    return this.#written < this.end;
  }

  /** Reserves the next unit and returns its offset in `view`. The caller must fill it before any other call. */
  add(length = this.#unitBytes): number {
    if (this.end - this.tailStart + length > this.#tail.length) this.#makeRoom();
    const at = this.end - this.tailStart;
    this.end += length;
    return at;
  }

  /** Reads up to `countMax` units from `position`, which must exist, without crossing a segment boundary. */
  units(position: number, countMax: number): UnitRange {
    if (position >= this.tailStart) {
      const count = Math.min(countMax, (this.end - position) / this.#unitBytes);
      return { view: this.view, at: position - this.tailStart, count };
    }
    const bytes = this.segments.read(position, Math.min(this.#written - position, countMax * this.#unitBytes));
    return { view: dataViewOf(bytes), at: 0, count: Math.floor(bytes.length / this.#unitBytes) };
  }

  /** Binary search: returns the position of the first unit from `from` on for which `isBefore` is false. */
  search(isBefore: UnitPredicate, from = this.start): number {
    let low = 0;
    let high = (this.end - from) / this.#unitBytes;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const { view, at } = this.units(from + middle * this.#unitBytes, 1);
      if (isBefore(view, at)) low = middle + 1;
      else high = middle;
    }
    return from + low * this.#unitBytes;
  }

  /** Scans the files from the unit at `from` and truncates them after the last valid unit. */
  recover(from: number, lengthAt: UnitLengthReader): void {
    this.#continueAt(this.walk(from, lengthAt));
    this.segments.cut(this.end);
  }

  /**
   * Like `recover`, starting at the third-last segment as Apache RocketMQ does. Earlier segments are assumed to be
   * full.
   */
  recoverEnd(isUnit: UnitPredicate): void {
    const { all } = this.segments;
    const first = all.at(-3) ?? all[0];
    if (first !== undefined) this.recover(first.startOffset, (view, at) => (isUnit(view, at) ? this.#unitBytes : 0));
  }

  /** Calls `lengthAt` for each unit in the files from `from` on, and returns the position after the last valid one. */
  walk(from: number, lengthAt: UnitLengthReader): number {
    let position = from;
    for (;;) {
      const bytes = this.segments.read(position, walkUnits * this.#unitBytes);
      if (bytes.length === 0) return position;
      const view = dataViewOf(bytes);
      for (let at = 0; at < bytes.length;) {
        const length = lengthAt(view, at, position);
        if (length === 0) return position;
        at += length;
        position += length;
      }
    }
  }

  /** Writes the buffered units without syncing. On an I/O error it throws and keeps them for a retry. */
  write(): void {
    if (this.#written === this.end) return;
    this.segments.write(this.#written, this.#tail, this.#written - this.tailStart, this.end - this.tailStart);
    this.#written = this.end;
  }

  /** Returns the files written since the last call, so that the caller can sync them. */
  takeUnsyncedFiles(): string[] {
    return this.segments.takeUnsynced().map(({ path }) => path);
  }

  /** Truncates the log at `position`, in memory and on disk. */
  cut(position: number): void {
    if (position < this.#written) this.segments.cut(position);
    this.tailStart = Math.min(this.tailStart, position);
    this.end = position;
    this.#written = Math.min(this.#written, position);
  }

  /** Discards all units and continues at `position`. `before` is the padding that precedes it in its segment. */
  beginAt(position: number, before: Uint8Array): void {
    this.segments.clear();
    this.segments.write(position - before.length, before);
    this.#continueAt(position);
  }

  /**
   * Deletes the files that end at or before `position`, as long as the next file starts with a durable unit. Returns
   * whether any were deleted.
   */
  dropBefore(position: number, isDurable: UnitPredicate): boolean {
    for (let count = 0; ; count++) {
      const next = this.segments.all[1]?.startOffset ?? Infinity;
      if (next > position || next === this.end) return count > 0;
      const { view, at } = this.units(next, 1);
      if (!isDurable(view, at)) return count > 0;
      this.segments.deleteFirst();
    }
  }

  #continueAt(position: number): void {
    this.tailStart = position;
    this.end = position;
    this.#written = position;
  }

  #makeRoom(): void {
    const used = this.end - this.tailStart;
    if (this.#tail.length >= this.#tailMax) {
      if (!this.#waitsForWrite) this.write();
      // Keep the newer half in memory for readers.
      const gone = Math.ceil(used / this.#unitBytes / 2) * this.#unitBytes;
      if (this.tailStart + gone <= this.#written) {
        this.#tail.copyWithin(0, gone, used);
        this.tailStart += gone;
        return;
      }
    }
    const larger = Buffer.allocUnsafe(2 * this.#tail.length);
    this.#tail.copy(larger, 0, 0, used);
    this.#tail = larger;
    this.view = dataViewOf(larger);
  }
}
