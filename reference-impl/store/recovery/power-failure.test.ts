import assert from 'node:assert/strict';
import { test } from 'node:test';
import { makeFolderDurably } from '../../base/durable-file.ts';
import { type SimulatedBoot, throughPowerFailures } from '../../simulation/power-failure.fixture.ts';
import { CommitLog } from '../commit-log/commit-log.ts';
import { parseLogFolders } from '../commit-log/log-folders.ts';
import { openStore } from '../open.ts';
import { testMessage, assertAppended, storeOptions } from '../store.fixture.ts';
import type { MessageStore, StoreOptions } from '../types.ts';

function open({ disk, clock }: SimulatedBoot, overrides: Partial<StoreOptions> = {}): Promise<MessageStore> {
  const endOfTurn = (run: () => void) => void clock.after(0, run);
  return openStore(storeOptions('/data/store', { disk, clock, endOfTurn, maxMessageSize: 2048, ...overrides }));
}

test('the first flushed message of a new store survives a power failure', async () => {
  await throughPowerFailures(
    async (life) => {
      const store = await open(life);
      assertAppended(store.append(testMessage()));
      store.writeNow();
      await store.flush();
    },
    async (life) => assert.notEqual((await open(life)).recordAt('TopicA', 0, 0), null),
  );
});

test('checkpointed messages can be queried by key after a power failure', async () => {
  const keyed = testMessage({ properties: 'KEYS\u0001k\u0002' });
  const sizes = { mappedFileSizeCommitLog: 4096, maxIndexNum: 20 };
  await throughPowerFailures(
    async (life) => {
      const store = await open(life, sizes);
      for (let i = 0; i < 60; i++) assertAppended(store.append(keyed));
      await store.close();
    },
    async (life) => {
      const store = await open(life, sizes);
      assert.equal(store.queryByKey('TopicA', 'k', 100, 0, Number.MAX_SAFE_INTEGER).length, 60);
    },
  );
});

for (const type of ['SimpleCQ', 'BatchCQ'] as const) {
  test(`${type}: queues that a killed process left in the page cache are durable after the next checkpoint`, async () => {
    const small = { mappedFileSizeCommitLog: 4096, queueTypeOf: () => type };
    await throughPowerFailures(
      async (life) => {
        const store = await open(life, small);
        assertAppended(store.append(testMessage({ topic: 'TopicB' })));
        await store.close();
        const again = await open(life, small);
        assertAppended(again.append(testMessage()));
        // Write enough later segments that recovery starts after the TopicA message.
        for (let i = 0; i < 8; i++) {
          assertAppended(again.append(testMessage({ topic: 'TopicB', body: Buffer.alloc(1500, 1) })));
          await new Promise<void>((resolve) => void life.clock.after(1500, resolve));
        }
        return 'KEPT' as const;
      },
      async (life) => {
        await (await open(life, small)).close();
      },
      async (life) => assert.notEqual((await open(life, small)).recordAt('TopicA', 0, 0), null),
    );
  });
}

test('after a log is reset to a later offset, no older segment survives on any disk', async () => {
  const segmentSize = 4096;
  const folders = parseLogFolders('/disk-a/commitlog,/disk-b/commitlog', '');
  await throughPowerFailures(
    async ({ disk }) => {
      for (const folder of folders.all) makeFolderDurably(disk, folder);
      const log = new CommitLog(disk, folders, segmentSize);
      log.appendRaw(0, Buffer.alloc(3 * segmentSize, 1));
      log.write();
      await log.sync(0, log.writtenOffset);
      log.beginAt(9 * segmentSize);
      log.beginSegment();
      // Only one of the two disks commits its journal before the power fails.
      disk.syncDirectory('/disk-b/commitlog');
    },
    ({ disk }) => assert.equal(new CommitLog(disk, folders, segmentSize).minOffset, 9 * segmentSize),
  );
});
