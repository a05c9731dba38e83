import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fetchPendingMessages, describePendingMessages } from './pending-messages.ts';

/** @param ends the max offset of queues, by `topic/queueId` */
async function pendingOf(runtime: Record<string, string>, ends: Record<string, number>, checked?: number) {
  const calls = {
    maxOffset: async (_address: string, topic: string, queueId: number) => ends[`${topic}/${queueId}`] ?? 0,
    consumerOffsets: async () => ({ 'RMQ_SYS_TRANS_HALF_TOPIC@CID_RMQ_SYS_TRANS': { 0: checked ?? 0 } }),
  };
  const settings = new Map([['messageDelayLevel', '1s 5s 2h']]);
  return describePendingMessages(await fetchPendingMessages(calls, '10.0.0.1:10911', settings, runtime));
}

test('a delay level counts although it has no row in the runtime information before its first delivery', async () => {
  const runtime = { scheduleMessageOffset_1: '4,4', scheduleMessageOffset_2: '4,6' };
  assert.equal(await pendingOf(runtime, { 'SCHEDULE_TOPIC_XXXX/2': 1 }), '3 delayed messages or retries');
  assert.equal(await pendingOf({ scheduleMessageOffset_1: '4,4' }, {}), '');
});

test('transactions count until the check of the broker has passed them, and so do timer messages', async () => {
  const halves = { 'RMQ_SYS_TRANS_HALF_TOPIC/0': 5 };
  assert.equal(await pendingOf({}, halves, 4), '1 transaction that may be open');
  assert.equal(await pendingOf({ timerCongestNum: '1', timerOffsetBehind: '1' }, halves, 5), '2 timer messages');
});
