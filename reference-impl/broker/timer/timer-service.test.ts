import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testVariants } from '../../base/full-run.fixture.ts';
import { TestTimer } from './timer.fixture.ts';

test('messages are delivered in order of due time, at most one period and one tick late', async (t) => {
  const lab = await TestTimer.open(t);
  const delaysMs = [5000, 1500, 300, 3999, 86_400_000, 1500, 2 * 86_400_000, 60 * 3_600_000, 259_200_000];
  const dueMs = new Map(delaysMs.map((delayMs, i) => [`m${i}`, lab.clock.nowMs() + delayMs]));
  for (const [i, delayMs] of delaysMs.entries()) lab.put(`m${i}`, delayMs);
  for (const atMs of [...dueMs.values()].toSorted((a, b) => a - b)) {
    lab.clock.advance(Math.max(0, atMs - lab.clock.nowMs()));
    lab.pass(1200);
  }
  assert.deepEqual(lab.keys(), ['m2', 'm1', 'm5', 'm3', 'm0', 'm4', 'm6', 'm7', 'm8']);
  for (const { key, atMs } of lab.delivered()) {
    const lateMs = atMs - dueMs.get(key)!;
    assert.ok(lateMs >= 0 && lateMs <= 1500, `${key} came ${lateMs} ms late`);
  }
});

test('delivery pauses for disappearTimeAfterStart, and then catches up', async (t) => {
  const lab = await TestTimer.open(t, { config: { disappearTimeAfterStart: 10_000 } });
  lab.put('a', 1000);
  lab.put('b', 4000);
  lab.pass(9900);
  assert.deepEqual(lab.keys(), []);
  lab.pass(1000);
  assert.deepEqual(lab.keys(), ['a', 'b']);
});

test('a recall works with or without the topic in its key, and before or after its message', async (t) => {
  const lab = await TestTimer.open(t);
  lab.put('drop-a', 5000, { TIMER_DEL_UNIQKEY: 'a' });
  for (const key of ['a', 'b', 'c', 'd']) lab.put(key, 5000);
  lab.put('drop-b', 5000, { TIMER_DEL_UNIQKEY: 'TopicA+b' });
  lab.put('drop-c', 5000, { TIMER_DEL_UNIQKEY: 'TopicB+c' });
  lab.pass(7000);
  assert.deepEqual(lab.keys(), ['c', 'd']);
});

for (const end of testVariants(['killed', 'restarted'] as const)) {
  test(`${end}: no message is duplicated or lost, however long the downtime`, async (t) => {
    let lab = await TestTimer.open(t);
    for (let i = 0; i < 30; i++) lab.put(`m${i}`, 1000 + 500 * i);
    lab.pass(8050);
    const before = lab.keys();
    assert.ok(before.length > 10 && before.length < 20, before.join());
    lab.put('not taken', 2000);
    lab = await lab[end]();
    lab.clock.advance(100 * 86_400_000);
    lab = await lab.killed();
    lab.clock.advance(1);
    lab.clock.advance(100);
    lab = await lab.killed();
    lab.pass(2000);
    assert.deepEqual(lab.keys().toSorted(), [...Array.from({ length: 30 }, (_, i) => `m${i}`), 'not taken'].toSorted());
    lab = await lab[end]();
    lab.pass(2000);
    assert.equal(lab.keys().length, 31);
  });
}
