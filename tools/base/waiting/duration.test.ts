import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failureDetails } from '../errors.ts';
import { assertDuration } from './duration.ts';
import { starvationMonitor } from './starvation.ts';

function failureOf(ms: number) {
  try {
    assertDuration({ text: `it took ${ms} ms`, ms, sinceMs: Date.now() }, 800, 1200);
    return null;
  } catch (thrown) {
    const { message, isLate } = failureDetails(thrown);
    return { message, isLate };
  }
}

test('a duration fails beyond either bound, and only the upper one is lateness', (t) => {
  t.after(starvationMonitor.suspend());
  assert.equal(failureOf(800), null);
  assert.equal(failureOf(1200), null);
  assert.deepEqual(failureOf(799), { message: 'it took 799 ms, but the minimum is 800 ms.', isLate: undefined });
  assert.deepEqual(failureOf(1201), { message: 'it took 1201 ms, but the maximum is 1200 ms.', isLate: true });
});
