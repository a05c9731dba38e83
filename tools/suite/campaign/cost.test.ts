import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Observation } from '../report/types.ts';
import { failoverCostSummary, failoverCostsIn } from './cost.ts';

const told = (what: string, value: number | string): Observation => ({ what, value, text: '', atMs: 0 });

test('the cost of each failover is read from the observations and summarized', () => {
  const masters = failoverCostsIn([
    told('without a master', 8000),
    told('lost with a master', 41),
    told('online', 'yes'),
    told('without a master', 21_000),
    told('lost with a master', 0),
    told('without a master', 'no successor'),
    told('lost with a master', 3),
  ]);
  assert.deepEqual(masters[2], { awayMs: null, lost: 3 });
  assert.equal(
    failoverCostSummary(masters),
    'Of 3 lost masters: 2 lost messages (at most 41), 14.5 s without a master on average, 21.0 s at worst. 1 had no successor until a server recovered.',
  );
  assert.equal(
    failoverCostSummary([{ awayMs: 800, lost: 0 }]),
    'Of 1 lost master: none lost messages, 0.8 s without a master on average, 0.8 s at worst.',
  );
  assert.equal(failoverCostSummary([]), 'No master was lost.');
});
