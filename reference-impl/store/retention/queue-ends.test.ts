import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openStore } from '../open.ts';
import {
  assertAppended,
  crashCopyOf,
  freshStore,
  storeOptions,
  temporaryFolder,
  testMessage,
} from '../store.fixture.ts';

// 300 units fill a file of the queue.
for (const [type, count] of [
  ['SimpleCQ', 3],
  ['SimpleCQ', 300],
  ['BatchCQ', 3],
] as const)
  test(`a replica continues a ${type} after ${count} messages that it never had, also after a restart`, async (t) => {
    const options = { queueTypeOf: (topic: string) => (topic === 'TopicA' ? type : 'SimpleCQ') };
    const master = await freshStore(t, options);
    for (let i = 0; i < count; i++) master.append(testMessage());
    const logStart = 2 * master.segmentSize;
    while (master.maxPhyOffset <= logStart) master.append(testMessage({ topic: 'Busy', body: Buffer.alloc(4000) }));
    master.writeNow();
    const root = temporaryFolder(t);
    const slave = await openStore(storeOptions(root, options));
    slave.appendRaw(logStart, master.readRaw(logStart, master.segmentSize)!);
    slave.writeNow();
    slave.oldFiles.adoptQueueEnds(master.oldFiles.queueEndsBefore(logStart));
    const killed = crashCopyOf(t, root);
    await slave.close();
    for (const folder of [root, killed]) {
      const store = await openStore(storeOptions(folder, options));
      const { queueOffset } = assertAppended(store.append(testMessage()));
      store.writeNow();
      const seen = [
        queueOffset,
        store.minOffsetInQueue('TopicA', 0),
        store.getMessages('TopicA', 0, count, 9, null).records.length,
      ];
      await store.close();
      assert.deepEqual(seen, [count, count, 1]);
    }
  });
