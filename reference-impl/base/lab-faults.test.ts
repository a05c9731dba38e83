import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { systemClock } from './clock.ts';
import { systemDisk } from './disk.ts';
import { datasync } from './file-io.ts';
import { enableLabFaults, rebootAfterPowerLoss } from './lab-faults.ts';

test('slow-disk, full-disk and clock faults last as long as their control files exist', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'lab-faults-'));
  t.after(() => rmSync(folder, { recursive: true }));
  t.mock.timers.enable({ apis: ['setInterval', 'Date'], now: 1_000_000 });
  const disk = { ...systemDisk };
  const clock = { ...systemClock };
  enableLabFaults(folder, disk, clock);
  const file = disk.open(join(folder, 'log'), 'w');
  t.after(() => file.close());
  const look = () => {
    t.mock.timers.tick(100);
    return [disk.usedPercent(folder), clock.nowMs() - Date.now()];
  };
  assert.deepEqual(look(), [0, 0]);
  const faults = { 'full-disk': 100, clock: 60_000, 'slow-disk': 200 };
  for (const [name, value] of Object.entries(faults)) writeFileSync(join(folder, name), String(value));
  assert.deepEqual(look(), [100, 60_000]);
  const beginMs = performance.now();
  file.sync();
  disk.syncDirectory(folder);
  assert.ok(performance.now() - beginMs >= 400);
  for (const name of Object.keys(faults)) rmSync(join(folder, name));
  assert.deepEqual(look(), [0, 0]);
});

test('a power loss undoes exactly the unflushed writes, also those of an earlier process, and changes the boot id', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'lab-faults-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const earlier = { ...systemDisk };
  const disk = { ...systemDisk };
  for (const candidateDisk of [earlier, disk]) enableLabFaults(folder, candidateDisk, { ...systemClock });
  const bootId = disk.bootId();
  const names = ['0'.repeat(20), 'checkpoint', 'table'].map((name) => join(folder, name));
  const log = earlier.open(names[0]!, 'w+');
  const checkpoint = disk.open(names[1]!, 'w');
  const write = (file: typeof log, text: string, at: number) => file.write(Buffer.from(text), 0, text.length, at);
  log.resize(5);
  write(log, 'a', 0);
  write(log, 'b', 1);
  const flush = datasync(log);
  write(log, 'c', 2);
  await flush;
  write(log, 'd', 3);
  write(checkpoint, 'old', 0);
  checkpoint.sync();
  write(checkpoint, 'newer', 0);
  disk.writeText(join(folder, 'table.tmp'), 'text');
  disk.rename(join(folder, 'table.tmp'), names[2]!);
  for (const file of [log, checkpoint]) file.close();
  rebootAfterPowerLoss(folder);
  assert.deepEqual(
    names.map((name) => disk.readText(name)),
    ['ab\0\0\0', 'old', ''],
  );
  assert.notEqual(disk.bootId(), bootId);
});
