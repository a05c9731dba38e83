import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { onlyInFullRun } from '../../base/full-run.fixture.ts';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { TRANS_CHECK_MAX_TIME_TOPIC, HALF_TOPIC } from '../../message/transaction-topics.ts';
import type { StoredMessage } from '../../message/types.ts';
import { freshStore, loopback, testMessage, assertAppended } from '../../store/store.fixture.ts';
import type { MessageStore } from '../../store/types.ts';
import { toCommittedMessage, toGivenUpMessage, toHalfMessage } from './half-message.ts';
import type { TransactionMetrics } from './transaction-metrics.ts';
import { TransactionManager } from './transactions.ts';
import { decideTransactionCheck } from './verdict.ts';

const startMs = 1_800_000_000_000;
const limits = { transactionTimeOut: 6000, transactionCheckMax: 3, fileReservedTime: 72 };
const intervalMs = 30_000;

/**
 * Creates a master's `TransactionManager` without a broker. `state.online` controls whether a producer is connected.
 */
function master(store: MessageStore, clock: ManualClock, offsets = new Map<string, number>()) {
  const state = { online: true, mayCheck: true, asked: [] as string[], counts: new Map<string, number>() };
  const add = (topic: string, count: number) => void state.counts.set(topic, (state.counts.get(topic) ?? 0) + count);
  const transactions = new TransactionManager({
    release: 'new',
    brokerName: 'broker-a',
    log: silentLog,
    clock,
    store,
    host: loopback,
    offsets: {
      query: (_group, topic) => offsets.get(topic) ?? -1,
      commit: (_group, topic, _queueId, offset) => void offsets.set(topic, offset),
    },
    metrics: { add, restart() {} } as unknown as TransactionMetrics,
    addTopic() {},
    config: () => ({ ...limits, transactionCheckInterval: intervalMs }),
    masterTerm: () => 'one',
    mayCheck: () => state.mayCheck,
    producer: () =>
      state.online ? { oneway: ({ extFields }) => void state.asked.push(extFields!.transactionId!) } : null,
  });
  transactions.start();
  const round = () => {
    store.writeNow();
    clock.advance(intervalMs);
    store.writeNow();
  };
  return { transactions, state, offsets, round };
}

function half(key: string, bornTimestamp: number, more: Readonly<Record<string, string>> = {}) {
  const properties = { UNIQ_KEY: key, PGROUP: 'PG', TRAN_MSG: 'true', ...more };
  const sent = testMessage({ bornTimestamp, properties: encodeProperties(Object.entries(properties), 'new') });
  return toHalfMessage(sent, undefined, 'new');
}

function stored(store: MessageStore, topic: string): StoredMessage[] {
  return Array.from({ length: store.maxOffsetInQueue(topic, 0) }, (_, i) => decodeRecord(store.recordAt(topic, 0, i)!));
}

function checkTimes({ properties }: StoredMessage): string | undefined {
  return decodeProperties(properties).get('TRANSACTION_CHECK_TIMES');
}

test('transaction checks count only while a producer is online, and stop at transactionCheckMax', async (t) => {
  const clock = new ManualClock(startMs);
  const store = await freshStore(t, { clock });
  const { transactions, state, round } = master(store, clock);
  transactions.place(half('a', startMs));
  state.online = false;
  for (let i = 0; i < 5; i++) round();
  state.online = true;
  state.mayCheck = false;
  for (let i = 0; i < 5; i++) round();
  assert.deepEqual([state.asked, stored(store, HALF_TOPIC).length], [[], 1], 'nothing is written in vain');
  state.mayCheck = true;
  for (let i = 0; i < 5; i++) round();
  assert.deepEqual(state.asked, ['a', 'a', 'a']);
  assert.deepEqual(stored(store, TRANS_CHECK_MAX_TIME_TOPIC).map(checkTimes), ['3']);
  assert.deepEqual([transactions.openCount, state.counts.get('TopicA')], [0, 0]);
});

