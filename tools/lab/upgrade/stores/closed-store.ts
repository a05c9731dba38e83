import { closeSync, existsSync, globSync, openSync, readdirSync, readSync } from 'node:fs';
import path from 'node:path';
import { readInt64, dataViewOf } from '../../../../reference-impl/base/bytes.ts';
import type { PendingMessageSource, StoredQueues } from '../../../../reference-impl/message/pending/source.ts';
import { readTimerCheckpoint } from '../../../../reference-impl/message/pending/timer-marks.ts';
import { decodeRecords, recordSizeAt } from '../../../../reference-impl/message/record.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { commitLogEndOffset, type SegmentFile, segmentFiles } from '../../traffic/commit-log.ts';
import { readConfigTable } from './config-table.ts';

// Consume queue unit, 20 bytes, big-endian:  0 physicalOffset i64 | 8 size i32 | 12 tagsCode i64
const unitBytes = 20;

/**
 * Reads the queues of a store directly from its files, because opening the store would repair them. It also works for a
 * DLedger log, whose queues point to records of the same format.
 */
class ClosedStore implements StoredQueues, Disposable {
  readonly #root: string;
  readonly #log: readonly SegmentFile[];
  readonly #queues = new Map<string, readonly SegmentFile[]>();
  readonly #open = new Map<string, number>();

  constructor(root: string) {
    this.#root = root;
    this.#log = logOf(root);
  }

  queues(): { topic: string; queueId: number }[] {
    const folder = path.join(this.#root, 'consumequeue');
    if (!existsSync(folder)) return [];
    return readdirSync(folder).flatMap((topic) =>
      readdirSync(path.join(folder, topic)).map((queueId) => ({ topic, queueId: Number(queueId) })),
    );
  }

  minOffsetInQueue(topic: string, queueId: number): number {
    return (this.#filesOf(topic, queueId)[0]?.startOffset ?? 0) / unitBytes;
  }

  /**
   * Returns the end offset of a queue. Queue files are preallocated, so this searches the last used file for the first
   * zeroed unit.
   */
  maxOffsetInQueue(topic: string, queueId: number): number {
    const last = this.#filesOf(topic, queueId).findLast((file) => this.#unitIn(file, 0) !== null);
    if (last === undefined) return this.minOffsetInQueue(topic, queueId);
    let low = 1;
    let high = last.size / unitBytes;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#unitIn(last, middle) === null) high = middle;
      else low = middle + 1;
    }
    return last.startOffset / unitBytes + low;
  }

  messageAt(topic: string, queueId: number, queueOffset: number): StoredMessage | null {
    const position = queueOffset * unitBytes;
    const file = this.#filesOf(topic, queueId).findLast(({ startOffset }) => startOffset <= position);
    const unit = file === undefined ? null : this.#unitIn(file, (position - file.startOffset) / unitBytes);
    if (unit === null) return null;
    const segment = this.#log.findLast(({ startOffset }) => startOffset <= unit.physicalOffset);
    if (segment === undefined) return null;
    const record = this.#read(segment, unit.physicalOffset - segment.startOffset, unit.size);
    return record !== null && recordSizeAt(dataViewOf(record), 0, record.length) === unit.size
      ? (decodeRecords(record)[0] ?? null)
      : null;
  }

  [Symbol.dispose](): void {
    for (const descriptor of this.#open.values()) closeSync(descriptor);
  }

  #filesOf(topic: string, queueId: number): readonly SegmentFile[] {
    const folder = path.join(this.#root, 'consumequeue', topic, String(queueId));
    const files = this.#queues.get(folder) ?? (existsSync(folder) ? segmentFiles(folder) : []);
    this.#queues.set(folder, files);
    return files;
  }

  #unitIn(file: SegmentFile, number: number): { physicalOffset: number; size: number } | null {
    const bytes = this.#read(file, number * unitBytes, unitBytes);
    if (bytes === null) return null;
    const size = bytes.readInt32BE(8);
    return size <= 0 ? null : { physicalOffset: readInt64(dataViewOf(bytes), 0), size };
  }

  #read({ file, size: fileBytes }: SegmentFile, at: number, size: number): Buffer | null {
    if (at + size > fileBytes) return null;
    const descriptor = this.#open.get(file) ?? openSync(file, 'r');
    this.#open.set(file, descriptor);
    const bytes = Buffer.allocUnsafe(size);
    return readSync(descriptor, bytes, 0, size, at) === size ? bytes : null;
  }
}

/** The commit log files of a store, including those of a DLedger log. */
function logOf(root: string): SegmentFile[] {
  const folders = ['commitlog', ...globSync('dledger-*/data', { cwd: root })].map((name) => path.join(root, name));
  return segmentFiles(...folders.filter((folder) => existsSync(folder)));
}

export function commitLogEndOfStore(root: string): number {
  return commitLogEndOffset(logOf(root));
}

/**
 * Opens a store read-only to find its pending messages, whether or not a broker has it open. The caller must dispose of
 * it.
 */
export function readPendingSource(root: string): PendingMessageSource & Disposable {
  const store = new ClosedStore(root);
  // Without offsets, every message that has no outcome counts as pending.
  const offsets = readConfigTable<Record<string, number>>(root, 'consumerOffset.json', 'offsetTable');
  return {
    store,
    committed: (group, topic, queueId) => offsets[`${topic}@${group}`]?.[queueId] ?? -1,
    timer: readTimerCheckpoint(root),
    [Symbol.dispose]: () => store[Symbol.dispose](),
  };
}
