import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { systemClock } from '../base/clock.ts';
import { decodeRecord, magicV2 } from '../message/record.ts';
import { SysFlag } from '../message/types.ts';
import { openStore } from './open.ts';
import {
  freshStore,
  testMessage,
  assertAppended,
  replaceByFullDevice,
  storeOptions,
  temporaryFolder,
} from './store.fixture.ts';
import type { AppendResult, MessageFilter, TimeBoundary } from './types.ts';

test('appended messages become written and visible only at the end of the event loop turn', async (t) => {
  const store = await freshStore(t);
  const progress = new Promise<void>((resolve) => store.onProgress(resolve));
  const first = assertAppended(store.append(testMessage()));
  const second = assertAppended(store.append(testMessage()));
  assert.equal(second.physicalOffset, first.endOffset);
  assert.deepEqual([first.queueOffset, second.queueOffset], [0, 1]);
  assert.equal(store.writtenOffset, 0);
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 0);
  assert.equal(store.lookMessage(first.physicalOffset), null);
  await progress;
  assert.equal(store.writtenOffset, second.endOffset);
  assert.equal(store.confirmOffset, second.endOffset);
  assert.ok(store.lookMessage(second.physicalOffset));
});

test('flushedOffset advances automatically with SYNC_FLUSH and on demand with ASYNC_FLUSH', async (t) => {
  for (const flushDiskType of ['SYNC_FLUSH', 'ASYNC_FLUSH'] as const) {
    const store = await freshStore(t, { flushDiskType });
    const { endOffset } = assertAppended(store.append(testMessage()));
    if (flushDiskType === 'SYNC_FLUSH') {
      await new Promise<void>((resolve) => store.onProgress(() => store.flushedOffset === endOffset && resolve()));
    } else {
      store.writeNow();
      assert.equal(store.flushedOffset, 0);
      await store.flush();
    }
    assert.equal(store.flushedOffset, endOffset);
  }
});

test('after a failed write, the store accepts and acknowledges nothing more', {
  skip: !existsSync('/dev/full') && 'run on Linux, which has /dev/full',
}, async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  const { endOffset } = assertAppended(store.append(testMessage()));
  store.writeNow();
  replaceByFullDevice(join(root, 'commitlog', '0'.repeat(20)));
  let progress = 0;
  store.onProgress(() => progress++);
  assert.ok(typeof store.append(testMessage()) === 'object');
  store.writeNow();
  assert.equal(progress, 0);
  assert.equal(store.writtenOffset, endOffset);
  assert.equal(store.writeable, false);
  assert.equal(store.append(testMessage()), 'SERVICE_NOT_AVAILABLE');
  assert.equal(store.appendBatch([testMessage()]), 'SERVICE_NOT_AVAILABLE');
  assert.throws(() => store.appendRaw(store.maxPhyOffset, Buffer.alloc(1)), { code: 'STORE_CLOSED' });
  await store.close();
  assert.ok(existsSync(join(root, 'abort')), 'the next start must not trust the disk');
});

test('a segment ends with a BLANK marker when the next record plus 8 bytes does not fit', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  const fixed = 91 + 'TopicA'.length;
  const first = assertAppended(store.append(testMessage({ body: Buffer.alloc(8000) })));
  let end = first.endOffset;
  for (let i = 0; i < 3; i++) end = assertAppended(store.append(testMessage({ body: Buffer.alloc(8000) }))).endOffset;
  const fits = 32768 - end - 8 - fixed;
  const exact = assertAppended(store.append(testMessage({ body: Buffer.alloc(fits) })));
  assert.equal(exact.endOffset, 32760);
  const next = assertAppended(store.append(testMessage()));
  assert.equal(next.physicalOffset, 32768);
  await store.close();
  const segment = readFileSync(join(root, 'commitlog', '0'.repeat(20)));
  assert.equal(segment.subarray(32760).toString('hex'), '00000008cbd43194');
  const reopened = await openStore(storeOptions(root));
  assert.equal(reopened.maxPhyOffset, next.endOffset);
  assert.equal(reopened.maxOffsetInQueue('TopicA', 0), 6);
  await reopened.close();
});

