import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { IndexFile } from './index-file.ts';

test('a reopened index file keeps the keys of every slot page, whether or not it writes to that page', () => {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'index-'));
  // 2,500 slots fill two pages and part of a third.
  const layout = [systemDisk, path.join(folder.path, 'index'), 2_500, 100] as const;
  IndexFile.create(...layout, undefined).close();
  const stored: number[] = [];
  for (const hashes of [[1, 2, 1_500, 2_499], [1, 1], [2_499, 1_501], []]) {
    const file = IndexFile.open(...layout);
    for (const hash of hashes) file.put(hash, stored.push(hash) - 1, 1_000);
    for (const hash of stored) {
      const found: number[] = [];
      file.search(hash, 0, Infinity, (offset) => found.unshift(offset) > 0);
      assert.deepEqual(
        found,
        [...stored.keys()].filter((offset) => stored[offset] === hash),
      );
    }
    file.write();
    file.close();
  }
});
