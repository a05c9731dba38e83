import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { judgeMessages } from '../judge/messages/messages.ts';
import { readHistory } from './history-file.ts';

// A paused slave resumed with 16 unacknowledged messages of the dead master, served them, and then truncated them.
const { readings } = readHistory(path.join(import.meta.dirname, 'fixture/slave-serves-truncated'));
const reading = readings.find((candidate) => candidate.type === 'messages')!;
const violated = (changes: object) => judgeMessages({ ...reading, ...changes }).violations.map(({ check }) => check);

test('without allAckInSyncStateSet, a failover may take back a delivered message that was never acknowledged', () => {
  assert.deepEqual(violated({}), []);
});

test('such a message must stay with allAckInSyncStateSet', () => {
  assert.ok(violated({ givesOutSafely: true }).includes('given-out-stays'));
});

test('such a message must keep its offset if no master was replaced after it was sent', () => {
  const history = reading.group!.history.map((event) => Object.assign({}, event, { atMs: event.atMs - 1_000 }));
  assert.ok(violated({ group: { ...reading.group, history } }).includes('one-value-per-place'));
});
