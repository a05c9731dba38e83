import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MessageFollowUp, SendRow, ServedMessage, TransactionDecision } from '../history/ledger.ts';
import type { MessageRows } from '../history/messages-reading.ts';
import { judgeMessages } from '../messages/messages.ts';
import { checkMessages } from './checker.ts';
import { withoutRevocableResponses } from './revoked.ts';
import { type TimedDelivery, requiredTimerKeys } from './timers.ts';
import { checkTransactionChecksNotEarly, openTransactions } from './transactions.ts';

const checks = (messages: MessageRows) => checkMessages(messages).map(({ check }) => check);
const judged = (sends: SendRow[], followUps: MessageFollowUp[]) =>
  judgeMessages({ sends, followUps, stored: [], wait: 'full' });
const judgedChecks = (sends: SendRow[], followUps: MessageFollowUp[]) =>
  judged(sends, followUps).violations.map(({ check }) => check);

/** A message as read from a master. */
function stored(key: string, queueOffset: number, storedMs = 0): TimedDelivery {
  const place = { topic: 'T', brokerName: 'broker-a', queueId: 0, queueOffset, physicalOffset: queueOffset * 100 };
  return { consumer: 'c', key, address: '127.0.0.1:1', readMs: 0, ...place, storedMs };
}

function half(key: string, decision: TransactionDecision, outcome: SendRow['outcome'] = 'SEND_OK'): SendRow {
  return { key, kind: 'transactional', decision, outcome };
}

test('a committed transaction must be delivered exactly once, and a rolled-back one never', () => {
  const sends = [
    half('yes', 'COMMIT_MESSAGE'),
    half('no', 'ROLLBACK_MESSAGE'),
    half('perhaps', 'COMMIT_MESSAGE', 'unknown'),
  ];
  const followUps: MessageFollowUp[] = [{ what: 'ended', key: 'yes', atMs: 2 }];
  const read = (...rows: ServedMessage[]) => ({ sends, followUps, stored: rows });
  assert.deepEqual(openTransactions(read()), ['yes', 'no']);
  assert.deepEqual(openTransactions(read(stored('yes', 0))), ['no']);
  assert.deepEqual(checks(read(stored('yes', 0))), []);
  assert.deepEqual(checks(read(stored('yes', 0), stored('perhaps', 1))), []);
  assert.deepEqual(judgedChecks(sends, followUps), ['committed-delivered']);
  assert.deepEqual(checks(read(stored('yes', 0), stored('no', 1))), ['rolled-back-never']);
  const twice = read(stored('yes', 0), stored('perhaps', 1), stored('perhaps', 2));
  assert.match(checkMessages(twice)[0]!.text, /^1 committed messages .*"perhaps"/);
  const inQueue = (chosenQueueId: number) =>
    checks({ sends: [{ ...half('yes', 'COMMIT_MESSAGE'), chosenQueueId }], stored: [stored('yes', 0)] });
  assert.deepEqual([inQueue(0), inQueue(1)], [[], ['chosen-queue']]);
});

test('a duplicate commit reports whether the broker had acknowledged the commit', () => {
  const fieldsAfter = (outcome: MessageFollowUp['outcome']) =>
    checkMessages({
      sends: [half('k', 'COMMIT_MESSAGE')],
      followUps: [
        { what: 'ended', key: 'k', atMs: 1, outcome },
        { what: 'ended', key: 'another', atMs: 1, outcome: 'SEND_OK' },
      ],
      stored: [stored('k', 0), stored('k', 1)],
    }).map(({ fields }) => fields);
  assert.deepEqual(fieldsAfter('SEND_OK'), [{ acknowledgedCommits: '1' }]);
  assert.deepEqual(fieldsAfter('unknown'), [{ acknowledgedCommits: '0' }]);
});

test('a transaction check is too early only before transactionTimeOut has elapsed, and only if its message is stored', () => {
  const askedAt = (key: string, atMs: number) =>
    checkTransactionChecksNotEarly({
      sends: [],
      stored: [{ key: 'a', bornMs: 5_000 }],
      followUps: [{ what: 'asked', key, atMs }],
      transactionTimeOutMs: 1_000,
    }).flatMap(({ rows }) => rows);
  assert.deepEqual(askedAt('a', 6_000), []);
  assert.deepEqual(askedAt('a', 5_999), [{ key: 'a', ageMs: 999 }]);
  assert.deepEqual(askedAt('b', 5_000), []);
});

