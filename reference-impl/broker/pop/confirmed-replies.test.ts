import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { ConfirmedReplies } from './confirmed-replies.ts';

test('a response waits for replication, and becomes the fallback response on timeout or close', () => {
  const clock = new ManualClock(1000);
  let safeOffset = 10;
  const replies = new ConfirmedReplies(() => safeOffset, clock);
  const given: number[] = [];
  const wait = (endOffset: number) =>
    replies.wait(endOffset, { code: 0 }, { code: endOffset }, ({ code }) => given.push(code));
  wait(10);
  wait(20);
  replies.release();
  assert.deepEqual([given, replies.isLate], [[0], false]);
  clock.advance(1000);
  assert.ok(replies.isLate);
  wait(30);
  clock.advance(2000);
  replies.release();
  assert.deepEqual(given, [0, 20]);
  safeOffset = 30;
  replies.release();
  assert.deepEqual([given, replies.isLate], [[0, 20, 0], false]);
  wait(40);
  replies.close();
  wait(50);
  assert.deepEqual(given, [0, 20, 0, 40, 50]);
});
