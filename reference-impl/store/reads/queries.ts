import { javaHashCode, readInt64, dataViewOf } from '../../base/bytes.ts';
import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { blankMarkerBytes, decodeRecord, recordFieldPositions, recordSizeAt } from '../../message/record.ts';
import type { CommitLog } from '../commit-log/commit-log.ts';
import { indexKeyHash, type KeyIndex } from '../key-index/key-index.ts';
import type { AnyConsumeQueue } from '../queues/queue-table.ts';
import type { TimeBoundary } from '../types.ts';

/** Returns the record that starts at commit log offset `offset`, or null. */
export function lookMessage(log: CommitLog, offset: number): Buffer | null {
  const head = log.written.read(offset, blankMarkerBytes);
  if (head === null) return null;
  const size = recordSizeAt(dataViewOf(head), 0, Infinity);
  const record = size > 0 ? log.written.read(offset, size) : null;
  // Compare `offset` with the offset that the record stores in its header. This rejects an offset that points into the
  // middle of a record.
  return record !== null && readInt64(dataViewOf(record), recordFieldPositions.physicalOffset) === offset
    ? record
    : null;
}

/**
 * Returns the newest `maxNum` records whose index hash matches `topic#key`, oldest first. Hash collisions are not
 * filtered out. As in Apache RocketMQ, a record that lists the key twice is returned twice.
 * @param deletionOffset the log offset of the topic's last deletion, before which its records are dead
 */
export function queryByKey(
  log: CommitLog,
  index: KeyIndex,
  topic: string,
  key: string,
  maxNum: number,
  beginMs: number,
  endMs: number,
  deletionOffset: number,
): Buffer[] {
  const found: { phyOffset: number; record: Buffer }[] = [];
  if (maxNum <= 0) return [];
  const hash = javaHashCode(`${topic}#${key}`);
  /**
   * For each commit log offset, how many more times its record may be returned. The limit is needed because a
   * truncation can leave stale duplicate index entries for an offset.
   */
  const left = new Map<number, number>();
  index.search(hash, beginMs, endMs, (phyOffset) => {
    if (phyOffset < deletionOffset || left.get(phyOffset) === 0) return true;
    const record = lookMessage(log, phyOffset);
    if (record === null) return true;
    left.set(phyOffset, (left.get(phyOffset) ?? timesIndexed(record, indexKeyHash(hash))) - 1);
    found.push({ phyOffset, record });
    return found.length < maxNum;
  });
  return found.sort((a, b) => a.phyOffset - b.phyOffset).map(({ record }) => record);
}

/** Counts the record's keys that have this index hash. Returns at least 1. */
function timesIndexed(bytes: Buffer, keyHash: number): number {
  const { topic, properties } = decodeRecord(bytes);
  const known = decodeProperties(properties);
  const keys = [known.get(PropertyName.UNIQ_KEY), ...(known.get(PropertyName.KEYS)?.split(' ') ?? [])];
  const matching = keys.filter((key) => key && indexKeyHash(javaHashCode(`${topic}#${key}`)) === keyHash);
  return Math.max(1, matching.length);
}

/** Returns the store timestamp of the message at `queueOffset` in ms, or -1 if there is none. */
export function storeTimestampAt(log: CommitLog, queue: AnyConsumeQueue | undefined, queueOffset: number): number {
  const physicalOffset = queue === undefined ? -1 : queue.physicalOffsetAt(queueOffset);
  return physicalOffset < 0 ? -1 : log.written.storeTimestampAt(physicalOffset);
}

/**
 * Finds a queue offset by store timestamp. Returns 0 for an empty queue. The result depends on `boundary`:\n- LOWER:
 * the first message at or after `timestampMs`, or the maximum offset if all are older.
 * - UPPER: the last message at or before `timestampMs`, or the minimum offset if all are newer.
 * - NEAREST (release 4.9): the message closest to `timestampMs`, or the earlier of two equally close messages.
 */
export function offsetByTime(
  log: CommitLog,
  queue: AnyConsumeQueue | undefined,
  timestampMs: number,
  boundary: TimeBoundary,
): number {
  if (queue?.isBatch) return queue.offsetByTime(timestampMs, boundary === 'UPPER' ? 'UPPER' : 'LOWER');
  if (queue === undefined || queue.maxOffset === 0) return 0;
  let low = queue.minOffset;
  let high = queue.maxOffset;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const timestamp = storeTimestampAt(log, queue, middle);
    const isBefore = boundary === 'UPPER' ? timestamp <= timestampMs : timestamp < timestampMs;
    if (isBefore) low = middle + 1;
    else high = middle;
  }
  const before = Math.max(low - 1, queue.minOffset);
  if (boundary !== 'NEAREST') return boundary === 'LOWER' ? low : before;
  if (low === queue.maxOffset) return before;
  const [after, since] = [storeTimestampAt(log, queue, low), storeTimestampAt(log, queue, before)].map((timestamp) =>
    Math.abs(timestamp - timestampMs),
  );
  return after! < since! ? low : before;
}
