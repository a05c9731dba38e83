import assert from 'node:assert/strict';
import { test } from 'node:test';
import { computeDueTime } from './due-time.ts';
import { slotPlacementOf, effectivePrecisionMs, rollWindowSlots } from './slots.ts';

const nowMs = 1_800_000_000_500;
const hourMs = 3_600_000;

test('a message is put in the slot that ends at or after its due time', () => {
  const limits = { timerPrecisionMs: 1000, timerMaxDelaySec: 259_200 };
  const due = (properties: Readonly<Record<string, string>>) =>
    computeDueTime({ topic: 'T' }, new Map(Object.entries(properties)), nowMs, limits);
  assert.equal(due({ TIMER_DELAY_SEC: '3' }), nowMs + 2500);
  assert.equal(due({ TIMER_DELAY_MS: '2500' }), nowMs + 1500, 'on the edge of a slot');
  assert.equal(due({ TIMER_DELIVER_MS: String(nowMs + 1), TIMER_DELAY_MS: '2501' }), nowMs + 2500);
  assert.equal(due({ TIMER_DELIVER_MS: '-5' }), 'DUE');
  assert.equal(due({ TIMER_DELIVER_MS: '5', TIMER_DEL_UNIQKEY: 'k' }), 'ILLEGAL');
  assert.equal(due({ TIMER_DELAY_SEC: '259201' }), 'ILLEGAL');
  assert.equal(due({ TIMER_DELAY_SEC: 'soon' }), 'ILLEGAL');
  assert.equal(due({ TIMER_DELAY_SEC: '3', TIMER_OUT_MS: '7' }), 'NOT_TIMED');
  assert.equal(due({ TIMER_DEL_UNIQKEY: 'k' }), 'NOT_TIMED');
});

test('a message due in two days or more is rolled', () => {
  const slotMs = 1_800_000_000_000;
  const place = (hours: number) => {
    const { slotMs: at, rolls } = slotPlacementOf(slotMs + hours * hourMs, slotMs, rollWindowSlots(172_800), 1000);
    return [(at - slotMs) / hourMs, rolls];
  };
  assert.deepEqual([47, 48, 60, 63.9, 64, 72].map(place), [
    [47, false],
    [24, true],
    [24, true],
    [24, true],
    [48, true],
    [48, true],
  ]);
  assert.deepEqual([1, 2_000_000].map(rollWindowSlots), [604_740, 604_740]);
  assert.deepEqual([5000, 1000, 999, 500, 200, 30].map(effectivePrecisionMs), [1000, 1000, 500, 500, 200, 100]);
});
