import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFileDurably } from './durable-file.ts';
import { StallableDisk } from './stallable-disk.fixture.ts';
import { throughPowerFailures } from '../simulation/power-failure.fixture.ts';

test('replaceFileDurably syncs the new file, renames it, and then syncs the directory', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'durable-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'file');
  const { disk, done } = new StallableDisk();
  replaceFileDurably(disk, path, 'one');
  replaceFileDurably(disk, path, 'two');
  assert.equal(readFileSync(path, 'utf8'), 'two');
  const once = [`${path}.tmp`, `${path}.tmp -> ${path}`, folder];
  assert.deepEqual(done, [...once, ...once]);
});

test('a replaced file and its backup in a new folder survive a power failure', async () => {
  const path = '/home/conf/file';
  await throughPowerFailures(
    ({ disk }) => {
      replaceFileDurably(disk, path, 'one');
      replaceFileDurably(disk, path, 'two', { backsUp: true });
    },
    ({ disk }) => assert.deepEqual([disk.readText(path), disk.readText(`${path}.bak`)], ['two', 'one']),
  );
});
