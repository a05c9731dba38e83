import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from './convert.fixture.ts';
import { copyTimerFiles } from './timer-log.ts';

test('only the commit log offsets in the timer log are rewritten', (t) => {
  const folder = temporaryFolder(t);
  const [from, to] = ['old', 'new'].map((name) => path.join(folder, name)) as [string, string];
  mkdirSync(path.join(from, 'timerlog'), { recursive: true });
  mkdirSync(to);
  const wheel = Buffer.alloc(64, 7);
  const log = Buffer.alloc(52 * 50_000 + 30);
  for (let unit = 0; unit < 45_000; unit++) {
    log.writeInt32BE(52, unit * 52);
    log.writeBigInt64BE(BigInt(1000 * unit), unit * 52 + 28);
    log.fill(unit % 256, unit * 52 + 36, unit * 52 + 52);
  }
  // The end-of-file marker.
  log.writeInt32BE(30, 45_000 * 52);
  writeFileSync(path.join(from, 'timerwheel'), wheel);
  writeFileSync(path.join(from, 'timerlog', '0'.repeat(20)), log);
  copyTimerFiles(from, to, (place) => (place === 0 ? undefined : place - 48));
  for (let unit = 1; unit < 45_000; unit++) log.writeBigInt64BE(BigInt(1000 * unit - 48), unit * 52 + 28);
  assert.ok(readFileSync(path.join(to, 'timerlog', '0'.repeat(20))).equals(log));
  assert.deepEqual(readFileSync(path.join(to, 'timerwheel')), wheel);
});
