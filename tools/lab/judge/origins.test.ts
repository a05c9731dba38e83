import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type SendAttempt, type Violation, countedViolation } from './history/ledger.ts';
import { withLossContext, withMessageOrigins } from './origins.ts';
import type { TimedEvent } from './history/events.ts';

const attempt = (answeredMs: number, port = 1) => {
  const offsetMsgId = `7F000001${port.toString(16).padStart(8, '0')}${'0'.repeat(16)}`;
  return { key: `k${answeredMs}`, outcome: 'SEND_OK', brokerName: 'broker-a', answeredMs, offsetMsgId } as SendAttempt;
};
const brokers = new Map([0, 1, 2].map((n) => [`127.0.0.1:${n + 1}`, `broker-a-${n}`]));
const record = (atMs: number, master: string, ...inSync: string[]): TimedEvent => {
  return {
    kind: 'record',
    atMs,
    controller: 'controller-0',
    group: 'broker-a',
    master,
    masterEpoch: atMs,
    syncStateSetEpoch: 1,
    inSync,
  };
};

test('a loss names the broker that acknowledged the messages, and the faults at that time', () => {
  const history: TimedEvent[] = [
    record(1, 'broker-a-0', 'broker-a-0', 'broker-a-1'),
    { kind: 'fault', atMs: 2, server: 'broker-a-2', fault: 'paused', what: 'begins' },
    { kind: 'fault', atMs: 3, server: 'broker-a-2', fault: 'paused', what: 'mended' },
    { kind: 'fault', atMs: 4, server: 'broker-a-1', fault: 'killed', what: 'begins' },
    record(9, 'broker-a-1', 'broker-a-1'),
  ];
  const loss = countedViolation('no-acknowledged-loss', 2, 'acknowledged messages are lost', []);
  assert.equal(
    withLossContext(loss, [attempt(7), attempt(5)], { history, brokers: new Map() }).text,
    '2 acknowledged messages are lost. broker-a-0 acknowledged the first of them in this state: fault "killed" on broker-a-1, the SyncStateSet is broker-a-0 and broker-a-1',
  );
  assert.match(withLossContext(loss, [attempt(5, 3)], { history, brokers }).text, /broker-a-2 acknowledged the first/);
  const other: Violation = { check: 'exactly-once', text: 'stored twice', rows: [] };
  assert.equal(withLossContext(other, [attempt(5)], { history, brokers }), other);
});

test('lost messages have one origin for each broker and term', () => {
  const history = [record(1, 'broker-a-0'), record(10, 'broker-a-1'), record(20, 'broker-a-0')];
  const attempts = [attempt(8), attempt(12), attempt(15, 2), attempt(25), attempt(30)];
  const loss: Violation = { check: 'no-acknowledged-loss', text: '', rows: [], keys: ['k8', 'k12', 'k15', 'k25'] };
  const sends = (...indexes: number[]) => indexes.map((i) => [attempts[i]!.sentMs, attempts[i]!.answeredMs]);
  assert.deepEqual(withMessageOrigins(loss, attempts, { history, brokers }).origins, [
    { broker: 'broker-a-0', fromMs: 8, untilMs: 12, sends: sends(0, 1) },
    { broker: 'broker-a-1', fromMs: 15, untilMs: 15, sends: sends(2) },
    { broker: 'broker-a-0', fromMs: 25, untilMs: 25, sends: sends(3) },
  ]);
});

test('an unanswered send after an election was stored by the former master, if that one delivered it', () => {
  const history = [record(1, 'broker-a-0'), record(10, 'broker-a-1')];
  const send: SendAttempt = { ...attempt(15), outcome: 'unknown', sentMs: 12, offsetMsgId: null };
  const storerIf = (...deliveredBy: string[]) => {
    const early: Violation = { check: 'given-out-stays', text: '', rows: [], keys: ['k15'], deliveredBy };
    return withMessageOrigins(early, [send], { history, brokers }).origins![0]!.broker;
  };
  assert.equal(storerIf('127.0.0.1:1'), 'broker-a-0');
  assert.equal(storerIf('127.0.0.1:2'), 'broker-a-1');
  assert.equal(storerIf(), 'broker-a-1');
});

test("the successor of a broker comes from its own group's terms", () => {
  const ofB = (atMs: number, master: string) => ({ ...record(atMs, master), group: 'broker-b', ids: { 'b-1': 7 } });
  const history = [record(1, 'broker-a-0'), ofB(2, 'b-0'), ofB(10, 'b-1')];
  const attempts = [attempt(5), { ...attempt(6), brokerName: 'broker-b' }].map((send) =>
    Object.assign(send, { sentMs: send.answeredMs }),
  );
  const loss: Violation = { check: 'no-acknowledged-loss', text: '', rows: [], keys: ['k5', 'k6'] };
  assert.deepEqual(
    withMessageOrigins(loss, attempts, { history, brokers: new Map() }).origins!.map(({ broker, successorId }) => [
      broker,
      successorId,
    ]),
    [
      ['broker-a-0', undefined],
      ['b-0', 7],
    ],
  );
});

test('a broker that was upgraded has an origin for each release', () => {
  const start = (atMs: number, release: string): TimedEvent => ({
    kind: 'process',
    process: 'broker-a-0',
    what: 'started',
    atMs,
    release,
  });
  const loss: Violation = { check: 'no-acknowledged-loss', text: '', rows: [], keys: ['k5', 'k15'] };
  const sends = [attempt(5), attempt(15)];
  const { origins } = withMessageOrigins(loss, sends, { history: [start(1, '5.3.3'), start(10, '5.5.1')], brokers });
  assert.deepEqual(
    origins!.map(({ release }) => release),
    ['5.3.3', '5.5.1'],
  );
});
