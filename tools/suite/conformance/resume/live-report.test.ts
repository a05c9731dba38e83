import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LiveReport } from './live-report.ts';

for (const [writeMs, pauseMs] of [
  [10, 5_000],
  [1_000, 100_000],
  [30_000, 300_000],
] as const)
  test(`a report that took ${writeMs} ms to write is rewritten after ${pauseMs} ms`, (t) => {
    const { timers } = t.mock;
    timers.enable({ apis: ['setTimeout'] });
    let nowMs = 0;
    let writes = 0;
    t.mock.method(Date, 'now', () => nowMs);
    using live = new LiveReport(() => {
      writes++;
      nowMs += writeMs;
    });
    live.noteResult();
    timers.tick(1);
    live.noteResult();
    timers.tick(pauseMs - 1);
    assert.equal(writes, 1);
    timers.tick(1);
    assert.equal(writes, 2);
  });
