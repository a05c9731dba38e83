import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeOutages } from './outages.ts';

for (const [title, hasResumed, limits, mustResume, count] of [
  ['a stop within the limit', true, { outageMs: 30_000 }, true, 0],
  ['a stop without a limit', true, {}, true, 0],
  ['an unending stop that the scenario allows', false, {}, false, 0],
  ['a stop beyond the limit', true, { outageMs: 29_000 }, false, 1],
  ['an unending stop with a limit', false, { outageMs: 60_000 }, false, 1],
  ['an unending stop after a failover', false, {}, true, 1],
] as const)
  test(`${title} ${count === 0 ? 'passes' : 'fails, or is inconclusive on an overloaded machine'}`, () => {
    for (const what of ['sending', 'consuming'])
      for (const wasOverloaded of [false, true]) {
        const stops = { sending: null, consuming: null, [what]: { stoppedMs: 30_000, hasResumed } };
        const { violations, doubts } = judgeOutages({ watchedMs: 40_000, wasOverloaded, ...stops }, limits, mustResume);
        assert.deepEqual([violations.length, doubts.length], wasOverloaded ? [0, count] : [count, 0]);
      }
  });
