import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { parseLogFolders } from './log-folders.ts';
import { openStore } from '../open.ts';
import { testMessage, assertAppended, storeOptions, temporaryFolder } from '../store.fixture.ts';
import type { MessageStore } from '../types.ts';

test('read-only paths apply only with several commit log paths, and are excluded from the writable ones', () => {
  assert.deepEqual(parseLogFolders('/a', '/b'), { all: ['/a'], writable: ['/a'] });
  assert.deepEqual(parseLogFolders('/b, /a,/c', '/c,/d'), { all: ['/b', '/a', '/c', '/d'], writable: ['/a', '/b'] });
  assert.throws(() => parseLogFolders('/a,/b', '/b,/a'), { code: 'STORE_READ_ONLY' });
});

test('segments rotate over several directories and are also read from read-only ones', async (t) => {
  const root = temporaryFolder(t);
  const [a, b, old] = ['a', 'b', 'old'].map((name) => join(root, name)) as [string, string, string];
  const full = new Set<string>();
  const disk = { ...systemDisk, usedPercent: (path: string) => (full.has(path) ? 95 : 20) };
  const open = () =>
    openStore(storeOptions(root, { disk, storePathCommitLog: `${a},${b}`, readOnlyCommitLogStorePaths: old }));
  const fill = async (store: MessageStore) => {
    for (let i = 0; i < 32; i++) assertAppended(store.append(testMessage({ body: Buffer.alloc(4000, 1) })));
    await store.flush();
  };
  const names = (folder: string) => readdirSync(folder).map((name) => Number(name) / 32_768);

  const first = await open();
  await fill(first);
  await first.close();
  assert.deepEqual(
    [names(a), names(b)],
    [
      [0, 2, 4],
      [1, 3],
    ],
  );
  mkdirSync(old);
  for (const [folder, name] of [
    [a, 0],
    [b, 1],
  ] as const) {
    const file = String(name * 32_768).padStart(20, '0');
    renameSync(join(folder, file), join(old, file));
  }

  const second = await open();
  t.after(() => second.close());
  assert.equal(second.getMessages('TopicA', 0, 0, 32, null).status, 'FOUND');
  assert.equal(second.maxOffsetInQueue('TopicA', 0), 32);
  full.add(a);
  second.oldFiles.skipFullDirectories(85);
  assert.deepEqual(second.oldFiles.usedPercent(), { log: 20, queues: 20 });
  await fill(second);
  assert.deepEqual([names(a), names(b), names(old)], [[2, 4], [3, 5, 6, 7, 8, 9].slice(0, names(b).length), [0, 1]]);
  assert.ok(names(b).length > 3);
  // The oldest segment is deleted first, even from a read-only directory.
  second.oldFiles.deleteFirstSegment();
  assert.deepEqual(names(old), [1]);
});