test('a batch is stored in one segment with consecutive offsets', async (t) => {
  const store = await freshStore(t);
  for (let i = 0; i < 3; i++) store.append(testMessage({ body: Buffer.alloc(8000) }));
  const results = store.appendBatch([1, 2, 3].map(() => testMessage({ body: Buffer.alloc(4000) })));
  assert.ok(Array.isArray(results));
  const batch = results as AppendResult[];
  assert.equal(batch[0]!.physicalOffset, 32768);
  assert.deepEqual(
    batch.map((result) => result.queueOffset),
    [3, 4, 5],
  );
  assert.equal(batch[1]!.physicalOffset, batch[0]!.endOffset);
  assert.equal(assertAppended(store.append(testMessage())).queueOffset, 6);
  store.writeNow();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 7);
});

test('oversized and invalid messages are rejected without changing the log', async (t) => {
  const store = await freshStore(t);
  assert.equal(store.append(testMessage({ body: Buffer.alloc(8193) })), 'MESSAGE_ILLEGAL');
  assert.equal(store.append(testMessage({ properties: 'x'.repeat(32768) })), 'PROPERTIES_SIZE_EXCEEDED');
  assert.equal(store.append(testMessage({ properties: 'ü'.repeat(20000) })), 'PROPERTIES_SIZE_EXCEEDED');
  assert.equal(store.append(testMessage({ topic: 'T'.repeat(128) })), 'MESSAGE_ILLEGAL');
  assert.equal(store.append(testMessage({ topic: '../T' })), 'MESSAGE_ILLEGAL');
  assert.equal(store.append(testMessage({ queueId: -1 })), 'MESSAGE_ILLEGAL');
  const tooMuch = Array.from({ length: 5 }, () => testMessage({ body: Buffer.alloc(8000) }));
  assert.equal(store.appendBatch(tooMuch), 'MESSAGE_ILLEGAL');
  // Recovery would mistake these properties for a torn write.
  assert.equal(store.append(testMessage({ properties: `k\u0001${'\0'.repeat(512)}\u0002` })), 'MESSAGE_ILLEGAL');
  assert.equal(store.append(testMessage({ properties: 'k\u0001v\0' })), 'MESSAGE_ILLEGAL');
  assert.equal(store.maxPhyOffset, 0);
  assert.equal(assertAppended(store.append(testMessage())).queueOffset, 0);
});

test('a batch larger than maxMessageSize plus 64 KiB is rejected before it is encoded', async (t) => {
  const store = await freshStore(t, { mappedFileSizeCommitLog: 1 << 20 });
  const batch = (count: number) => Array.from({ length: count }, () => testMessage({ properties: 'x'.repeat(1000) }));
  assert.ok(Array.isArray(store.appendBatch(batch(60))));
  const end = store.maxPhyOffset;
  assert.equal(store.appendBatch(batch(70)), 'MESSAGE_ILLEGAL');
  assert.equal(store.appendBatch(batch(50_000)), 'MESSAGE_ILLEGAL');
  assert.equal(store.maxPhyOffset, end);
});

test('a long retry topic gets a V2 record in release 5 and is rejected in release 4.9', async (t) => {
  const topic = `%RETRY%${'G'.repeat(200)}`;
  const store = await freshStore(t);
  const { physicalOffset } = assertAppended(store.append(testMessage({ topic })));
  store.writeNow();
  const record = decodeRecord(store.lookMessage(physicalOffset)!);
  assert.equal(record.magic, magicV2);
  assert.equal(record.topic, topic);
  assert.equal(store.getMessages(topic, 0, 0, 1, null).status, 'FOUND');
  const old = await freshStore(t, { release: 'old' });
  assert.equal(old.append(testMessage({ topic })), 'MESSAGE_ILLEGAL');
});

