import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeFeature } from './client-feature.ts';

for (const [events, works, worksInFailover] of [
  [['acknowledged', 'delivered'], true, true],
  [['acknowledged'], false, false],
  [['acknowledged', 'delivered', 'delivered'], false, true],
  [['failed', 'acknowledged', 'delivered', 'delivered'], true, true],
  [['withdrawn'], true, true],
  [['withdrawn', 'delivered'], false, false],
  [['acknowledged', 'delivered', 'mistake'], false, false],
] as const)
  test(`a client feature ${works ? 'works' : 'fails'} after the events ${events.join(', ')}`, () => {
    const rows = events.map((event) => ({ event, key: 'a' }));
    assert.deepEqual([judgeFeature(rows, false).works, judgeFeature(rows, true).works], [works, worksInFailover]);
  });
