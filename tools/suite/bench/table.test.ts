import assert from 'node:assert/strict';
import { test } from 'node:test';
import { median } from './table.ts';

test('the median of an even number of rounds lies between the two middle ones', () => {
  assert.deepEqual([[10, 1, 2], [10, 1, 4, 2], []].map(median), [2, 3, Number.NaN]);
});
