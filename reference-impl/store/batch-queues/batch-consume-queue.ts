import { join } from 'node:path';
import { readInt64, writeInt64 } from '../../base/bytes.ts';
import type { OpenFileCache } from '../../base/open-files.ts';
import { SegmentedLog } from '../../base/segments.ts';
import type { QueuePutResult } from '../queues/consume-queue.ts';
import { UnitLog, type UnitRange } from '../queues/unit-log.ts';

// Batch consume queue unit, 46 bytes, big-endian:
//    0 physicalOffset i64 | 8 size i32 | 12 tagsCode i64 | 20 storeTimestamp i64 | 28 msgBaseOffset i64 | 36 batchNum i16
//   38 compactedOffset i32 = -1 | 42 reserved i32 = 0
// There is one unit per record. The unit of an inner batch covers `batchNum` queue offsets from `msgBaseOffset` on.

export const batchUnitBytes = 46;
const tailUnits = 400;
const readUnitsMax = 64;

export interface BatchUnit {
  readonly physicalOffset: number;
  readonly size: number;
  readonly tagsCode: number;
  readonly storeTimestamp: number;
  readonly msgBaseOffset: number;
  readonly batchNum: number;
}

/** The consume queue of a topic with `queue.type=BatchCQ` (Java's `BatchConsumeQueue`). */
export class BatchConsumeQueue {
  readonly isBatch = true;
  readonly topic: string;
  readonly queueId: number;
  readonly files: UnitLog;
  /** The commit log offset at which the last indexed message ends. */
  maxPhysicOffset = 0;
  /** Queue offset of the oldest message that is still in the commit log, or -1 if the queue has never had one. */
  minOffset = -1;
  /** The queue offset after the last dispatched message. */
  maxOffset = 0;
  /** The queue offset for the next appended message. It is ahead of `maxOffset` while messages await dispatch. */
  nextOffset = 0;

  /** Loads the queue from its files, up to the last complete unit. */
  constructor(rootDir: string, topic: string, queueId: number, fileSize: number, files: OpenFileCache) {
    this.topic = topic;
    this.queueId = queueId;
    const folders = [join(rootDir, 'batchconsumequeue', topic, String(queueId))];
    const segmentSize = Math.ceil(fileSize / batchUnitBytes) * batchUnitBytes;
    const segments = new SegmentedLog({ files, folders, segmentSize });
    this.files = new UnitLog({ segments, unitBytes: batchUnitBytes, tailUnits });
    this.files.recoverEnd(isUnit);
    this.#readOffsetsFromFiles();
    this.nextOffset = this.maxOffset;
  }

  /**
   * Appends a record's unit, ignoring duplicates. A later record with queue offset 0 means that the topic was
   * recreated, and resets the queue.
   */
  put(unit: BatchUnit): QueuePutResult {
    const { physicalOffset, size, msgBaseOffset, batchNum } = unit;
    if (physicalOffset + size <= this.maxPhysicOffset) return 'known';
    const again = msgBaseOffset < this.maxOffset;
    if (again && msgBaseOffset > 0) return 'known';
    if (again) this.files.cut(this.files.start);
    const at = this.files.add();
    const { view } = this.files;
    writeInt64(view, at, physicalOffset);
    view.setInt32(at + 8, size);
    writeInt64(view, at + 12, unit.tagsCode);
    writeInt64(view, at + 20, unit.storeTimestamp);
    writeInt64(view, at + 28, msgBaseOffset);
    view.setInt16(at + 36, batchNum);
    view.setInt32(at + 38, -1);
    view.setInt32(at + 42, 0);
    if (again || this.minOffset === -1) this.minOffset = msgBaseOffset;
    this.maxPhysicOffset = physicalOffset + size;
    this.maxOffset = msgBaseOffset + batchNum;
    if (this.nextOffset < this.maxOffset) this.nextOffset = this.maxOffset;
    return again ? 'again' : 'put';
  }

  /**
   * Advances a queue that has never had a record to `queueOffset`, by adding a placeholder unit that points into the
   * deleted part of the commit log. Returns false, and does nothing, for any other queue.
   */
  skipTo(queueOffset: number): boolean {
    if (this.nextOffset > 0) return false;
    this.put({
      physicalOffset: 0,
      size: 1,
      tagsCode: 0,
      storeTimestamp: 1,
      msgBaseOffset: queueOffset - 1,
      batchNum: 1,
    });
    this.minOffset = queueOffset;
    return true;
  }