test('prepared and rollback records get no consume queue entry', async (t) => {
  const store = await freshStore(t);
  for (const sysFlag of [SysFlag.TRANSACTION_PREPARED, SysFlag.TRANSACTION_ROLLBACK]) {
    assert.equal(assertAppended(store.append(testMessage({ sysFlag, properties: 'KEYS\u0001k' }))).queueOffset, 0);
  }
  const commit = assertAppended(store.append(testMessage({ sysFlag: SysFlag.TRANSACTION_COMMIT })));
  assert.equal(commit.queueOffset, 0);
  store.writeNow();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 1);
  // The prepared record is in the key index, but the rollback record is not.
  assert.equal(store.queryByKey('TopicA', 'k', 10, 0, Infinity).length, 1);
});

const everything: MessageFilter = { matchesTagsCode: () => true, matchesRecord: null };
const nothing: MessageFilter = { matchesTagsCode: () => false, matchesRecord: null };

test('offsets outside a queue get the same statuses as in Apache RocketMQ', async (t) => {
  const store = await freshStore(t);
  const statusAt = (queueId: number, offset: number) => {
    const { status, nextBeginOffset, minOffset, maxOffset } = store.getMessages('TopicA', queueId, offset, 32, null);
    return [status, nextBeginOffset, minOffset, maxOffset];
  };
  assert.deepEqual(statusAt(0, 5), ['NO_MATCHED_LOGIC_QUEUE', 0, 0, 0]);
  for (let i = 0; i < 3; i++) store.append(testMessage());
  assert.deepEqual(statusAt(0, 0), ['NO_MESSAGE_IN_QUEUE', 0, 0, 0]);
  store.writeNow();
  assert.deepEqual(statusAt(0, 3), ['OFFSET_OVERFLOW_ONE', 3, 0, 3]);
  assert.deepEqual(statusAt(0, 9), ['OFFSET_OVERFLOW_BADLY', 3, 0, 3]);
  assert.deepEqual(statusAt(0, -1), ['OFFSET_TOO_SMALL', 0, 0, 3]);
  assert.deepEqual(statusAt(0, 1), ['FOUND', 3, 0, 3]);
});

test('a pull respects the transfer limits, with separate limits for messages on disk', async (t) => {
  const limits = { maxTransferCountOnMessageInMemory: 100, maxTransferBytesOnMessageInMemory: 1000 };
  const store = await freshStore(t, limits);
  for (let i = 0; i < 100; i++) store.append(testMessage({ body: Buffer.alloc(300) }));
  store.writeNow();
  assert.equal(store.getMessages('TopicA', 0, 0, 100, null).records.length, 2);
  const onDisk = { accessMessageInMemoryMaxRatio: 0, maxTransferCountOnMessageInDisk: 3 };
  const slow = await freshStore(t, { ...limits, ...onDisk });
  for (let i = 0; i < 200; i++) slow.append(testMessage());
  slow.writeNow();
  assert.equal(slow.getMessages('TopicA', 0, 0, 50, null).records.length, 3);
});

test('by default a pull returns at most 32 messages or 256 KiB, but at least one, and scans 800 units', async (t) => {
  const store = await freshStore(t, { mappedFileSizeCommitLog: 8388608, maxMessageSize: 400000 });
  for (let i = 0; i < 1000; i++) store.append(testMessage({ properties: `TAGS\u0001T${i % 2}\u0002` }));
  for (let i = 0; i < 3; i++) store.append(testMessage({ queueId: 1, body: Buffer.alloc(300000) }));
  for (let i = 0; i < 5; i++) store.append(testMessage({ queueId: 2, body: Buffer.alloc(100000) }));
  store.writeNow();
  assert.equal(store.getMessages('TopicA', 0, 0, 100, null).records.length, 32);
  assert.equal(store.getMessages('TopicA', 0, 0, 10, everything).records.length, 10);
  assert.equal(store.getMessages('TopicA', 1, 0, 32, null).records.length, 1);
  assert.equal(store.getMessages('TopicA', 2, 0, 32, null).records.length, 2);
  const none = store.getMessages('TopicA', 0, 0, 32, nothing);
  assert.deepEqual([none.status, none.nextBeginOffset, none.records.length], ['NO_MATCHED_MESSAGE', 800, 0]);
  const odd: MessageFilter = {
    matchesTagsCode: () => true,
    matchesRecord: (record) => decodeRecord(record).queueOffset % 2 === 1,
  };
  const some = store.getMessages('TopicA', 0, 0, 4, odd);
  assert.deepEqual(
    some.records.map((record) => decodeRecord(record).queueOffset),
    [1, 3, 5, 7],
  );
});

