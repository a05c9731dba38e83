import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeLatestGeneration } from './generations.ts';
import type { MessagesReading } from './history/messages-reading.ts';

const deletion = { type: 'topic-deleted', atMs: 10, topic: 'Orders', keys: new Set(['old']) } as const;
const queue = { topic: 'Orders', brokerName: 'broker-a', queueId: 0 };

function judged(rows: object) {
  const reading = { type: 'messages', atMs: 100, sends: [], stored: [], ...rows } as unknown as MessagesReading;
  let current: string[] = [];
  const { violations } = judgeLatestGeneration(reading, [deletion], ({ stored }) => {
    current = stored!.map(({ key }) => key);
    return { fates: new Map(), violations: [], checked: [] };
  });
  return { current, ids: violations.map(({ id }) => id) };
}

test('a message of a deleted topic is reported as returned, and is not judged as a message of the new one', () => {
  assert.deepEqual(judged({ stored: [{ key: 'new' }] }), { current: ['new'], ids: [] });
  assert.deepEqual(judged({ stored: [{ key: 'old' }, { key: 'new' }] }), { current: ['new'], ids: ['messages'] });
  assert.deepEqual(judged({ deliveries: [{ key: 'old' }] }).ids, ['messages']);
});

test('an offset beyond what the consumer has read of the new topic is reported as returned', () => {
  const deliveries = [{ ...queue, key: 'new', queueOffset: 0, readMs: 20 }];
  const found = (offset: number) => ({ deliveries, progress: [{ ...queue, what: 'found', offset, atMs: 30 }] });
  assert.deepEqual(judged(found(1)).ids, []);
  assert.deepEqual(judged(found(5)).ids, ['offsets']);
});
