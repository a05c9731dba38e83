import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { starvationMonitor } from './starvation.ts';

test('a thread that blocks without using CPU is reported as starved, for that period only', async () => {
  await delay(600);
  const stoodFromMs = Date.now();
  spawnSync(process.execPath, ['-e', 'setTimeout(() => {}, 1500)']);
  const starved = starvationMonitor.since(stoodFromMs);
  assert.ok(starved !== null && starved.delayMs >= 1000, JSON.stringify(starved));
  assert.match(starved.text, /^the machine was busy: Switchlab's timers were up to \d+\.\d s late/);
  assert.ok(starvationMonitor.stretch() > 2);
  assert.equal(starvationMonitor.since(stoodFromMs + 3_600_000), null);
});

test('the starvation monitor does not keep the process alive', () => {
  const module = JSON.stringify(new URL('starvation.ts', import.meta.url).href);
  const { status } = spawnSync(process.execPath, ['-e', `import(${module})`], { timeout: 30_000 });
  assert.equal(status, 0);
});
