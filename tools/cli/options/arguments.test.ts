import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseDurationSeconds } from './arguments.ts';

test('the maximum duration is accepted in every unit, since a campaign prints it in seconds', () => {
  assert.deepEqual(['2073600s', '34560m', '576h'].map(parseDurationSeconds), [2_073_600, 2_073_600, 2_073_600]);
  assert.throws(() => parseDurationSeconds('577h'), /at most 576h/);
});
