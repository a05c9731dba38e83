import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import { brokerConfig } from '../../config/broker.ts';
import type { Broker } from '../broker.ts';
import { createBroker } from '../create.ts';
import { testBrokerSettings } from '../test-broker.fixture.ts';
import { newTopicConfig } from './topic-config.ts';
import { restoreTopicsFromLog } from './restore-topics.ts';

const host = { ip: Buffer.from([127, 0, 0, 1]), port: 1 };
const minuteMs = 60_000;

/** Creates an unstarted broker with messages in queues 0 and 5 of a topic. */
async function brokerWithMessages(t: TestContext): Promise<Broker> {
  const folder = mkdtempSync(join(tmpdir(), 'topics-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const config = brokerConfig('new', { ...(await testBrokerSettings(folder)), enableControllerMode: true });
  const broker = await createBroker({
    config,
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
    defect: null,
  });
  t.after(() => broker.store.close());
  t.after(() => broker.remotingClient.close());
  for (const queueId of [0, 5]) {
    const result = broker.store.append({
      topic: 'Orders',
      queueId,
      flag: 0,
      sysFlag: 0,
      bornTimestamp: 0,
      bornHost: host,
      storeHost: host,
      reconsumeTimes: 0,
      preparedTransactionOffset: 0,
      body: Buffer.from('paid'),
      properties: '',
    });
    assert.equal(typeof result, 'object');
  }
  broker.store.writeNow();
  return broker;
}

for (const isConfirmed of [true, false]) {
  const which = isConfirmed ? 'messages' : 'messages that consumers may not get yet';
  test(`a new master restores the queues added since its last table copy, based on its ${which}`, async (t) => {
    const { store, topics, ...broker } = await brokerWithMessages(t);
    topics.put({ ...newTopicConfig('Orders', 4), order: true });
    topics.version.timestamp -= minuteMs;
    topics.bumpVersion(2, true);
    if (isConfirmed) store.setConfirmOffset(store.maxPhyOffset);
    restoreTopicsFromLog({ store, topics, ...broker });
    const { readQueueNums, writeQueueNums, order } = topics.get('Orders')!;
    assert.deepEqual({ readQueueNums, writeQueueNums, order }, { readQueueNums: 8, writeQueueNums: 6, order: true });
  });
}

test('a restored topic offers producers no queue beyond those in the log', async (t) => {
  const broker = await brokerWithMessages(t);
  restoreTopicsFromLog(broker);
  const { readQueueNums, writeQueueNums } = broker.topics.get('Orders')!;
  assert.deepEqual({ readQueueNums, writeQueueNums }, { readQueueNums: 8, writeQueueNums: 6 });
});

test('a new master does not restore queues that an operator removed', async (t) => {
  const broker = await brokerWithMessages(t);
  broker.topics.put(newTopicConfig('Orders', 4));
  broker.store.setConfirmOffset(broker.store.maxPhyOffset);
  broker.topics.version.timestamp += 2 * minuteMs;
  restoreTopicsFromLog(broker);
  assert.equal(broker.topics.get('Orders')!.readQueueNums, 4);
});

test('a new master does not restore a topic whose deletion it has copied, unless the topic has got messages since', async (t) => {
  const broker = await brokerWithMessages(t);
  broker.store.setConfirmOffset(broker.store.maxPhyOffset);
  broker.topics.copiedDeletions.add(['Orders'], Date.now(), new Set());
  restoreTopicsFromLog(broker);
  assert.equal(broker.topics.get('Orders'), undefined);

  broker.topics.copiedDeletions.add(['Orders'], Date.now() - minuteMs, new Set());
  restoreTopicsFromLog(broker);
  assert.notEqual(broker.topics.get('Orders'), undefined);
});

test('a new master does not restore queues whose messages are older than a change in the log', async (t) => {
  const broker = await brokerWithMessages(t);
  broker.topics.put(newTopicConfig('Orders', 4));
  broker.store.appendChange({ entries: '{}' }, host);
  broker.store.writeNow();
  broker.store.setConfirmOffset(broker.store.maxPhyOffset);
  restoreTopicsFromLog(broker);
  assert.equal(broker.topics.get('Orders')!.readQueueNums, 4);
  assert.equal(broker.topics.get('rmq_sys_CHANGES'), undefined);
});