test('a timer message must be delivered once, not early, and never after a recall', () => {
  const timer = (key: string, outcome: SendRow['outcome'] = 'SEND_OK'): SendRow => ({
    key,
    kind: 'timer',
    dueMs: 1000,
    outcome,
  });
  const sends = [timer('a'), timer('recalled'), timer('x', 'unknown')];
  const followUps: MessageFollowUp[] = [{ what: 'recalled', key: 'recalled', outcome: 'SEND_OK', atMs: 1 }];
  const after = (...rows: ServedMessage[]) => checks({ sends, followUps, stored: rows });
  assert.deepEqual(requiredTimerKeys({ sends, followUps }), new Set(['a']));
  const onTime = stored('a', 0, 1000);
  assert.deepEqual(after(onTime), []);
  assert.deepEqual(after(onTime, stored('x', 1, 1500)), []);
  assert.deepEqual(judgedChecks(sends, followUps), ['timer-delivered']);
  assert.deepEqual(after(onTime, stored('a', 1, 1001)), ['timer-once']);
  assert.deepEqual(after(stored('a', 0, 999)), ['timer-not-early']);
  assert.deepEqual(after(onTime, stored('recalled', 1, 1000)), ['recalled-never']);
});

const given = (atMs: number, untilMs: number): MessageFollowUp => ({ what: 'given', key: 'k', atMs, untilMs });
const acknowledged = (atMs: number, untilMs: number): MessageFollowUp => ({
  what: 'acknowledged',
  key: 'k',
  atMs,
  untilMs,
});
const popChecks = (...followUps: MessageFollowUp[]) => checks({ sends: [], stored: [], followUps });

test('a POP message may be redelivered only after its invisible time, and only if it was not acknowledged', () => {
  const sends: SendRow[] = [{ key: 'k', kind: 'pop' }];
  const hidden: MessageFollowUp = { what: 'hidden', key: 'k', atMs: 50, untilMs: 200 };
  assert.deepEqual(judgedChecks(sends, []), ['pop-delivered']);
  assert.deepEqual(judged(sends, [given(10, 100)]).awaited, ['k']);
  assert.deepEqual(judged(sends, [given(10, 100), acknowledged(20, 100)]).awaited, []);
  assert.deepEqual(popChecks(given(10, 100), given(100, 200), acknowledged(150, 200)), []);
  assert.deepEqual(popChecks(given(10, 100), given(99, 200)), ['pop-invisible']);
  assert.deepEqual(popChecks(given(10, 100), hidden, given(199, 300)), ['pop-invisible']);
  assert.deepEqual(popChecks(given(10, 100), hidden, given(200, 300)), []);
  assert.deepEqual(popChecks(given(10, 100), acknowledged(20, 100), given(300, 400)), ['pop-acknowledged']);
  // The acknowledgement came after the invisible time, so the broker may redeliver the message.
  assert.deepEqual(popChecks(given(10, 100), acknowledged(120, 100), given(130, 200)), []);
});

test('after a repeated change of invisible time, a message may be delivered twice, but not early', () => {
  const repeated: MessageFollowUp[] = [
    { what: 'hidden', key: 'k', untilMs: 100, atMs: 10 },
    { what: 'repeated', key: 'k', atMs: 20 },
  ];
  assert.deepEqual(popChecks(...repeated, given(100, 150), given(110, 160)), []);
  assert.deepEqual(popChecks(...repeated, given(90, 140)), ['pop-invisible']);
});

test('only responses that a failover may undo are exempt from the checks', () => {
  const followUps = [
    { ...given(10, 100), address: 'old' },
    { ...acknowledged(20, 100), address: 'old' },
    { ...given(30, 130), address: 'new' },
  ];
  const revoking = (broker: string) =>
    popChecks(...withoutRevocableResponses(followUps, (address) => address === broker));
  assert.deepEqual(revoking('old'), []);
  assert.deepEqual(revoking('new'), ['pop-acknowledged']);
});

test('a failed message must be retried after its delay, under its original topic', () => {
  const sends: SendRow[] = [{ key: 'k', kind: 'retry', topic: 'T' }];
  const received = (times: number, readMs: number, topic = 'T'): ServedMessage => ({ key: 'k', times, readMs, topic });
  const failed = (times: number, atMs: number): MessageFollowUp => ({
    what: 'failed',
    key: 'k',
    times,
    atMs,
    delayMs: 1000,
  });
  assert.deepEqual(judged(sends, [failed(1, 20)]).awaited, ['k']);
  assert.deepEqual(judged(sends, [failed(1, 20), { what: 'consumed', key: 'k', atMs: 1020 }]).awaited, []);
  const after = (...deliveries: ServedMessage[]) =>
    checks({
      sends,
      stored: [],
      deliveries: [received(0, 10), ...deliveries],
      followUps: [failed(1, 20), failed(2, 1030)],
    });
  // A duplicate delivery is timed from the earlier failure, which has the same retry count.
  assert.deepEqual(after(received(1, 1020), received(1, 1040), received(2, 2030)), []);
  assert.deepEqual(after(received(1, 1019)), ['retry-pause']);
  assert.deepEqual(after(received(1, 1020, '%RETRY%CG')), ['retry-topic']);
});
