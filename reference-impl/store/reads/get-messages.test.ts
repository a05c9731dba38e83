import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataViewOf } from '../../base/bytes.ts';
import type { CommitLog } from '../commit-log/commit-log.ts';
import { consumeQueueUnitBytes } from '../queues/consume-queue.ts';
import { getMessages } from './get-messages.ts';
import type { AnyConsumeQueue } from '../queues/queue-table.ts';

const limits = {
  accessMessageInMemoryMaxRatio: 40,
  maxFilterMessageSize: 16_000,
  maxTransferBytesOnMessageInMemory: 262144,
  maxTransferCountOnMessageInMemory: 32,
  maxTransferBytesOnMessageInDisk: 65536,
  maxTransferCountOnMessageInDisk: 8,
};

test('a pull reads only one queue unit more than it needs, unless a filter skips messages', () => {
  const record = Buffer.alloc(10);
  const view = dataViewOf(Buffer.alloc(800 * consumeQueueUnitBytes));
  for (let i = 0; i < 800; i++) view.setInt32(i * consumeQueueUnitBytes + 8, record.length);
  const reads: number[] = [];
  const units = (_offset: number, count: number) => {
    reads.push(count);
    return { view, at: 0, count };
  };
  const queue = {
    isBatch: false,
    minOffset: 0,
    maxOffset: 5000,
    units,
    tagsCodeAt: () => 1,
  } as unknown as AnyConsumeQueue;
  const windowForRead = () => ({ startOffset: 0, endOffset: record.length, bytes: record });
  const written = { windowForRead, beginRead: () => undefined };
  const log = { maxOffset: record.length, written } as unknown as CommitLog;
  assert.equal(getMessages(log, queue, 0, 32, null, limits, true).records.length, 32);
  assert.deepEqual(reads.splice(0), [33]);
  const nothing = { matchesTagsCode: () => false, matchesRecord: null };
  assert.equal(getMessages(log, queue, 0, 32, nothing, limits, true).nextBeginOffset, 800);
  assert.deepEqual(reads, [33, 767]);
});
