import { join } from 'node:path';
import { readInt64, writeInt64 } from '../../base/bytes.ts';
import type { OpenFileCache } from '../../base/open-files.ts';
import { SegmentedLog } from '../../base/segments.ts';
import { isExtAddress, readExtTagsCode } from './consume-queue-ext.ts';
import { UnitLog, type UnitRange } from './unit-log.ts';

// Consume queue unit, 20 bytes, big-endian:  0 physicalOffset i64 | 8 size i32 | 12 tagsCode i64
// A unit's file position is its queue offset times 20, and segment sizes are multiples of 20. If a queue does not start
// at 0, its first segment is padded with filler units: 0 | 0x7FFFFFFF | 0.

export const consumeQueueUnitBytes = 20;
const fillerSize = 0x7fffffff;
const tailUnits = 800;

/**
 * The result of adding a unit to a consume queue with `put`.\n- `put`: the unit was appended.
 * - `known`: the unit is a duplicate, and was ignored.
 * - `gap`: the unit was appended, although it skips some queue offsets.
 * - `again`: the queue was reset, and now starts with this unit.
 */
export type QueuePutResult = 'put' | 'known' | 'gap' | 'again';

/**
 * Maps the offsets of one queue to commit log positions. Recovery rebuilds any units lost in a crash, because the
 * checkpoint covers only durable units.
 */
export class ConsumeQueue {
  readonly isBatch = false;
  readonly topic: string;
  readonly queueId: number;
  readonly files: UnitLog;
  readonly #extDirectory: string;
  readonly #openFiles: OpenFileCache;
  /** The commit log offset at which the last indexed message ends. */
  maxPhysicOffset = 0;
  /** Queue offset of the oldest message that is still in the commit log. */
  minOffset = 0;
  /** The queue offset for the next appended message. It is ahead of `maxOffset` while messages await dispatch. */
  nextOffset = 0;

  /** Loads the queue from its files, up to the last complete unit. */
  constructor(rootDir: string, topic: string, queueId: number, fileSize: number, files: OpenFileCache) {
    this.topic = topic;
    this.queueId = queueId;
    this.#extDirectory = join(rootDir, 'consumequeue_ext', topic, String(queueId));
    this.#openFiles = files;
    const folders = [join(rootDir, 'consumequeue', topic, String(queueId))];
    const segments = new SegmentedLog({
      files,
      folders,
      segmentSize: Math.ceil(fileSize / consumeQueueUnitBytes) * consumeQueueUnitBytes,
    });
    this.files = new UnitLog({ segments, unitBytes: consumeQueueUnitBytes, tailUnits });
    this.files.recoverEnd((view, at) => readInt64(view, at) >= 0 && view.getInt32(at + 8) > 0);
    this.minOffset = this.files.start / consumeQueueUnitBytes;
    this.maxPhysicOffset = this.#endBefore(this.maxOffset);
    this.nextOffset = this.maxOffset;
  }

  /** The queue offset after the last dispatched message. */
  get maxOffset(): number {
    return this.files.end / consumeQueueUnitBytes;
  }

  /**
   * Appends a message's unit. Duplicates are ignored, so dispatching is idempotent. A queue offset beyond the end is
   * appended anyway, as in Apache RocketMQ. A later message with queue offset 0 means that the topic was deleted and
   * recreated, and resets the queue.
   */
  put(queueOffset: number, physicalOffset: number, size: number, tagsCode: number): QueuePutResult {
    const end = physicalOffset + size;
    if (end <= this.maxPhysicOffset) return 'known';
    if (this.minOffset === this.maxOffset && queueOffset > this.maxOffset) this.#fillUpTo(queueOffset);
    const again = queueOffset < this.maxOffset;
    if (again && queueOffset > 0) return 'known';
    if (again) this.#reset();
    const gap = queueOffset > this.maxOffset;
    const at = this.files.add();
    const { view } = this.files;
    writeInt64(view, at, physicalOffset);
    view.setInt32(at + 8, size);
    writeInt64(view, at + 12, tagsCode);
    this.maxPhysicOffset = end;
    if (this.nextOffset < this.maxOffset) this.nextOffset = this.maxOffset;
    if (again) return 'again';
    return gap ? 'gap' : 'put';
  }

  /**
   * Reads up to `count` units from `queueOffset`, without crossing a segment boundary. Returns null if that offset has
   * no unit.
   */
  units(queueOffset: number, count: number): UnitRange | null {
    const position = queueOffset * consumeQueueUnitBytes;
    return position >= this.files.end || position < this.files.start ? null : this.files.units(position, count);
  }

