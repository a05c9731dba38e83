import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onlyInFullRun } from '../../base/full-run.fixture.ts';
import { TestTimer } from './timer.fixture.ts';

test(
  '200,000 pending messages use little memory, and stay pending while 20,000 others are delivered',
  onlyInFullRun,
  async (t) => {
    const store = {
      mappedFileSizeCommitLog: 1 << 28,
      mappedFileSizeConsumeQueue: 6_000_000,
      messageIndexEnable: false,
    };
    const lab = await TestTimer.open(t, { store, config: { mappedFileSizeTimerLog: 104_857_600 } });
    const waiting = 200_000;
    lab.putAll(waiting, (i) => 60_000 + 1000 * (i % 172_000));
    const before = process.memoryUsage().arrayBuffers;
    while (lab.timer.check().lastTimerQueueOffset < waiting) lab.clock.advance(1);
    const bytes = process.memoryUsage().arrayBuffers - before;
    assert.ok(bytes < 20 * 1024 * 1024, `${waiting} messages take ${bytes} bytes`);

    lab.putAll(20_000, () => 5000);
    while (lab.timer.check().lastTimerQueueOffset < waiting + 20_000) lab.clock.advance(1);
    lab.clock.advance(7000);
    while (lab.store.maxOffsetInQueue('TopicA', 0) < 20_000) lab.clock.advance(1);
    lab.clock.advance(1000);
    assert.equal(lab.store.maxOffsetInQueue('TopicA', 0), 20_000);
  },
);
