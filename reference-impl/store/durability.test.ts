import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import type { Clock } from '../base/clock.ts';
import { type Disk, systemDisk } from '../base/disk.ts';
import { ManualClock } from '../base/manual-clock.fixture.ts';
import { StallableDisk } from '../base/stallable-disk.fixture.ts';
import { CommitLog } from './commit-log/commit-log.ts';
import { Flusher } from './commit-log/flusher.ts';
import { parseLogFolders } from './commit-log/log-folders.ts';
import { openStore } from './open.ts';
import { crashCopyOf, testMessage, assertAppended, storeOptions, temporaryFolder } from './store.fixture.ts';

test('data that a crashed process left in the page cache counts as flushed only after a flush', async (t) => {
  const root = join(temporaryFolder(t), 'store');
  const first = await openStore(storeOptions(root, { flushDiskType: 'SYNC_FLUSH' }));
  assertAppended(first.append(testMessage()));
  first.writeNow();
  const end = first.writtenOffset;
  const killed = crashCopyOf(t, root);
  await first.close();
  const held = new StallableDisk();
  held.held = true;
  const options = storeOptions(killed, { flushDiskType: 'SYNC_FLUSH' });
  const store = await openStore({ ...options, disk: held.disk });
  assert.deepEqual([store.writtenOffset, store.flushedOffset, store.safeOffset], [end, 0, 0]);
  held.release();
  await store.flush();
  assert.deepEqual([store.flushedOffset, store.safeOffset], [end, end]);
  assert.ok(held.done.includes(join(killed, 'commitlog')), 'the names of the segments are durable, too');
  await store.close();
});

test('a truncation is durable before anything new is written', async (t) => {
  const root = join(temporaryFolder(t), 'store');
  const held = new StallableDisk();
  const store = await openStore({ ...storeOptions(root), disk: held.disk });
  const first = assertAppended(store.append(testMessage({ body: Buffer.alloc(8000) })));
  for (let i = 0; i < 10; i++) assertAppended(store.append(testMessage({ body: Buffer.alloc(8000) })));
  store.writeNow();
  held.done.length = 0;
  store.truncateTo(first.endOffset);
  const log = join(root, 'commitlog');
  assert.deepEqual(held.done, [log, join(log, '0'.repeat(20))]);
  // A second truncation has nothing to sync.
  store.truncateTo(first.endOffset);
  assert.equal(held.done.length, 2);
  await store.close();
});

test('a flush that started before the log was reset does not count for the new data', async (t) => {
  const held = new StallableDisk();
  const segmentSize = 4096;
  const log = new CommitLog(held.disk, parseLogFolders(temporaryFolder(t), ''), segmentSize);
  log.appendRaw(3 * segmentSize, Buffer.alloc(100, 1));
  log.write();
  held.held = true;
  let flusher: Flusher;
  await new Promise<void>((resolve) => {
    flusher = new Flusher(log, 3 * segmentSize, 0, resolve, (thrown) => assert.fail(String(thrown)));
    flusher.start();
    log.beginAt(segmentSize);
    flusher.beginAt(segmentSize);
    log.appendRaw(segmentSize, Buffer.alloc(100, 2));
    log.write();
    held.release();
  });
  assert.equal(flusher!.flushedOffset, segmentSize);
  log.close();
});

test('safeOffset is the written offset with ASYNC_FLUSH and the flushed offset with SYNC_FLUSH', async (t) => {
  for (const flushDiskType of ['ASYNC_FLUSH', 'SYNC_FLUSH'] as const) {
    const held = new StallableDisk();
    const options = storeOptions(join(temporaryFolder(t), 'store'), { flushDiskType });
    const store = await openStore({ ...options, disk: held.disk });
    held.held = true;
    assertAppended(store.append(testMessage()));
    store.writeNow();
    assert.equal(store.safeOffset, flushDiskType === 'SYNC_FLUSH' ? 0 : store.writtenOffset);
    held.release();
    await store.flush();
    assert.equal(store.safeOffset, store.writtenOffset);
    await store.close();
  }
});

test('the periodic flush still runs after the clock is set back', async (t) => {
  const held = new ManualClock(1_800_000_000_000);
  let aheadMs = 3_600_000;
  const clock: Clock = {
    nowMs: () => held.nowMs() + aheadMs,
    after: (delayMs, run) => held.after(delayMs, run),
    every: (periodMs, run, firstMs) => held.every(periodMs, run, firstMs),
  };
  const store = await openStore(storeOptions(join(temporaryFolder(t), 'store'), { clock }));
  const { endOffset } = assertAppended(store.append(testMessage()));
  store.writeNow();
  aheadMs = 0;
  held.advance(20_000);
  // Wait before closing, because `close` would flush too and hide the result.
  for (const deadline = Date.now() + 5_000; store.flushedOffset < endOffset; await pause(5))
    assert.ok(Date.now() < deadline, 'not flushed');
  await store.close();
});

test('a checkpoint syncs the directories of new queues', async (t) => {
  const root = join(temporaryFolder(t), 'store');
  const held = new StallableDisk();
  const store = await openStore({ ...storeOptions(root), disk: held.disk });
  assertAppended(store.append(testMessage({ topic: 'TopicA', queueId: 1 })));
  await store.close();
  const queues = join(root, 'consumequeue');
  for (const directory of [join(queues, 'TopicA', '1'), join(queues, 'TopicA'), queues, root]) {
    assert.ok(held.done.includes(directory), directory);
  }
});

test('directory syncs for many new queues are spread over several event loop turns', async (t) => {
  let inTurn = 0;
  let most = 0;
  const disk: Disk = {
    ...systemDisk,
    syncDirectory(path) {
      if (inTurn++ === 0) setImmediate(() => (inTurn = 0));
      most = Math.max(most, inTurn);
      systemDisk.syncDirectory(path);
    },
  };
  const store = await openStore({ ...storeOptions(join(temporaryFolder(t), 'store')), disk });
  for (let i = 0; i < 30; i++) assertAppended(store.append(testMessage({ topic: `Topic${i}` })));
  await store.close();
  assert.ok(most < 10, `${most} directories`);
});

test('a closing store accepts no writes after its final checkpoint has started', async (t) => {
  const root = join(temporaryFolder(t), 'store');
  const held = new StallableDisk();
  const options = { ...storeOptions(root, { confirmOffsetLimitsDispatch: true }), disk: held.disk };
  const store = await openStore(options);
  for (const queueId of [0, 1]) for (let i = 0; i < 3; i++) assertAppended(store.append(testMessage({ queueId })));
  store.writeNow();
  const end = store.writtenOffset;
  held.held = true;
  const closed = store.close();
  assert.equal(store.writeable, false);
  assert.equal(store.append(testMessage()), 'SERVICE_NOT_AVAILABLE');
  assert.throws(() => store.appendRaw(end, Buffer.from('more')), { code: 'STORE_CLOSED' });
  // A closing store no longer dispatches, so the next start must dispatch these messages to every queue.
  store.setConfirmOffset(end);
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 0);
  held.release();
  await closed;
  const again = await openStore(options);
  again.setConfirmOffset(end);
  assert.deepEqual(
    [0, 1].map((queueId) => again.maxOffsetInQueue('TopicA', queueId)),
    [3, 3],
  );
  await again.close();
});
