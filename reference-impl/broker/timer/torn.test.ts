import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { testVariants } from '../../base/full-run.fixture.ts';
import { temporaryFolder } from '../../store/store.fixture.ts';
import { timerUnitBytes } from './files/timer-unit.ts';
import { TestTimer } from './timer.fixture.ts';

const segmentSize = 100 * timerUnitBytes + 16;

test('a message with a torn timer log entry is still delivered exactly once', async (t) => {
  const lab = await TestTimer.open(t);
  for (const key of ['a', 'b', 'c']) lab.put(key, 3000);
  lab.pass(500);
  await lab.stop();
  const lengths = [39, 37, ...Array.from({ length: timerUnitBytes - 1 }, (_, i) => i + 1)];
  for (const length of testVariants(lengths)) {
    const root = join(temporaryFolder(t), 'store');
    execFileSync('cp', ['-r', '--sparse=always', lab.root, root]);
    const log = join(root, 'timerlog', '0'.repeat(20));
    truncateSync(log, 2 * timerUnitBytes + length);
    truncateSync(log, segmentSize);
    const next = await TestTimer.open(t, { root, clock: lab.clock });
    next.clock.advance(1);
    next.pass(6000);
    assert.deepEqual(next.keys().toSorted(), ['a', 'b', 'c'], `${length} bytes were written`);
    await next.stop();
  }
});

test('a message that reuses the offset of one lost in a power failure is delivered at its own time', async (t) => {
  const lab = await TestTimer.open(t);
  lab.put('lost', 2000);
  lab.pass(300);
  const root = join(temporaryFolder(t), 'store');
  execFileSync('cp', ['-r', '--sparse=always', lab.root, root]);
  const log = join(root, 'commitlog', '0'.repeat(20));
  const { size } = statSync(log);
  truncateSync(log, 0);
  truncateSync(log, size);
  const next = await TestTimer.open(t, { root, clock: lab.clock });
  const dueMs = next.clock.nowMs() + 6000;
  next.put('next', 6000);
  next.pass(9000);
  assert.deepEqual(next.keys(), ['next']);
  assert.ok(next.delivered()[0]!.atMs >= dueMs);
});
