import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Violation } from '../history/ledger.ts';
import { checkPop, type PopStep } from './pop.ts';
import { checkRetries, type RetryStep } from './retries.ts';
import { type TimedDelivery, checkTimers, type TimerStep, wantedTimers } from './timers.ts';
import { type TransactionDecision, openTransactions, checkTransactions, type TransactionStep } from './transactions.ts';
import { judgePending } from '../pending.ts';
import type { PendingHistory } from './pending.ts';

const checks = (found: readonly Violation[]) => found.map(({ check }) => check);
const judged = (history: PendingHistory) =>
  judgePending({ history, read: { log: [], atMs: 0 }, wait: 'full', transactionTimeOutMs: 0 });
const unacknowledgedPopKeys = (steps: PopStep[]) => judged({ kind: 'pop', steps }).awaited;
const unconsumedRetryKeys = (steps: RetryStep[]) => judged({ kind: 'retry', topic: 'T', steps }).awaited;

/** A message as read from a master. */
function stored(key: string, queueOffset: number, storedMs = 0): TimedDelivery {
  const place = { topic: 'T', brokerName: 'broker-a', queueId: 0, queueOffset, physicalOffset: queueOffset * 100 };
  return { consumer: 'c', key, address: '127.0.0.1:1', readMs: 0, ...place, storedMs };
}

test('a committed transaction must be delivered exactly once, and a rolled-back one never', () => {
  const half = (key: string, decision: TransactionDecision, outcome: TransactionStep['outcome'] = 'SEND_OK') =>
    ({ what: 'sent', key, decision, outcome, atMs: 1 }) as const;
  const steps: TransactionStep[] = [
    half('yes', 'COMMIT_MESSAGE'),
    half('no', 'ROLLBACK_MESSAGE'),
    half('perhaps', 'COMMIT_MESSAGE', 'unknown'),
    { what: 'ended', key: 'yes', decision: 'COMMIT_MESSAGE', atMs: 2 },
  ];
  assert.deepEqual(openTransactions(steps, []), ['yes', 'no']);
  assert.deepEqual(openTransactions(steps, [stored('yes', 0)]), ['no']);
  assert.deepEqual(checkTransactions(steps, [stored('yes', 0)]), []);
  assert.deepEqual(checkTransactions(steps, [stored('yes', 0), stored('perhaps', 1)]), []);
  assert.deepEqual(checks(judged({ kind: 'transaction', steps }).violations), ['committed-delivered']);
  assert.deepEqual(checks(checkTransactions(steps, [stored('yes', 0), stored('no', 1)])), ['rolled-back-never']);
  const twice = [stored('yes', 0), stored('perhaps', 1), stored('perhaps', 2)];
  assert.match(checkTransactions(steps, twice)[0]!.text, /^1 committed messages .*"perhaps"/);
  const inQueue = (queueId: number) =>
    checkTransactions([{ ...half('yes', 'COMMIT_MESSAGE'), queueId }], [stored('yes', 0)]);
  assert.deepEqual([checks(inQueue(0)), checks(inQueue(1))], [[], ['chosen-queue']]);
});

test('a duplicate commit reports whether the broker had acknowledged the commit', () => {
  const step = { key: 'k', decision: 'COMMIT_MESSAGE', atMs: 1 } as const;
  const fieldsAfter = (outcome: TransactionStep['outcome']) =>
    checkTransactions(
      [
        { ...step, what: 'sent', outcome: 'SEND_OK' },
        { ...step, what: 'ended', outcome },
        { ...step, what: 'ended', key: 'another', outcome: 'SEND_OK' },
      ],
      [stored('k', 0), stored('k', 1)],
    ).map(({ fields }) => fields);
  assert.deepEqual(fieldsAfter('SEND_OK'), [{ acknowledgedCommits: '1' }]);
  assert.deepEqual(fieldsAfter('unknown'), [{ acknowledgedCommits: '0' }]);
});