  /** Reads units starting at the one that contains or follows `queueOffset`. Returns null if there are none. */
  units(queueOffset: number): UnitRange | null {
    return this.#from(this.files.search((view, at) => baseOf(view, at) + view.getInt16(at + 36) <= queueOffset));
  }

  unitAt(queueOffset: number): BatchUnit | null {
    const units = this.units(queueOffset);
    return units === null || baseOf(units.view, units.at) > queueOffset ? null : readBatchUnit(units.view, units.at);
  }

  /** Returns the commit log offset of the record that contains `queueOffset`, or -1. */
  physicalOffsetAt(queueOffset: number): number {
    return this.unitAt(queueOffset)?.physicalOffset ?? -1;
  }

  /**
   * Returns the base offset of the first record stored at or after `timestampMs` (LOWER), or of the last one stored up
   * to then (UPPER). Later times map to the last record. Returns -1 for an empty queue.
   */
  offsetByTime(timestampMs: number, boundary: 'LOWER' | 'UPPER'): number {
    const { start, end } = this.files;
    if (start === end) return -1;
    const isUpper = boundary === 'UPPER';
    const found = this.files.search((view, at) => {
      const timestamp = readInt64(view, at + 20);
      return isUpper ? timestamp <= timestampMs : timestamp < timestampMs;
    });
    const last = Math.min(isUpper ? found - batchUnitBytes : found, end - batchUnitBytes);
    const { view, at } = this.files.units(Math.max(start, last), 1);
    return Math.max(baseOf(view, at), this.minOffset);
  }

  /** Moves `minOffset` to the first record at or after the start of the commit log. */
  correctMinOffset(minPhysicOffset: number): void {
    this.#beginAt(this.#firstFrom(minPhysicOffset));
  }

  /**
   * Deletes the files whose records all lie before `minPhysicOffset`, the new start of the commit log. Returns whether
   * any were deleted.
   */
  forgetBefore(minPhysicOffset: number, durableOffset: number): boolean {
    const first = this.#firstFrom(minPhysicOffset);
    this.#beginAt(first);
    return this.files.dropBefore(first, (view, at) => endOf(view, at) <= durableOffset);
  }

  /** Removes the units of records that end after `physicalOffset`. */
  truncateTo(physicalOffset: number): void {
    // Also cut at the first invalid unit, because a power failure can leave zeros in place of a unit.
    const kept = this.files.search((view, at) => isUnit(view, at) && endOf(view, at) <= physicalOffset);
    if (kept < this.files.end) {
      this.files.cut(kept);
      this.#readOffsetsFromFiles();
    }
    this.nextOffset = this.maxOffset;
  }

  delete(): void {
    this.files.segments.delete();
  }

  /** Returns the file position of the first unit whose record is at or after `physicalOffset`. */
  #firstFrom(physicalOffset: number): number {
    return this.files.search((view, at) => readInt64(view, at) < physicalOffset);
  }

  #beginAt(position: number): void {
    const first = this.#from(position);
    if (first !== null) this.minOffset = baseOf(first.view, first.at);
    else if (this.minOffset !== -1) this.minOffset = this.maxOffset;
  }

  #from(position: number): UnitRange | null {
    return position === this.files.end ? null : this.files.units(position, readUnitsMax);
  }

  #readOffsetsFromFiles(): void {
    const { start, end } = this.files;
    const last = this.#from(Math.max(start, end - batchUnitBytes));
    const first = this.#from(start);
    this.maxPhysicOffset = last === null ? 0 : endOf(last.view, last.at);
    this.maxOffset = last === null ? 0 : baseOf(last.view, last.at) + last.view.getInt16(last.at + 36);
    this.minOffset = first === null ? -1 : Math.max(baseOf(first.view, first.at), this.minOffset);
  }
}

export function readBatchUnit(view: DataView, at: number): BatchUnit {
  return {
    physicalOffset: readInt64(view, at),
    size: view.getInt32(at + 8),
    tagsCode: readInt64(view, at + 12),
    storeTimestamp: readInt64(view, at + 20),
    msgBaseOffset: baseOf(view, at),
    batchNum: view.getInt16(at + 36),
  };
}

function isUnit(view: DataView, at: number): boolean {
  return readInt64(view, at) >= 0 && view.getInt32(at + 8) > 0 && baseOf(view, at) >= 0 && view.getInt16(at + 36) > 0;
}

function baseOf(view: DataView, at: number): number {
  return readInt64(view, at + 28);
}

function endOf(view: DataView, at: number): number {
  return readInt64(view, at) + view.getInt32(at + 8);
}
