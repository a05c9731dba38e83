import assert from 'node:assert/strict';
import { closeSync, openSync, readFileSync, readdirSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { systemClock } from '../../base/clock.ts';
import { type Disk, systemDisk } from '../../base/disk.ts';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../open.ts';
import { crashCopyOf, testMessage, assertAppended, storeOptions, temporaryFolder } from '../store.fixture.ts';

function overwrite(path: string, position: number, bytes: Uint8Array): void {
  const fd = openSync(path, 'r+');
  writeSync(fd, bytes, 0, bytes.length, position);
  closeSync(fd);
}

test('crash recovery truncates the log at a corrupt body, unless checkCRCOnRecover is off', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  const results = Array.from({ length: 10 }, () => assertAppended(store.append(testMessage())));
  store.writeNow();
  const killed = crashCopyOf(t, root);
  await store.close();
  const damaged = results[6]!;
  overwrite(join(killed, 'commitlog', '0'.repeat(20)), damaged.physicalOffset + 88, Buffer.from('?'));
  const unchecked = await openStore(storeOptions(crashCopyOf(t, killed), { checkCRCOnRecover: false }));
  assert.equal(unchecked.maxPhyOffset, results[9]!.endOffset);
  await unchecked.close();
  const checked = await openStore(storeOptions(killed));
  assert.equal(checked.maxPhyOffset, damaged.physicalOffset);
  assert.equal(checked.maxOffsetInQueue('TopicA', 0), 6);
  await checked.close();
});

const sectorBytes = 512;
const upToSector = (offset: number) => Math.ceil(offset / sectorBytes) * sectorBytes;
/** The byte range that a power failure zeroes, for a record from `start` to `end`. */
const lostPieces: Record<string, (start: number, end: number) => readonly [number, number]> = {
  'the place of a record': (start) => [start + 28, start + 36],
  'a sector of its properties': (start) => [start + 200, start + 712],
  'the sector in which its properties begin': (_, end) => [end - 1006, upToSector(end - 1006)],
  'the sector in which it ends': (_, end) => [upToSector(end) - sectorBytes, end],
};
for (const [what, piece] of Object.entries(lostPieces)) {
  test(`recovery truncates the log at a record if a power failure lost ${what}`, async (t) => {
    const root = temporaryFolder(t);
    const store = await openStore(storeOptions(root));
    const properties = `LONG\u0001${'x'.repeat(1000)}\u0002`;
    const results = Array.from({ length: 10 }, () => assertAppended(store.append(testMessage({ properties }))));
    await store.close();
    writeFileSync(join(root, 'abort'), '');
    const { physicalOffset, endOffset } = results[6]!;
    const [from, to] = piece(physicalOffset, endOffset);
    overwrite(join(root, 'commitlog', '0'.repeat(20)), from, Buffer.alloc(to - from));
    const again = await openStore(storeOptions(root));
    assert.equal(again.maxPhyOffset, physicalOffset);
    await again.close();
  });
}

test('properties that start with a zero byte at the end of a sector are not mistaken for a torn write', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  // The body size puts the first byte of the properties at the end of a sector.
  assertAppended(
    store.append(testMessage({ body: Buffer.alloc(sectorBytes - 98, 'x'), properties: '\0k\u0001v\u0002' })),
  );
  const { endOffset } = assertAppended(store.append(testMessage()));
  await store.close();
  writeFileSync(join(root, 'abort'), '');
  const again = await openStore(storeOptions(root));
  assert.equal(again.maxPhyOffset, endOffset);
  await again.close();
});

test('crash recovery repairs a partially written queue unit from the log', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  for (let i = 0; i < 10; i++) store.append(testMessage({ properties: 'TAGS\u0001TagA\u0002' }));
  await store.close();
  // Simulate a torn write: the last unit lacks its tag hash.
  overwrite(join(root, 'consumequeue/TopicA/0', '0'.repeat(20)), 9 * 20 + 12, Buffer.alloc(8));
  writeFileSync(join(root, 'abort'), '');
  const again = await openStore(storeOptions(root));
  const seen: number[] = [];
  const filter = { matchesTagsCode: (tagsCode: number) => seen.push(tagsCode) > 0, matchesRecord: null };
  assert.equal(again.getMessages('TopicA', 0, 0, 32, filter).records.length, 10);
  assert.deepEqual(new Set(seen), new Set([2598919]));
  await again.close();
});

