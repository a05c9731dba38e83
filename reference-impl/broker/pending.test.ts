import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ManualClock } from '../base/manual-clock.fixture.ts';
import { type Log, silentLog } from '../base/log.ts';
import { encodeProperties } from '../message/properties.ts';
import { formatPendingCounts } from '../message/pending/pending.ts';
import { openStore } from '../store/open.ts';
import { freshStore, testMessage, storeOptions } from '../store/store.fixture.ts';
import type { MessageStore } from '../store/types.ts';
import { startTestBroker } from './test-broker.fixture.ts';
import { OffsetTable } from './offsets/offset-table.ts';
import { expectedStore, pendingStoreSizes, unpackPendingStore } from './pending.fixture.ts';
import { countPendingInStore } from './pending.ts';
import { ConfigFolder } from './config-files/config-folder.ts';

const golden = new URL('../../golden/', import.meta.url);

function readJson(name: string): unknown {
  return JSON.parse(readFileSync(new URL(name, golden), 'utf8'));
}

async function pendingStore(t: TestContext, name: string): Promise<{ store: MessageStore; root: string }> {
  const root = unpackPendingStore(t, name);
  const store = await openStore(storeOptions(root, pendingStoreSizes));
  t.after(() => store.close());
  return { store, root };
}

const exactly = (atLeast: number) => ({ atLeast, isExact: true });

for (const [name, timerMessages] of [
  ['old-4.9.7', 0],
  ['new-5.3.3', 6],
] as const) {
  test(`${name}: ${timerMessages} timer messages are counted as pending`, async (t) => {
    const timed = expectedStore(name).messages.filter(({ kind, expect }) => kind === 'timer' && expect.added > 0);
    assert.equal(timed.length, timerMessages);
    const { store, root } = await pendingStore(t, name);
    assert.deepEqual(countPendingInStore(store, new OffsetTable(new ConfigFolder(root, silentLog), 'new'), root), {
      timerMessages: exactly(timerMessages),
      popCheckPoints: exactly(0),
    });
  });
}

interface ReviveRecord {
  readonly topic: string;
  readonly queueId: number;
  readonly properties: Readonly<Record<string, string>>;
  readonly body: string;
}

/**
 * Creates a store with the POP records that an Apache broker wrote.
 * @param where chooses each record's topic
 */
async function storeOfPop(t: TestContext, where: (record: ReviveRecord) => string): Promise<MessageStore> {
  const store = await freshStore(t);
  for (const record of readJson('pop/revive-topic-5.3.3.json') as ReviveRecord[]) {
    const { queueId, properties, body } = record;
    const topic = where(record);
    const text = encodeProperties(Object.entries(properties), 'new');
    const place = { topic, queueId: topic === record.topic ? queueId : 0 };
    store.append(testMessage({ ...place, body: Buffer.from(body), properties: text }));
  }
  await store.dispatched();
  return store;
}

const noFolder = join(tmpdir(), 'no such store');

test('POP checkpoints are pending until all their messages are acknowledged', async (t) => {
  const store = await storeOfPop(t, ({ topic }) => topic);
  const offsets = new OffsetTable(new ConfigFolder(noFolder, silentLog), 'new');
  assert.deepEqual(countPendingInStore(store, offsets, noFolder).popCheckPoints, exactly(8));
  for (const { topic, queueId } of store.queues())
    offsets.commit('CID_RMQ_SYS_REVIVE_GROUP', topic, queueId, store.maxOffsetInQueue(topic, queueId));
  assert.deepEqual(countPendingInStore(store, offsets, noFolder).popCheckPoints, exactly(0));
});

test('acknowledgements and checkpoints are counted while they are still in the timer topic', async (t) => {
  for (const tag of ['ck', 'ack']) {
    const store = await storeOfPop(t, ({ topic, properties }) =>
      properties.TAGS === tag ? 'rmq_sys_wheel_timer' : topic,
    );
    const pending = countPendingInStore(store, new OffsetTable(new ConfigFolder(noFolder, silentLog), 'new'), noFolder);
    assert.deepEqual(pending.popCheckPoints, exactly(8));
    assert.deepEqual(pending.timerMessages, exactly(0));
  }
});

test('a count that hit the scan limit is marked as inexact', async (t) => {
  const { store, root } = await pendingStore(t, 'new-5.3.3');
  const offsets = new OffsetTable(new ConfigFolder(root, silentLog), 'new');
  const whole = countPendingInStore(store, offsets, root);
  for (const recordsMax of [1, 2, 3, 5, 8]) {
    const { timerMessages } = countPendingInStore(store, offsets, root, recordsMax);
    assert.ok(timerMessages.atLeast <= whole.timerMessages.atLeast, `of ${recordsMax}`);
    assert.ok(timerMessages.isExact ? timerMessages.atLeast === whole.timerMessages.atLeast : true);
  }
  assert.equal(countPendingInStore(store, offsets, root, 3).timerMessages.isExact, false);
});

test('formatPendingCounts is null if nothing is pending, and otherwise lists the counts', () => {
  const none = exactly(0);
  assert.equal(formatPendingCounts({ timerMessages: none, popCheckPoints: none }), null);
  assert.equal(
    formatPendingCounts({
      timerMessages: { atLeast: 7, isExact: false },
      popCheckPoints: exactly(2),
    }),
    'at least 7 timer messages and 2 POP check points without acknowledgement',
  );
});

test('a broker without a timer warns at startup about undelivered timer messages, and keeps them', async (t) => {
  const root = unpackPendingStore(t, 'new-5.3.3');
  const clock = new ManualClock(expectedStore('new-5.3.3').snapshotAtMs);
  for (const [release, timerWheelEnable, told] of [
    ['new', false, 1],
    ['old', true, 1],
    ['new', true, 0],
  ] as const) {
    const warnings: string[] = [];
    const log: Log = { ...silentLog, warn: (_fields, text) => warnings.push(text), child: () => log };
    const config = { ...pendingStoreSizes, brokerClusterName: 'LabCluster', timerWheelEnable };
    await using _broker = await startTestBroker(release, config, root, log, clock);
    const texts = warnings.filter((text) => text.includes('6 timer messages, which this broker does not deliver'));
    assert.equal(texts.length, told, `${release}: ${warnings.join('\n')}`);
  }
});
