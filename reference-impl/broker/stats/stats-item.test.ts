import assert from 'node:assert/strict';
import { test } from 'node:test';
import { StatsItem } from './stats-item.ts';

test('a counter reports a rate from its first sample', () => {
  const item = new StatsItem();
  for (let i = 0; i < 3; i++) item.add(1);
  assert.deepEqual(item.snapshot('statsMinute'), { sum: 0, tps: 0, avgpt: 0 });
  const rates = [10_000, 20_000, 30_000].map((nowMs) => {
    item.sample('statsMinute', nowMs);
    return item.snapshot('statsMinute');
  });
  assert.deepEqual(
    rates,
    [0.3, 0.15, 0.1].map((tps) => ({ sum: 3, tps, avgpt: 1 })),
  );
  assert.equal(item.snapshot('statsHour').sum, 0);
});
