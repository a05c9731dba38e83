import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { convertQuietly, newConf, temporaryFolder, unpack } from './convert.fixture.ts';

test("the new log's folders and the marker file are synced before the first old segment is deleted", async (t) => {
  const folder = temporaryFolder(t);
  const stores = unpack('5.5.0-killed', folder);
  const [store] = stores as [string];
  const work = path.join(store, 'converting');
  const guard = path.join(store, 'commitlog', 'CONVERSION-UNFINISHED');
  const needed = [work, path.join(work, 'store'), path.join(work, 'store', 'commitlog'), guard];
  const durable = new Set<string>();
  let removed = 0;
  const disk = { ...systemDisk };
  t.mock.method(systemDisk, 'syncDirectory', (directory: string) => {
    disk.syncDirectory(directory);
    for (const name of needed) if (path.dirname(name) === directory && existsSync(name)) durable.add(name);
  });
  t.mock.method(systemDisk, 'remove', (name: string) => {
    if (name.startsWith(path.join(store, 'dledger-')) && /\d{20}$/.test(name) && removed++ === 0)
      assert.deepEqual([...durable].sort(), needed.toSorted());
    disk.remove(name);
  });
  await convertQuietly({ stores, conf: newConf(folder), inPlace: true, stepBytes: 1 });
  assert.ok(removed > 0);
});
