import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClientEvent, computeClientAvailability, repeatedCount, skippedKeys } from './client-kinds.ts';

/** One message for each second from `from` up to `to`. */
const seconds = (from: number, to: number, more: Partial<ClientEvent> = {}): ClientEvent[] =>
  Array.from({ length: to - from }, (_, i) => ({
    key: String(from + i),
    atMs: (from + i) * 1000,
    isDone: true,
    ...more,
  }));
const recordOf = (...parts: ClientEvent[][]) => computeClientAvailability(parts.flat(), 10_000, 80_000);

test('a client is judged by the end of the observation, and its longest pause is kept', () => {
  assert.deepEqual(recordOf(seconds(0, 80)), { state: 'works', stoppedMs: 1_000 });
  assert.deepEqual(recordOf(seconds(0, 11), seconds(40, 80)), { state: 'works', stoppedMs: 30_000 });
  assert.deepEqual(recordOf(seconds(0, 41), seconds(81, 99)), { state: 'stopped', stoppedMs: 40_000 });
});

test('errors, rare messages and old messages are not work', () => {
  assert.equal(recordOf(seconds(0, 80, { isDone: false })).state, 'stopped');
  assert.equal(recordOf(seconds(0, 78), seconds(78, 80, { isDone: false })).state, 'impaired');
  assert.equal(recordOf(seconds(0, 10), seconds(79, 80)).state, 'impaired');
  assert.equal(recordOf(seconds(0, 80, { key: '3' })).state, 'impaired');
});

test('a message whose acknowledgement failed is neither skipped nor repeated', () => {
  const failed = [...seconds(5, 7, { isDone: false }), ...seconds(7, 8, { key: 'receive', isDone: false })];
  const events = [...seconds(0, 5), ...failed, ...seconds(10, 12), ...seconds(4, 6)];
  assert.deepEqual([skippedKeys(events), repeatedCount(events)], [['7', '8', '9'], 1]);
  assert.deepEqual(skippedKeys(events, 9_000), [], 'a message that was only just overtaken may be on its way');
});
