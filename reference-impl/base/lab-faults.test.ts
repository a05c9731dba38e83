import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { systemClock } from './clock.ts';
import { systemDisk } from './disk.ts';
import { enableLabFaults } from './lab-faults.ts';

test('slow-disk, full-disk and clock faults last as long as their control files exist', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'lab-faults-'));
  t.after(() => rmSync(folder, { recursive: true }));
  t.mock.timers.enable({ apis: ['setInterval', 'Date'], now: 1_000_000 });
  const [disk, clock] = [{ ...systemDisk }, { ...systemClock }];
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
