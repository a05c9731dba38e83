import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type TrafficActivity, topicFlowsSince } from './activity.ts';

test('a queue gets its own flow if it refuses sends while its topic accepts others', () => {
  const send = (sentMs: number, queueId: number, outcome: TrafficActivity['sends'][number]['outcome']) => ({
    topic: 'Orders',
    brokerName: 'a',
    sentMs,
    queueId,
    outcome,
  });
  const sends = [send(0, 1, 'SEND_OK'), send(2000, 0, 'refused'), send(5000, 0, 'SEND_OK'), send(5100, 1, 'refused')];
  const flows = topicFlowsSince({ sends, deliveries: [], offsets: [], consumed: [], sending: [] }, new Set(), 0);
  assert.deepEqual(flows.slice(1), [{ topic: 'Orders (queue 1)', acknowledgedMs: [0], failedMs: [5100] }]);
});
