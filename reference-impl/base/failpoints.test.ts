import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { enableFailpoints, failpoint, failpointAsync } from './failpoints.ts';

test('a failpoint follows the order file in its folder, and records that it was reached', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'failpoints-'));
  t.after(() => {
    enableFailpoints(null);
    rmSync(folder, { recursive: true });
  });
  const fail = join(folder, 'p/fail');
  const hold = join(folder, 'p/hold');
  const reached = join(folder, 'p.reached');
  mkdirSync(join(folder, 'p'));
  writeFileSync(fail, '');
  writeFileSync(join(folder, 'p.active'), '');
  failpoint('p');
  enableFailpoints(folder);
  failpoint('other');
  assert.ok(!existsSync(reached));
  assert.throws(() => failpoint('p'), /failpoint p/);
  assert.ok(existsSync(reached));

  rmSync(fail);
  rmSync(reached);
  writeFileSync(hold, '');
  const release = `const fs = require('node:fs'), [reached, hold] = require('node:worker_threads').workerData;
    const poll = setInterval(() => fs.existsSync(reached) && (clearInterval(poll), fs.rmSync(hold)), 20);`;
  const lab = new Worker(release, { eval: true, workerData: [reached, hold] });
  failpoint('p');
  assert.ok(!existsSync(hold), 'it returns only when the hold has ended');
  await lab.terminate();

  writeFileSync(hold, '');
  const held = failpointAsync('p').then(() => 'released');
  assert.equal(await Promise.race([held, delay(50, 'held')]), 'held', 'timers run while an asynchronous point holds');
  rmSync(hold);
  assert.equal(await held, 'released');
});
