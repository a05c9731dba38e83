import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readWorkDurations } from '../../../../lab/targets/work-durations.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { estimatePhaseDurations, RehearsalProgress } from './progress.ts';

test('a silent rehearsal repeats its activity with the time left, except while it is paused', ({ mock }) => {
  mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const lines: string[] = [];
  const phases = [
    ['start', 60],
    ['step 1', 120],
    ['failures', 40],
  ] as const;
  using progress = new RehearsalProgress(phases, (line) => lines.push(line));
  const wait = () => mock.timers.tick(30_000);
  progress.begin('step 1 of 1', 'step 1');
  wait();
  progress.pause();
  wait();
  progress.begin('disconnecting', 'failures', false);
  wait();
  progress.begin('reconnecting', 'failures', false);
  wait();
  assert.deepEqual(lines, [
    '… step 1 of 1',
    '… step 1 of 1 (30 s so far; about 2 min left)',
    '… disconnecting (30 s so far; less than a minute left)',
    '… reconnecting (30 s so far; taking longer than estimated)',
  ]);
});

test('the estimate includes only the trials and the rollback that will run', () => {
  const recorded = readWorkDurations([{ isReference: false }]);
  const stop = {
    number: 1,
    members: [{ role: 'broker' }],
    action: { verb: 'stop' },
    rollback: { action: { verb: 'start' } },
  };
  const timed = (extent: Parameters<typeof estimatePhaseDurations>[1], noReturn: string | null = null) =>
    estimatePhaseDurations([{ ...stop, noReturn } as unknown as ScriptStep], extent, recorded)
      .flatMap(([phase, seconds]) => (seconds > 0 ? phase : []))
      .join(', ');
  const all = { failover: true, wayBack: true, hasControllers: true, failureRounds: 1 };
  assert.equal(timed(all), 'start, step 1, check, kill, elect, undo 1, last check, failures');
  assert.equal(timed({ ...all, hasControllers: false }, 'The log is gone.'), 'start, step 1, check, kill, failures');
  assert.equal(timed({ hasControllers: true }), 'start, step 1, check');
});
