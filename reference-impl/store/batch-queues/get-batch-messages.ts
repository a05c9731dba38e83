import type { CommitLog } from '../commit-log/commit-log.ts';
import { emptyGetMessageResult, totalMemoryBytes, matchesTagsCode, RecordReader } from '../reads/record-reader.ts';
import type { GetMessageResult, GetMessageStatus, MessageFilter, TransferLimits } from '../types.ts';
import { type BatchConsumeQueue, batchUnitBytes, readBatchUnit } from './batch-consume-queue.ts';

/**
 * Reads records starting at the one that contains `offset`. Inner batches are never split, and the first is returned
 * even if it exceeds the limits.
 */
export function getBatchMessages(
  log: CommitLog,
  queue: BatchConsumeQueue,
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
  let messages = 0;
  let next = offset;
  let status: GetMessageStatus = 'NO_MATCHED_MESSAGE';
  let lastPhysicalOffset = log.maxOffset;
  const examinedEnd = offset + Math.max(limits.maxFilterMessageSize, maxMsgNums * batchUnitBytes) / batchUnitBytes;
  scan: while (next < Math.min(examinedEnd, queue.maxOffset)) {
    const units = queue.units(next);
    if (units === null) break;
    for (let i = 0; i < units.count; i++) {
      const { physicalOffset, size, tagsCode, msgBaseOffset, batchNum } = readBatchUnit(
        units.view,
        units.at + i * batchUnitBytes,
      );
      const onDisk = log.maxOffset - physicalOffset > memoryBytes;
      const countMax = onDisk ? diskCount : memoryCount;
      const bytesMax = onDisk ? diskBytes : memoryBytesMax;
      const isFull = messages + batchNum > maxMsgNums || messages >= countMax || bytes + size > bytesMax;
      if (msgBaseOffset >= examinedEnd || (messages > 0 && isFull)) break scan;
      next = msgBaseOffset + batchNum;
      if (filter !== null && !matchesTagsCode(filter, tagsCode)) continue;
      const record = reader.read(physicalOffset, size);
      if (record === null) {
        if (messages === 0) status = 'MESSAGE_WAS_REMOVING';
        continue;
      }
      if (filter !== null && filter.matchesRecord !== null && !filter.matchesRecord(record)) continue;
      records.push(record);
      bytes += size;
      messages += batchNum;
      status = 'FOUND';
      lastPhysicalOffset = physicalOffset;
    }
  }
  if (next === offset) return emptyGetMessageResult('OFFSET_FOUND_NULL', offset, queue.minOffset, queue.maxOffset);
  const { minOffset, maxOffset } = queue;
  const suggestPullingFromSlave = log.maxOffset - lastPhysicalOffset > memoryBytes;
  return { status, records, nextBeginOffset: next, minOffset, maxOffset, suggestPullingFromSlave };
}
