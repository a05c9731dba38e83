import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt, Delivery } from '../history/ledger.ts';
import { type ClientRun, checkClientRun, duplicateCount } from './stock-clients.ts';

function sent(n: number, outcome: SendAttempt['outcome'] = 'SEND_OK'): SendAttempt {
  const stored = outcome === 'SEND_OK';
  return {
    producer: 'p',
    key: `k${n}`,
    attemptNo: 1,
    topic: 'T',
    brokerName: 'broker-a',
    queueId: 0,
    sentMs: 10 * n,
    answeredMs: 10 * n + 5,
    outcome,
    code: null,
    remark: null,
    queueOffset: stored ? n : null,
    offsetMsgId: null,
  };
}

function got(n: number, queueOffset = n): Delivery {
  return {
    consumer: 'c',
    key: `k${n}`,
    topic: 'T',
    brokerName: 'broker-a',
    address: '127.0.0.1:10911',
    queueId: 0,
    queueOffset,
    physicalOffset: 100 * queueOffset,
    readMs: 1000,
  };
}

const attempts = [sent(0), sent(1), sent(2)];
const log = [got(0), got(1), got(2)];
const deliveries = log;
const checks = (run: Partial<ClientRun>) =>
  checkClientRun({ attempts, deliveries, log, lostAtMs: null, ...run }).map(({ check }) => check);

test('a fault-free run in which every message arrives once has no violations', () => {
  assert.deepEqual(checks({}), []);
});

test('a failed send and a repeated delivery are allowed only when a master was lost', () => {
  const again = { attempts: [...attempts, sent(3, 'unknown')], deliveries: [...deliveries, got(1)] };
  assert.deepEqual(checks(again), ['undisturbed', 'undisturbed']);
  assert.deepEqual(checks({ ...again, lostAtMs: 15 }), []);
  assert.equal(duplicateCount(again.deliveries), 1);
});

test('one send call may store a message up to three times if a master was lost, otherwise once', () => {
  const stored = (times: number) => [got(0), got(1), ...Array.from({ length: times }, (_, i) => got(2, 2 + i))];
  assert.deepEqual(checks({ log: stored(3), lostAtMs: 15 }), []);
  assert.deepEqual(checks({ log: stored(4), lostAtMs: 15 }), ['exactly-once']);
  assert.deepEqual(checks({ log: stored(2) }), ['exactly-once']);
});

test('a message whose body does not match its key counts as never sent', () => {
  const strange = { ...got(3), key: 'k2 with body k1' };
  assert.deepEqual(checks({ deliveries: [...deliveries, strange] }), ['nothing-invented']);
});