test('recovery fills a hole in a consume queue from the log', async (t) => {
  const root = temporaryFolder(t);
  const options = storeOptions(root, { mappedFileSizeConsumeQueue: 400 });
  const store = await openStore(options);
  for (let i = 0; i < 90; i++) assertAppended(store.append(testMessage()));
  await store.close();
  const expected = Array.from({ length: 90 }, (_, i) => i);
  // Simulate a power failure before any checkpoint, in which only the first queue segment was lost.
  rmSync(join(root, 'checkpoint'));
  overwrite(join(root, 'consumequeue/TopicA/0', '0'.repeat(20)), 0, Buffer.alloc(400));
  writeFileSync(join(root, 'abort'), '');
  const again = await openStore(options);
  assert.equal(again.minOffsetInQueue('TopicA', 0), 0);
  const found = expected.flatMap((offset) => again.getMessages('TopicA', 0, offset, 1, null).records);
  assert.deepEqual(
    found.map((record) => decodeRecord(record).queueOffset),
    expected,
  );
  await again.close();
});

test('crash recovery starts at the segment that the checkpoint covers', async (t) => {
  const root = temporaryFolder(t);
  let nowMs = 1_000_000;
  const options = storeOptions(root, { clock: { ...systemClock, nowMs: () => nowMs } });
  const store = await openStore(options);
  for (let i = 0; i < 20; i++, nowMs += 1000) store.append(testMessage({ body: Buffer.alloc(8000) }));
  await store.close();
  // Corruption before that segment is not scanned, so it does not truncate the log.
  const killed = crashCopyOf(t, root);
  writeFileSync(join(killed, 'abort'), '');
  overwrite(join(killed, 'commitlog', '0'.repeat(20)), 500, Buffer.from('?'));
  const reopened = await openStore({ ...storeOptions(killed) });
  assert.equal(reopened.maxPhyOffset, store.maxPhyOffset);
  assert.equal(reopened.maxOffsetInQueue('TopicA', 0), 20);
  await reopened.close();
});

test('after a crash, a deleted and recreated topic has only its new messages', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  for (let i = 0; i < 100; i++) assertAppended(store.append(testMessage()));
  store.writeNow();
  store.deleteTopic('TopicA');
  const kept = Array.from({ length: 10 }, () => assertAppended(store.append(testMessage())));
  store.writeNow();
  const again = await openStore(storeOptions(crashCopyOf(t, root)));
  await store.close();
  assert.equal(again.minOffsetInQueue('TopicA', 0), 0);
  const { records } = again.getMessages('TopicA', 0, 0, 32, null);
  assert.deepEqual(
    records.map((record) => decodeRecord(record).physicalOffset),
    kept.map(({ physicalOffset }) => physicalOffset),
  );
  assert.equal(assertAppended(again.append(testMessage())).queueOffset, 10);
  await again.close();
});

test('queues are dropped if the commit log is missing', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  store.append(testMessage({ properties: 'KEYS\u0001k\u0002' }));
  await store.close();
  const commitLog = temporaryFolder(t);
  const emptied = await openStore(storeOptions(root, { storePathCommitLog: commitLog }));
  assert.equal(emptied.maxPhyOffset, 0);
  assert.deepEqual([...emptied.queues()], []);
  assert.ok(!readdirSync(join(root)).includes('index'));
  assert.equal(assertAppended(emptied.append(testMessage({ properties: 'KEYS\u0001k\u0002' }))).queueOffset, 0);
  emptied.writeNow();
  assert.equal(emptied.queryByKey('TopicA', 'k', 10, 0, Infinity).length, 1);
  await emptied.close();
});

test('a truncation that a crash interrupted is completed at the next start', async (t) => {
  const root = temporaryFolder(t);
  const options = storeOptions(root, { mappedFileSizeCommitLog: 1 << 20 });
  const store = await openStore(options);
  const results = Array.from({ length: 100 }, () =>
    assertAppended(store.append(testMessage({ body: Buffer.alloc(8000, 'x') }))),
  );
  await store.close();
  writeFileSync(join(root, 'abort'), '');
  const segment = join(root, 'commitlog', '0'.repeat(20));
  const cut = results[9]!.endOffset;
  overwrite(segment, cut, Buffer.alloc(65536));
  const again = await openStore(options);
  assert.equal(again.maxPhyOffset, cut);
  await again.close();
  assert.ok(
    readFileSync(segment)
      .subarray(cut)
      .every((byte) => byte === 0),
  );
});

