import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { OutcomeKind } from '../history/ledger.ts';
import { computeWriteAvailability } from './writes.ts';

function sends(fromMs: number, untilMs: number, outcome: OutcomeKind = 'SEND_OK') {
  const times = Array.from({ length: (untilMs - fromMs) / 100 }, (_, i) => fromMs + 100 * i);
  return times.map((sentMs) => ({ sentMs, answeredMs: sentMs, outcome }));
}

test('the stop is the longest time without an acknowledgement, also if it begins after the fault', () => {
  const all = [...sends(0, 3_100), ...sends(3_100, 15_000, 'FLUSH_SLAVE_TIMEOUT'), ...sends(15_000, 20_000)];
  assert.deepEqual(computeWriteAvailability(all, 1_000, 20_000), { isWriting: true, stoppedMs: 12_000 });
});

test('writes do not continue if they stop later, or have only just resumed', () => {
  assert.deepEqual(computeWriteAvailability(sends(0, 10_100), 1_000, 20_000), { isWriting: false, stoppedMs: 10_000 });
  assert.equal(computeWriteAvailability(sends(19_000, 20_000), 1_000, 20_000).isWriting, false);
  assert.equal(computeWriteAvailability([], 1_000, 1_500).isWriting, false);
});
