import assert from 'node:assert/strict';
import { openSync, closeSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { systemClock } from '../../base/clock.ts';
import { type Disk, systemDisk } from '../../base/disk.ts';
import { openStore } from '../open.ts';
import { testMessage, assertAppended, storeOptions, temporaryFolder } from '../store.fixture.ts';

const sizes = { mappedFileSizeCommitLog: 1_048_576, maxIndexNum: 2_000 };
const count = 800;

async function closedStore(t: TestContext) {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root, sizes));
  let lastOffset = 0;
  for (let i = 0; i < count; i++) {
    const sent = testMessage({ queueId: i % 3, body: Buffer.alloc(1000, 'x') });
    lastOffset = assertAppended(store.append(sent)).physicalOffset;
  }
  await store.close();
  return { root, lastOffset, endOffset: store.maxPhyOffset };
}

/** Returns a disk that records the positions of all reads in `folder`. */
function watchedDisk(folder: 'commitlog' | 'index', positions: number[]): Disk {
  return {
    ...systemDisk,
    open(path, mode) {
      const file = systemDisk.open(path, mode);
      if (!path.includes(folder)) return file;
      return {
        read(bytes, from, length, position) {
          positions.push(position);
          return file.read(bytes, from, length, position);
        },
        write: (bytes, from, length, position) => file.write(bytes, from, length, position),
        resize: (size) => file.resize(size),
        datasync: (done) => file.datasync(done),
        sync: () => file.sync(),
        close: () => file.close(),
      };
    },
  };
}

test('after a clean shutdown, recovery reads the log only from its last record', async (t) => {
  const { root, lastOffset, endOffset } = await closedStore(t);
  const positions: number[] = [];
  const store = await openStore(storeOptions(root, { ...sizes, disk: watchedDisk('commitlog', positions) }));
  assert.equal(Math.min(...positions), lastOffset);
  assert.equal(store.maxPhyOffset, endOffset);
  assert.equal(assertAppended(store.append(testMessage({ queueId: 1 }))).queueOffset, 267);
  await store.close();
});

test('if the last records are missing after a clean shutdown, recovery scans the log and truncates the queues', async (t) => {
  const { root, lastOffset, endOffset } = await closedStore(t);
  const recordBytes = endOffset - lastOffset;
  const firstMissing = lastOffset - 2 * recordBytes;
  const file = openSync(join(root, 'commitlog', '0'.repeat(20)), 'r+');
  writeSync(file, Buffer.alloc(3 * recordBytes), 0, 3 * recordBytes, firstMissing);
  closeSync(file);
  const store = await openStore(storeOptions(root, sizes));
  assert.equal(store.maxPhyOffset, firstMissing);
  const ends = [0, 1, 2].map((queueId) => store.maxOffsetInQueue('TopicA', queueId));
  assert.deepEqual(ends, [266, 266, 265]);
  await store.close();
});

test('querying a key that every message has takes only a few index reads', async (t) => {
  const root = temporaryFolder(t);
  let nowMs = 1_000_000;
  const options = storeOptions(root, { maxIndexNum: 10_000, clock: { ...systemClock, nowMs: () => nowMs } });
  const store = await openStore(options);
  for (let i = 0; i < 5000; i++, nowMs += 10_000)
    assertAppended(store.append(testMessage({ properties: 'KEYS\u0001k\u0002' })));
  await store.close();
  const positions: number[] = [];
  const again = await openStore({ ...options, disk: watchedDisk('index', positions) });
  // This time range lies between the first two messages.
  assert.equal(again.queryByKey('TopicA', 'k', 10, 1_003_000, 1_006_000).length, 0);
  assert.ok(positions.length < 50, `${positions.length} reads`);
  assert.equal(again.queryByKey('TopicA', 'k', 10, 1_009_000, 1_020_000).length, 2);
  await again.close();
});