test('crash recovery loses no queue entries after the clock was set back', async (t) => {
  const root = temporaryFolder(t);
  let nowMs = 1_000_000;
  const clock = { ...systemClock, nowMs: () => nowMs };
  const first = await openStore(storeOptions(root, { clock }));
  assertAppended(first.append(testMessage()));
  await first.close();
  nowMs = 500_000;
  const store = await openStore(storeOptions(root, { clock }));
  let count = 1;
  while (store.maxPhyOffset < store.segmentSize + 1000) {
    assertAppended(store.append(testMessage({ body: Buffer.alloc(1000) })));
    count++;
  }
  store.writeNow();
  const again = await openStore(storeOptions(crashCopyOf(t, root), { clock }));
  await store.close();
  assert.equal(again.maxOffsetInQueue('TopicA', 0), count);
  await again.close();
});

test('crash recovery loses no queue entries if the clock was set back before the messages were dispatched', async (t) => {
  const root = temporaryFolder(t);
  let nowMs = 1_000_000;
  const options = { clock: { ...systemClock, nowMs: () => nowMs }, confirmOffsetLimitsDispatch: true };
  const first = await openStore(storeOptions(root, options));
  assertAppended(first.append(testMessage()));
  first.writeNow();
  first.setConfirmOffset(first.maxPhyOffset);
  await first.close();
  const store = await openStore(storeOptions(root, options));
  nowMs = 500_000;
  let count = 1;
  for (; store.maxPhyOffset < store.segmentSize + 1000; count++)
    store.append(testMessage({ body: Buffer.alloc(1000) }));
  store.writeNow();
  const again = await openStore(storeOptions(crashCopyOf(t, root), options));
  await store.close();
  again.setConfirmOffset(again.maxPhyOffset);
  assert.equal(again.maxOffsetInQueue('TopicA', 0), count);
  await again.close();
});

test('messages that were visible before a crash stay visible, even if the checkpoint is older', async (t) => {
  const root = temporaryFolder(t);
  const options = storeOptions(root, { confirmOffsetLimitsDispatch: true });
  const store = await openStore(options);
  const results = Array.from({ length: 10 }, () => assertAppended(store.append(testMessage())));
  store.writeNow();
  store.setConfirmOffset(results[5]!.endOffset);
  await store.close();
  rmSync(join(root, 'checkpoint'));
  writeFileSync(join(root, 'abort'), '');
  const again = await openStore(options);
  assert.equal(again.confirmOffset, 0);
  assert.equal(again.maxOffsetInQueue('TopicA', 0), 6);
  assert.equal(assertAppended(again.append(testMessage())).queueOffset, 10);
  await again.close();
});

test('after a crash, messages are found by key even if a new index file had just been started', async (t) => {
  const root = temporaryFolder(t);
  let nowMs = 1_000_000;
  const options = { clock: { ...systemClock, nowMs: () => nowMs } };
  const keyed = () => testMessage({ body: Buffer.alloc(1000), properties: 'KEYS\u0001k\u0002' });
  const first = await openStore(storeOptions(root, options));
  for (let i = 0; i < 100; i++, nowMs += 1000) assertAppended(first.append(keyed()));
  await first.close();
  const store = await openStore(storeOptions(root, options));
  for (let i = 0; i < 400; i++, nowMs += 1000) assertAppended(store.append(keyed()));
  store.writeNow();
  const again = await openStore(storeOptions(crashCopyOf(t, root), options));
  await store.close();
  assert.equal(again.queryByKey('TopicA', 'k', 1000, 0, Infinity).length, 500);
  await again.close();
});

test('the abort file is created before recovery modifies any other file', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  assertAppended(store.append(testMessage()));
  await store.close();
  rmSync(join(root, 'consumequeue'), { recursive: true });
  const touched: string[] = [];
  const disk: Disk = {
    ...systemDisk,
    open(path, mode) {
      if (mode !== 'r') touched.push(path);
      return systemDisk.open(path, mode);
    },
  };
  const again = await openStore(storeOptions(root, { disk }));
  await again.close();
  assert.ok(touched.some((path) => path.includes('consumequeue')));
  assert.equal(touched[0], join(root, 'abort'));
});