  /**
   * Returns the unit's tag hash, or its due time in the schedule topic. Null if the value is in a missing extension
   * file.
   */
  tagsCodeAt(view: DataView, at: number): number | null {
    if (!isExtAddress(view, at + 12)) return readInt64(view, at + 12);
    return readExtTagsCode(this.#extDirectory, this.#openFiles, view, at + 12);
  }

  /** Returns the commit log offset of the message at `queueOffset`, or -1. */
  physicalOffsetAt(queueOffset: number): number {
    const units = this.units(queueOffset, 1);
    return units === null ? -1 : readInt64(units.view, units.at);
  }

  nextSegmentOffset(queueOffset: number): number {
    const position = queueOffset * consumeQueueUnitBytes;
    const { segmentSize } = this.files.segments;
    return (position - (position % segmentSize) + segmentSize) / consumeQueueUnitBytes;
  }

  /** Moves `minOffset` to the first unit that points at or after the start of the commit log. */
  correctMinOffset(minPhysicOffset: number): void {
    const isBefore = (view: DataView, at: number) => isFiller(view, at) || readInt64(view, at) < minPhysicOffset;
    this.minOffset = this.files.search(isBefore) / consumeQueueUnitBytes;
  }

  /**
   * Deletes the files whose messages all lie before `minPhysicOffset`, the new start of the commit log. The last
   * durable file (per `durableOffset`) is kept, because a queue without files would restart at 0. Returns whether any
   * were deleted.
   */
  forgetBefore(minPhysicOffset: number, durableOffset: number): boolean {
    this.correctMinOffset(minPhysicOffset);
    return this.files.dropBefore(
      this.minOffset * consumeQueueUnitBytes,
      (view, at) => endOf(view, at) <= durableOffset,
    );
  }

  /** Removes the units of messages that end after `physicalOffset`. */
  truncateTo(physicalOffset: number): void {
    const isKept = (view: DataView, at: number) => endOf(view, at) <= physicalOffset;
    const end = this.files.search(isKept, this.minOffset * consumeQueueUnitBytes);
    if (end < this.files.end) this.#cut(end / consumeQueueUnitBytes);
    this.nextOffset = this.maxOffset;
  }

  /** Moves the end of a queue without messages forward to `queueOffset`. Returns whether it moved. */
  skipTo(queueOffset: number): boolean {
    if (this.minOffset < this.nextOffset || queueOffset <= this.maxOffset) return false;
    // Add the last filler unit through `files.add`, like a real unit, so that a file exists even if the queue ends at a
    // segment boundary.
    this.#fillUpTo(queueOffset - 1);
    const at = this.files.add();
    const { view } = this.files;
    writeInt64(view, at, 0);
    view.setInt32(at + 8, fillerSize);
    writeInt64(view, at + 12, 0);
    this.minOffset = this.nextOffset = queueOffset;
    return true;
  }

  delete(): void {
    this.files.segments.delete();
    this.#openFiles.disk.remove(this.#extDirectory);
  }

  /**
   * Makes an empty queue start at `queueOffset`, by writing filler units before that offset in its segment. Files may
   * already exist, because a crash can leave a segment with too few filler units.
   */
  #fillUpTo(queueOffset: number): void {
    const position = queueOffset * consumeQueueUnitBytes;
    const fillers = Buffer.alloc(position % this.files.segments.segmentSize);
    for (let at = 0; at < fillers.length; at += consumeQueueUnitBytes) fillers.writeInt32BE(fillerSize, at + 8);
    this.files.beginAt(position, fillers);
    this.minOffset = queueOffset;
  }

  /** Empties the queue. `nextOffset` is kept, because undispatched messages may already have new offsets. */
  #reset(): void {
    this.#cut(0);
    this.minOffset = 0;
  }

  #cut(queueOffset: number): void {
    this.files.cut(queueOffset * consumeQueueUnitBytes);
    this.maxPhysicOffset = this.#endBefore(queueOffset);
  }

  /** Returns the commit log offset at which the last message before `queueOffset` ends, or 0. */
  #endBefore(queueOffset: number): number {
    const units = queueOffset > this.minOffset ? this.units(queueOffset - 1, 1) : null;
    return units === null ? 0 : endOf(units.view, units.at);
  }
}

function isFiller(view: DataView, at: number): boolean {
  return view.getInt32(at + 8) === fillerSize;
}

/**
 * Returns the commit log offset at which a unit's message ends. Returns 0 for a filler unit, and Infinity for a unit
 * that was lost in a power failure, so that the results ascend for the binary search in `truncateTo`.
 */
function endOf(view: DataView, at: number): number {
  if (isFiller(view, at)) return 0;
  const size = view.getInt32(at + 8);
  return size <= 0 ? Infinity : readInt64(view, at) + size;
}