test('a new master with stale offsets checks each open message once, and none that the log shows as decided', async (t) => {
  const clock = new ManualClock(startMs);
  const store = await freshStore(t, { clock });
  const first = master(store, clock);
  for (const key of ['open', 'rolled back', 'committed', 'committed without a word']) {
    first.transactions.place(half(key, startMs));
  }
  first.round();
  first.transactions.stop();
  const copies = stored(store, HALF_TOPIC);
  assert.equal(copies.length, 8);
  const [, rolledBack, committed, silent] = copies as [StoredMessage, StoredMessage, StoredMessage, StoredMessage];
  first.transactions.end(rolledBack, 'ROLLBACK');
  assertAppended(store.append(toCommittedMessage(committed, loopback)!));
  first.transactions.end(committed, 'COMMIT');
  assertAppended(store.append(toCommittedMessage(silent, loopback)!));
  store.writeNow();

  const second = master(store, clock);
  assert.equal(second.transactions.openCount, 1);
  assert.ok(second.transactions.isCommitted(silent));
  second.round();
  assert.deepEqual(second.state.asked, ['open']);
  second.transactions.end(copies[0]!, 'ROLLBACK');
  second.round();
  assert.deepEqual(second.state.asked, ['open']);
  assert.equal(
    second.offsets.get(HALF_TOPIC),
    store.maxOffsetInQueue(HALF_TOPIC, 0),
    'the next master reads nothing again',
  );
  second.transactions.stop();
});

test('an offset that is ahead of the log loses no half message, and revives none that was given up', async (t) => {
  const clock = new ManualClock(startMs);
  const store = await freshStore(t, { clock });
  const first = master(store, clock);
  first.transactions.place(half('its copy is lost', startMs));
  first.transactions.place(half('given up', startMs));
  store.writeNow();
  first.transactions.stop();
  assertAppended(store.append(toGivenUpMessage(stored(store, HALF_TOPIC)[1]!)));
  store.writeNow();
  const second = master(store, clock, new Map([[HALF_TOPIC, 2]]));
  second.round();
  assert.deepEqual(second.state.asked, ['its copy is lost']);
  second.transactions.stop();
});

test('sending the same message twice creates two half messages', async (t) => {
  const clock = new ManualClock(startMs);
  const store = await freshStore(t, { clock });
  const { transactions } = master(store, clock);
  transactions.place(half('a', startMs));
  transactions.place(half('a', startMs + 1));
  store.writeNow();
  const [first, second] = stored(store, HALF_TOPIC) as [StoredMessage, StoredMessage];
  transactions.end(first, 'COMMIT');
  assert.deepEqual([transactions.isCommitted(first), transactions.isCommitted(second)], [true, false]);
});

test("whether to wait, check or give up depends on a half message's age and check count", () => {
  const born = { bornTimestamp: startMs, immunityMs: null, checkTimes: 0 };
  const after = (ms: number, more = {}) => decideTransactionCheck({ ...born, ...more }, startMs + ms, limits);
  assert.deepEqual([after(5999), after(6000), after(-1)], ['WAIT', 'ASK', 'ASK']);
  assert.deepEqual([after(59_999, { immunityMs: 60_000 }), after(60_000, { immunityMs: 60_000 })], ['WAIT', 'ASK']);
  assert.deepEqual([after(5999, { immunityMs: 0 }), after(6000, { immunityMs: 0 })], ['WAIT', 'ASK']);
  assert.deepEqual([after(0, { checkTimes: 3 }), after(72 * 3_600_000 + 1)], ['GIVE_UP', 'GIVE_UP']);
});

test('20,000 half messages of a former master are read in seconds', onlyInFullRun, async (t) => {
  const clock = new ManualClock(startMs);
  const store = await freshStore(t, { clock, mappedFileSizeCommitLog: 2 ** 27, maxHashSlotNum: 1e6, maxIndexNum: 1e6 });
  const first = master(store, clock);
  const count = 20_000;
  for (let i = 0; i < count; i++) {
    first.transactions.place(half(`key-${i}`, startMs));
    if (i % 1000 === 0) store.writeNow();
  }
  store.writeNow();
  first.transactions.stop();
  const beforeMs = performance.now();
  const second = master(store, clock);
  while (second.transactions.openCount === 0) clock.advance(5);
  const tookMs = performance.now() - beforeMs;
  t.diagnostic(`${Math.round(tookMs)} ms`);
  assert.equal(second.transactions.openCount, count);
  second.transactions.stop();
});