test('a timer message must be delivered once, not early, and never after a recall', () => {
  const sent = (key: string, outcome: TimerStep['outcome'] = 'SEND_OK') =>
    ({ what: 'sent', key, dueMs: 1000, outcome, atMs: 1 }) as const;
  const steps: TimerStep[] = [
    sent('a'),
    sent('recalled'),
    { ...sent('recalled'), what: 'recalled' },
    sent('x', 'unknown'),
  ];
  assert.deepEqual(wantedTimers(steps), ['a']);
  const onTime = stored('a', 0, 1000);
  assert.deepEqual(checkTimers(steps, [onTime]), []);
  assert.deepEqual(checkTimers(steps, [onTime, stored('x', 1, 1500)]), []);
  assert.deepEqual(checks(judged({ kind: 'timer', steps }).violations), ['timer-delivered']);
  assert.deepEqual(checks(checkTimers(steps, [onTime, stored('a', 1, 1001)])), ['timer-once']);
  assert.deepEqual(checks(checkTimers(steps, [stored('a', 0, 999)])), ['timer-not-early']);
  assert.deepEqual(checks(checkTimers(steps, [onTime, stored('recalled', 1, 1000)])), ['recalled-never']);
});

test('a POP message may be redelivered only after its invisible time, and only if it was not acknowledged', () => {
  const sent: PopStep = { what: 'sent', key: 'k', outcome: 'SEND_OK', atMs: 1 };
  const given = (atMs: number, untilMs: number): PopStep => ({ what: 'given', key: 'k', atMs, untilMs });
  const acknowledged = (atMs: number, untilMs: number): PopStep => ({ what: 'acknowledged', key: 'k', atMs, untilMs });
  const hidden: PopStep = { what: 'hidden', key: 'k', atMs: 50, untilMs: 200 };
  assert.deepEqual(checks(judged({ kind: 'pop', steps: [sent] }).violations), ['pop-delivered']);
  assert.deepEqual(unacknowledgedPopKeys([sent, given(10, 100)]), ['k']);
  assert.deepEqual(unacknowledgedPopKeys([sent, given(10, 100), acknowledged(20, 100)]), []);
  assert.deepEqual(checkPop([sent, given(10, 100), given(100, 200), acknowledged(150, 200)]), []);
  assert.deepEqual(checks(checkPop([sent, given(10, 100), given(99, 200)])), ['pop-invisible']);
  assert.deepEqual(checks(checkPop([sent, given(10, 100), hidden, given(199, 300)])), ['pop-invisible']);
  assert.deepEqual(checkPop([sent, given(10, 100), hidden, given(200, 300)]), []);
  assert.deepEqual(checks(checkPop([sent, given(10, 100), acknowledged(20, 100), given(300, 400)])), [
    'pop-acknowledged',
  ]);
  // The acknowledgement came after the invisible time, so the broker may redeliver the message.
  assert.deepEqual(checkPop([sent, given(10, 100), acknowledged(120, 100), given(130, 200)]), []);
});

test('a failed message must be retried after its delay, under its original topic', () => {
  const sent: RetryStep = { what: 'sent', key: 'k', outcome: 'SEND_OK', atMs: 1 };
  const given = (times: number, atMs: number, topic = 'T'): RetryStep => ({
    what: 'given',
    key: 'k',
    times,
    atMs,
    topic,
  });
  const failed = (times: number, atMs: number): RetryStep => ({ what: 'failed', key: 'k', times, atMs, delayMs: 1000 });
  const first = [sent, given(0, 10), failed(1, 20)];
  assert.deepEqual(unconsumedRetryKeys(first), ['k']);
  assert.deepEqual(unconsumedRetryKeys([...first, given(1, 1020), { what: 'consumed', key: 'k', atMs: 1020 }]), []);
  // A duplicate delivery is timed from the earlier failure, which has the same retry count.
  const twice = [...first, given(1, 1020), failed(2, 1030), given(1, 1040), given(2, 2030)];
  assert.deepEqual(checkRetries(twice, 'T'), []);
  assert.deepEqual(checks(checkRetries([...first, given(1, 1019)], 'T')), ['retry-pause']);
  assert.deepEqual(checks(checkRetries([...first, given(1, 1020, '%RETRY%CG')], 'T')), ['retry-topic']);
});
