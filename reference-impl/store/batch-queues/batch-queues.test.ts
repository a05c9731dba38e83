import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../open.ts';
import {
  crashCopyOf,
  goldenStore,
  testMessage,
  assertAppended,
  storeOptions,
  temporaryFolder,
} from '../store.fixture.ts';
import type { MessageStore, QueueType, StoreOptions } from '../types.ts';
import { markAsInnerBatch } from './inner-batch.ts';

const batchTopics = new Set(['BT']);
const queueTypeOf = (topic: string): QueueType => (batchTopics.has(topic) ? 'BatchCQ' : 'SimpleCQ');

function open(root: string, more: Partial<StoreOptions> = {}): Promise<MessageStore> {
  return openStore(storeOptions(root, { queueTypeOf, ...more }));
}

function filesOf(root: string, topic = 'BT', queueId = 0): Record<string, string> {
  const folder = join(root, 'batchconsumequeue', topic, String(queueId));
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'hex')]));
}

/** Pulls once and returns the status, the next offset and the base offsets of the records. */
function read(
  store: MessageStore,
  offset: number,
  maxMsgNums = 32,
  topic = 'BT',
): [status: string, next: number, bases: number[]] {
  const { status, nextBeginOffset, records } = store.getMessages(topic, 0, offset, maxMsgNums, null);
  return [status, nextBeginOffset, records.map((record) => decodeRecord(record).queueOffset)];
}

/** Sizes of the inner batches to append. 0 stands for a single message. */
const mixed = [3, 0, 2, 1, 0, 4, 5, 1, 0, 0, 7, 2, 2, 1];

function fill(store: MessageStore, counts: readonly number[], topic = 'BT'): void {
  for (const count of counts) {
    const single = testMessage({ topic, properties: 'UNIQ_KEY\u0001U\u0002' });
    assertAppended(store.append(count === 0 ? single : markAsInnerBatch(single, count)));
  }
  store.writeNow();
}

/** Pulls the whole queue and asserts that every offset appears once and in order. */
function assertWhole(store: MessageStore, topic = 'BT'): void {
  let offset = Math.max(0, store.minOffsetInQueue(topic, 0));
  while (offset < store.maxOffsetInQueue(topic, 0)) {
    const { status, records, nextBeginOffset } = store.getMessages(topic, 0, offset, 8, null);
    assert.equal(status, 'FOUND');
    for (const record of records) {
      const { queueOffset, properties } = decodeRecord(record);
      assert.equal(queueOffset, offset);
      offset += Number(decodeProperties(properties).get('INNER_NUM') ?? 1);
    }
    assert.equal(nextBeginOffset, offset);
  }
}

test('batch queues written by 5.3.3 give the same read results as in 5.3.3', async (t) => {
  const store = await open(goldenStore(t, 'batch-5.3.3'));
  t.after(() => store.close());
  assert.deepEqual([store.minOffsetInQueue('BT', 0), store.maxOffsetInQueue('BT', 0)], [0, 32]);
  assert.deepEqual([store.minOffsetInQueue('BT', 1), store.maxOffsetInQueue('BT', 1)], [-1, 0]);
  assert.deepEqual(read(store, 0, 4), ['FOUND', 3, [0]]);
  assert.deepEqual(read(store, 4)[2][0], 3, 'the batch that holds the message');
  assert.deepEqual(read(store, 20), ['FOUND', 32, [20, 21, 23, 26, 27, 29]]);
  assert.deepEqual(read(store, 33), ['OFFSET_OVERFLOW_BADLY', 32, []]);
  for (const boundary of ['LOWER', 'UPPER'] as const) {
    assert.deepEqual(
      [0, Infinity].map((at) => store.offsetByTime('BT', 0, at, boundary)),
      [0, 29],
    );
  }
  assert.equal(decodeRecord(store.queryByKey('BT', 'BATCH2', 9, 0, Infinity)[0]!).queueOffset, 3);
  assertWhole(store);
});

test('batch queue files rebuilt from the commit log are byte-identical to those of 5.3.3', async (t) => {
  const root = goldenStore(t, 'batch-5.3.3');
  const written = filesOf(root);
  rmSync(join(root, 'batchconsumequeue'), { recursive: true });
  await (await open(root)).close();
  assert.deepEqual(filesOf(root), written);
});

test('inner batches and single messages share a queue, before and after a restart', async (t) => {
  const root = temporaryFolder(t);
  let store = await open(root);
  fill(store, mixed);
  const end = mixed.reduce((sum, count) => sum + (count || 1), 0);
  for (const stop of ['exit', 'crash', 'exit'] as const) {
    assert.equal(store.maxOffsetInQueue('BT', 0), end);
    assertWhole(store);
    const left = stop === 'crash' ? crashCopyOf(t, root) : root;
    await store.close();
    store = await open(left);
  }
  fill(store, [2]);
  assert.deepEqual(read(store, end), ['FOUND', end + 2, [end]]);
  await store.close();
});

test('truncation removes whole batches, and their queue offsets are reused', async (t) => {
  const store = await open(temporaryFolder(t));
  t.after(() => store.close());
  fill(store, mixed);
  const { records } = store.getMessages('BT', 0, 4, 1, null);
  const { physicalOffset, queueOffset } = decodeRecord(records[0]!);
  store.truncateTo(physicalOffset);
  assert.equal(store.maxOffsetInQueue('BT', 0), queueOffset);
  fill(store, [9]);
  assert.deepEqual(read(store, queueOffset), ['FOUND', queueOffset + 9, [queueOffset]]);
  assertWhole(store);
});

test("a slave that learns a topic's queue type late ends up with the same queue files as its master", async (t) => {
  const masterRoot = temporaryFolder(t);
  const slaveRoot = temporaryFolder(t);
  const master = await open(masterRoot);
  fill(master, [0, ...mixed]);
  let isKnown = false;
  const slave = await open(slaveRoot, { queueTypeOf: (topic) => (isKnown ? queueTypeOf(topic) : null) });
  slave.appendRaw(0, master.readRaw(0, master.maxPhyOffset)!);
  slave.writeNow();
  isKnown = true;
  slave.settleQueueTypes();
  assertWhole(slave);
  await Promise.all([master.close(), slave.close()]);
  assert.deepEqual(filesOf(slaveRoot), filesOf(masterRoot));
  assert.ok(!existsSync(join(slaveRoot, 'consumequeue/BT')), 'with both, RocketMQ would not start');
});

test('an inner batch is rejected for an ordinary topic or if it has more than 32767 messages', async (t) => {
  const store = await open(temporaryFolder(t));
  t.after(() => store.close());
  assert.equal(store.append(markAsInnerBatch(testMessage(), 2)), 'MESSAGE_ILLEGAL');
  assert.equal(store.append(markAsInnerBatch(testMessage({ topic: 'BT' }), 32768)), 'MESSAGE_ILLEGAL');
});
