import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { type Disk, systemDisk } from './disk.ts';
import { OpenFileCache } from './open-files.ts';
import { SegmentedLog } from './segments.ts';
import { throughPowerFailures } from '../simulation/power-failure.fixture.ts';

const segmentSize = 512;
const folder = '/machine/row';
const open = (disk: Disk, folders = [folder]) =>
  new SegmentedLog({ files: new OpenFileCache(disk), folders, segmentSize });
const startsOf = (segments: SegmentedLog) => segments.all.map(({ startOffset }) => startOffset);

test('a write can span segments, and truncation leaves zeros', (t) => {
  const root = mkdtempSync(join(tmpdir(), 'segments-'));
  t.after(() => rmSync(root, { recursive: true }));
  const segments = open(systemDisk, [root]);
  segments.write(1500, Buffer.alloc(600, 7));
  assert.deepEqual(startsOf(segments), [1024, 1536, 2048]);
  assert.deepEqual(segments.read(1500, 600), Buffer.alloc(36, 7));
  assert.deepEqual(segments.read(1536, 512), Buffer.alloc(512, 7));
  assert.equal(segments.read(512, 1).length + segments.read(2560, 1).length, 0);
  assert.equal(segments.cut(1540), true);
  assert.equal(segments.cut(1540), false);
  const names = readdirSync(root);
  assert.deepEqual(names, ['00000000000000001024', '00000000000000001536']);
  const bytes = Buffer.concat(names.map((name) => readFileSync(join(root, name))));
  assert.deepEqual(bytes, Buffer.concat([Buffer.alloc(476), Buffer.alloc(40, 7), Buffer.alloc(508)]));
});

test('synced data survives a power failure, and truncated or deleted data does not reappear', async () => {
  await throughPowerFailures(
    async ({ disk }) => {
      disk.makeDirectory(folder);
      disk.syncDirectory('/machine');
      disk.syncDirectory('/');
      const segments = open(disk);
      segments.write(0, Buffer.alloc(6 * segmentSize, 1));
      await segments.sync();
      segments.cutDurably(3 * segmentSize + 1);
      segments.deleteFirst();
      segments.deleteFirst();
    },
    ({ disk }) => {
      const segments = open(disk);
      assert.deepEqual(startsOf(segments), [2 * segmentSize, 3 * segmentSize]);
      assert.deepEqual(segments.read(3 * segmentSize, 3), Buffer.from([1, 0, 0]));
    },
  );
});

test('a truncation that a killed process did not sync becomes durable when the next process repeats it', async () => {
  await throughPowerFailures(
    async ({ disk }) => {
      disk.makeDirectory(folder);
      disk.syncDirectory('/machine');
      disk.syncDirectory('/');
      const segments = open(disk);
      segments.write(0, Buffer.alloc(2 * segmentSize, 1));
      await segments.sync();
      open({ ...disk, syncDirectory() {} }).cut(10);
      return 'KEPT' as const;
    },
    ({ disk }) => open(disk).cutDurably(10),
    ({ disk }) => assert.deepEqual([startsOf(open(disk)), open(disk).read(10, 20)], [[0], Buffer.alloc(20)]),
  );
});