test('offsets can be looked up by time with each boundary, and timestamps by offset', async (t) => {
  let nowMs = 0;
  const store = await freshStore(t, { clock: { ...systemClock, nowMs: () => nowMs } });
  assert.equal(store.offsetByTime('TopicA', 0, 5, 'LOWER'), 0);
  assert.equal(store.earliestStoreTimestamp(), -1);
  for (nowMs of [1000, 2000, 2000, 3000]) store.append(testMessage());
  store.writeNow();
  const at = (timestampMs: number, boundary: TimeBoundary) => store.offsetByTime('TopicA', 0, timestampMs, boundary);
  assert.deepEqual([at(1, 'LOWER'), at(2000, 'LOWER'), at(2001, 'LOWER'), at(9999, 'LOWER')], [0, 1, 3, 4]);
  const nearest = [1, 1400, 1501, 2000, 2500, 2501, 9999].map((timestampMs) => at(timestampMs, 'NEAREST'));
  assert.deepEqual(nearest, [0, 0, 1, 1, 2, 3, 3]);
  assert.deepEqual([at(1, 'UPPER'), at(2000, 'UPPER'), at(2999, 'UPPER'), at(9999, 'UPPER')], [0, 2, 2, 3]);
  assert.equal(store.earliestStoreTimestamp(), 1000);
  assert.equal(store.storeTimestampAt('TopicA', 0, 3), 3000);
  assert.equal(store.storeTimestampAt('TopicA', 0, 4), -1);
});

test('a key query returns the newest matches in order, across index files and after a restart', async (t) => {
  const root = temporaryFolder(t);
  let nowMs = 1_000_000;
  const options = storeOptions(root, { maxIndexNum: 10, clock: { ...systemClock, nowMs: () => nowMs } });
  let store = await openStore(options);
  for (let i = 0; i < 30; i++, nowMs += 1000) {
    store.append(testMessage({ properties: `KEYS\u0001k${i % 3} all\u0002UNIQ_KEY\u0001U${i}\u0002` }));
  }
  store.writeNow();
  const queueOffsets = (key: string, maxNum: number, beginMs = 0, endMs = Infinity) =>
    store.queryByKey('TopicA', key, maxNum, beginMs, endMs).map((record) => decodeRecord(record).queueOffset);
  for (let round = 0; round < 2; round++) {
    assert.deepEqual(queueOffsets('k1', 4), [19, 22, 25, 28]);
    assert.deepEqual(queueOffsets('U0', 4), [0]);
    assert.equal(queueOffsets('all', 64).length, 30);
    assert.deepEqual(queueOffsets('k1', 64, 1_010_000, 1_016_000), [10, 13, 16]);
    assert.deepEqual(queueOffsets('k9', 4), []);
    assert.deepEqual(queueOffsets('k1', 0), []);
    await store.close();
    store = await openStore(options);
  }
  await store.close();
  // There are 90 entries, and 9 fit in each file.
  assert.equal(readdirSync(join(root, 'index')).length, 10);
});

test("a delayed message's queue unit holds its due time instead of a tag hash", async (t) => {
  const store = await freshStore(t, { clock: { ...systemClock, nowMs: () => 5000 } });
  const seen: number[] = [];
  store.onDispatch(({ tagsCode }) => seen.push(tagsCode));
  for (const properties of ['DELAY\u00012', 'DELAY\u000199', 'TAGS\u0001TagA']) {
    store.append(testMessage({ topic: 'SCHEDULE_TOPIC_XXXX', queueId: 1, properties }));
  }
  store.append(testMessage({ properties: 'DELAY\u00012\u0002TAGS\u0001TagA' }));
  store.writeNow();
  assert.deepEqual(seen, [10_000, 5000 + 7_200_000, 2598919, 2598919]);
});

