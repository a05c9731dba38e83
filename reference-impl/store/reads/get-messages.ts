import { readInt64 } from '../../base/bytes.ts';
import type { CommitLog } from '../commit-log/commit-log.ts';
import { getBatchMessages } from '../batch-queues/get-batch-messages.ts';
import { consumeQueueUnitBytes, type ConsumeQueue } from '../queues/consume-queue.ts';
import type { AnyConsumeQueue } from '../queues/queue-table.ts';
import { emptyGetMessageResult, totalMemoryBytes, matchesTagsCode, RecordReader } from './record-reader.ts';
import type { GetMessageResult, GetMessageStatus, MessageFilter, TransferLimits } from '../types.ts';

/**
 * Reads up to `maxMsgNums` messages of a queue from `offset`, within the transfer limits
 * (`DefaultMessageStore.getMessage`).
 */
export function getMessages(
  log: CommitLog,
  queue: AnyConsumeQueue,
  offset: number,
  maxMsgNums: number,
  filter: MessageFilter | null,
  limits: TransferLimits,
  isKept: boolean,
): GetMessageResult {
  const { minOffset, maxOffset } = queue;
  // Do not treat an offset as invalid if its messages are stored here but not dispatched yet. The consumer may have
  // received them from another replica, which confirmed them first.
  if (offset > maxOffset && offset <= queue.nextOffset)
    return emptyGetMessageResult('OFFSET_OVERFLOW_ONE', offset, minOffset, maxOffset);
  if (maxOffset === 0) return emptyGetMessageResult('NO_MESSAGE_IN_QUEUE', 0, minOffset, maxOffset);
  if (offset < minOffset) return emptyGetMessageResult('OFFSET_TOO_SMALL', minOffset, minOffset, maxOffset);
  if (offset === maxOffset) return emptyGetMessageResult('OFFSET_OVERFLOW_ONE', offset, minOffset, maxOffset);
  if (offset > maxOffset) return emptyGetMessageResult('OFFSET_OVERFLOW_BADLY', maxOffset, minOffset, maxOffset);
  if (queue.isBatch) return getBatchMessages(log, queue, offset, maxMsgNums, filter, limits, isKept);
  return scan(log, queue, offset, maxMsgNums, filter, limits, isKept);
}

function scan(
  log: CommitLog,
  queue: ConsumeQueue,
  offset: number,
  maxMsgNums: number,
  filter: MessageFilter | null,
  limits: TransferLimits,
  isKept: boolean,
): GetMessageResult {
  const memoryBytes = totalMemoryBytes * (limits.accessMessageInMemoryMaxRatio / 100);
  const { maxTransferCountOnMessageInDisk: diskCount, maxTransferCountOnMessageInMemory: memoryCount } = limits;
  const { maxTransferBytesOnMessageInDisk: diskBytes, maxTransferBytesOnMessageInMemory: memoryBytesMax } = limits;
  const reader = new RecordReader(log, isKept);
  const records: Buffer[] = [];
  let bytes = 0;
  let next = offset;
  let status: GetMessageStatus = 'NO_MATCHED_MESSAGE';
  let lastPhysicalOffset = log.maxOffset;
  const examinedEnd = offset + Math.max(Math.ceil(limits.maxFilterMessageSize / consumeQueueUnitBytes), maxMsgNums);
  // Usually `maxMsgNums + 1` units are enough. If a filter skips messages, the remaining units are read in one go.
  let unitsMax = Math.max(1, maxMsgNums + 1);
  scan: while (next < examinedEnd) {
    const units = queue.units(next, Math.min(unitsMax, examinedEnd - next));
    unitsMax = Infinity;
    if (units === null) break;
    for (let i = 0; i < units.count; i++) {
      const at = units.at + i * consumeQueueUnitBytes;
      const physicalOffset = readInt64(units.view, at);
      const size = units.view.getInt32(at + 8);
      const onDisk = log.maxOffset - physicalOffset > memoryBytes;
      const countMax = onDisk ? diskCount : memoryCount;
      const bytesMax = onDisk ? diskBytes : memoryBytesMax;
      const isFull = records.length >= Math.min(maxMsgNums, countMax) || bytes + size > bytesMax;
      if (records.length > 0 && isFull) break scan;
      next++;
      if (filter !== null && !matchesTagsCode(filter, queue.tagsCodeAt(units.view, at))) continue;
      const record = reader.read(physicalOffset, size);
      if (record === null) {
        if (records.length === 0) status = 'MESSAGE_WAS_REMOVING';
        continue;
      }
      if (filter !== null && filter.matchesRecord !== null && !filter.matchesRecord(record)) continue;
      records.push(record);
      bytes += size;
      status = 'FOUND';
      lastPhysicalOffset = physicalOffset;
    }
  }
  if (next === offset)
    return emptyGetMessageResult(
      'OFFSET_FOUND_NULL',
      queue.nextSegmentOffset(offset),
      queue.minOffset,
      queue.maxOffset,
    );
  return {
    status,
    records,
    nextBeginOffset: next,
    minOffset: queue.minOffset,
    maxOffset: queue.maxOffset,
    suggestPullingFromSlave: log.maxOffset - lastPhysicalOffset > memoryBytes,
  };
}
