import assert from 'node:assert/strict';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../open.ts';
import {
  assertAppended,
  crashCopyOf,
  freshStore,
  loopback,
  storeOptions,
  temporaryFolder,
  testMessage,
} from '../store.fixture.ts';
import type { AppendResult, MessageStore } from '../types.ts';
import { changeMessage } from './change-records.ts';

function send(store: MessageStore, ...bodies: readonly string[]): void {
  const properties = 'KEYS\u0001key\u0002';
  for (const body of bodies) assertAppended(store.append(testMessage({ body: Buffer.from(body), properties })));
  store.writeNow();
}

function deleteTopic(store: MessageStore): AppendResult {
  return assertAppended(store.appendChange({ deletedTopic: 'TopicA' }, loopback));
}

/** Asserts that the queue and the key index have exactly these messages. */
function assertServes(store: MessageStore, bodies: readonly string[]): void {
  const textsOf = (records: readonly Buffer[]) => records.map((record) => String(decodeRecord(record).body));
  assert.deepEqual(textsOf(store.getMessages('TopicA', 0, 0, 32, null).records), bodies);
  assert.deepEqual(textsOf(store.queryByKey('TopicA', 'key', 32, 0, Number.MAX_SAFE_INTEGER)), bodies);
}

function copyLog(master: MessageStore, slave: MessageStore): void {
  slave.appendRaw(slave.maxPhyOffset, master.readRaw(slave.maxPhyOffset, 1 << 20)!);
  slave.writeNow();
}

for (const later of [[], ['new']]) {
  test(`recovery obeys a deletion, with ${later.length} later messages`, async (t) => {
    const root = temporaryFolder(t);
    const store = await openStore(storeOptions(root));
    send(store, 'dead', 'dead');
    deleteTopic(store);
    send(store, ...later);
    assertServes(store, later);
    const crashed = crashCopyOf(t, root);
    await store.close();
    const withoutQueues = crashCopyOf(t, root);
    rmSync(join(withoutQueues, 'consumequeue'), { recursive: true });
    for (const folder of [crashed, root, withoutQueues]) {
      const recovered = await openStore(storeOptions(folder));
      assertServes(recovered, later);
      await recovered.close();
    }
  });
}

test('a queue whose removal did not reach the disk is removed at the next start', async (t) => {
  const root = temporaryFolder(t);
  const first = await openStore(storeOptions(root));
  send(first, 'dead');
  await first.close();
  const before = crashCopyOf(t, root);
  const second = await openStore(storeOptions(root));
  deleteTopic(second);
  await second.close();
  cpSync(join(before, 'consumequeue', 'TopicA'), join(root, 'consumequeue', 'TopicA'), { recursive: true });
  const third = await openStore(storeOptions(root));
  assertServes(third, []);
  await third.close();
});

test('a slave obeys a deletion that it copies later', async (t) => {
  const master = await freshStore(t);
  const slave = await freshStore(t);
  send(master, 'dead', 'dead');
  copyLog(master, slave);
  deleteTopic(master);
  copyLog(master, slave);
  assertServes(slave, []);
});

test('a new master obeys a deletion that is not confirmed yet', async (t) => {
  const master = await freshStore(t);
  const slave = await freshStore(t, { confirmOffsetLimitsDispatch: true });
  send(master, 'dead', 'dead');
  deleteTopic(master);
  copyLog(master, slave);
  slave.truncateIncompleteTail();
  assert.equal(assertAppended(slave.append(testMessage())).queueOffset, 0);
});

test('the truncation of a deletion brings back the messages since the deletion before it', async (t) => {
  const root = temporaryFolder(t);
  const store = await openStore(storeOptions(root));
  send(store, 'dead');
  deleteTopic(store);
  send(store, 'kept', 'kept');
  const { physicalOffset } = deleteTopic(store);
  send(store, 'cut');
  store.truncateTo(physicalOffset);
  send(store, 'next');
  assertServes(store, ['kept', 'kept', 'next']);
  const crashed = await openStore(storeOptions(crashCopyOf(t, root)));
  assertServes(crashed, ['kept', 'kept', 'next']);
  await Promise.all([store.close(), crashed.close()]);
});

test('a message cannot pose as a change', async (t) => {
  const store = await freshStore(t);
  const forged = changeMessage({ deletedTopic: 'TopicA' }, loopback, 0);
  assert.deepEqual([store.append(forged), store.appendBatch([forged])], ['MESSAGE_ILLEGAL', 'MESSAGE_ILLEGAL']);
});