test("a deleted topic's queues are removed from disk, and it restarts at offset 0", async (t) => {
  const root = temporaryFolder(t);
  let store = await openStore(storeOptions(root));
  store.append(testMessage());
  store.append(testMessage({ topic: 'TopicB' }));
  await store.close();
  store = await openStore(storeOptions(root));
  store.deleteTopic('TopicA');
  assert.deepEqual(
    [...store.queues()].map((queue) => queue.topic),
    ['TopicB'],
  );
  assert.ok(!existsSync(join(root, 'consumequeue', 'TopicA')));
  assert.equal(assertAppended(store.append(testMessage())).queueOffset, 0);
  await store.close();
});

test('undispatched messages of a deleted topic do not appear in a recreated one', async (t) => {
  const store = await freshStore(t);
  for (let i = 0; i < 5; i++) assertAppended(store.append(testMessage()));
  store.deleteTopic('TopicA');
  assert.equal(assertAppended(store.append(testMessage())).queueOffset, 0);
  store.writeNow();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 1);
  assert.equal(assertAppended(store.append(testMessage())).queueOffset, 1);
  store.writeNow();
  assert.equal(store.getMessages('TopicA', 0, 0, 32, null).records.length, 2);
});

test('a segment with a wrong size or name fails with STORE_CORRUPT and its path', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  store.append(testMessage());
  await store.close();
  const segment = join(root, 'commitlog', '0'.repeat(20));
  truncateSync(segment, 1000);
  await assert.rejects(openStore(storeOptions(root)), { code: 'STORE_CORRUPT', message: new RegExp(segment) });
  truncateSync(segment, 32768);
  writeFileSync(join(root, 'commitlog', 'notes.txt'), '');
  await assert.rejects(openStore(storeOptions(root)), { code: 'STORE_CORRUPT', message: /notes\.txt/ });
});

test('a store opens even if its key index files were written with a different maxIndexNum', async (t) => {
  const root = temporaryFolder(t);
  const keyed = testMessage({ properties: 'KEYS\u0001k\u0002' });
  const before = await openStore(storeOptions(root, { maxIndexNum: 500 }));
  assertAppended(before.append(keyed));
  await before.close();
  const store = await openStore(storeOptions(root));
  const { physicalOffset } = assertAppended(store.append(keyed));
  store.writeNow();
  const found = store.queryByKey('TopicA', 'k', 10, 0, Infinity);
  assert.deepEqual(
    found.map((record) => decodeRecord(record).physicalOffset),
    [physicalOffset],
  );
  await store.close();
});

test('the abort and lock files match those of each release', async (t) => {
  for (const [release, abort, files] of [
    ['old', '', ['abort', 'checkpoint', 'commitlog', 'lock']],
    ['new', String(process.pid), ['abort', 'abort.bak', 'checkpoint', 'commitlog', 'lock']],
  ] as const) {
    const root = temporaryFolder(t);
    await (await openStore(storeOptions(root, { release }))).close();
    assert.ok(!existsSync(join(root, 'abort')));
    const store = await openStore(storeOptions(root, { release }));
    assert.equal(readFileSync(join(root, 'abort'), 'latin1'), abort);
    assert.equal(readFileSync(join(root, 'lock'), 'latin1'), 'lock');
    assert.equal(readFileSync(join(root, 'checkpoint')).length, 4096);
    assert.deepEqual(readdirSync(root).sort(), files);
    await store.close();
  }
});

test('segments alternate between several commit log directories', async (t) => {
  const root = temporaryFolder(t);
  const folders = ['a', 'b'].map((name) => join(root, name));
  const options = storeOptions(root, { storePathCommitLog: folders.join(',') });
  const store = await openStore(options);
  for (let i = 0; i < 12; i++) store.append(testMessage({ body: Buffer.alloc(8000) }));
  await store.close();
  assert.deepEqual(
    folders.map((folder) => readdirSync(folder).map(Number)),
    [[0, 65536], [32768]],
  );
  const reopened = await openStore(options);
  assert.equal(reopened.maxOffsetInQueue('TopicA', 0), 12);
  await reopened.close();
});
