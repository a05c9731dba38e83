import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../open.ts';
import { testMessage, assertAppended, storeOptions, temporaryFolder } from '../store.fixture.ts';
import type { MessageStore } from '../types.ts';

const open = (root: string) => openStore(storeOptions(root, { lightQueues: true }));

function bodies(store: MessageStore, queue: string): string[] {
  return store.getMessages(queue, 0, 0, 32, null).records.map((record) => decodeRecord(record).body.toString());
}

function put(store: MessageStore, body: string, properties: Readonly<Record<string, string>>, more = {}) {
  const text = encodeProperties(Object.entries(properties), 'new');
  return assertAppended(store.append({ ...testMessage(), body: Buffer.from(body), properties: text, ...more }));
}

test('a message appears in every light queue that it names, including after a restart and a truncation', async (t) => {
  const root = temporaryFolder(t);
  let store = await open(root);
  put(store, 'm0', { INNER_MULTI_DISPATCH: '%LMQ%a,%LMQ%b', KEYS: 'k' });
  const { physicalOffset, endOffset } = put(store, 'm1', { INNER_MULTI_DISPATCH: 'Other,%LMQ%a,%LMQ%../a' });
  put(store, 'm2', { INNER_MULTI_DISPATCH: '%LMQ%b', INNER_MULTI_QUEUE_OFFSET: '0' });
  put(store, 'back', { INNER_MULTI_DISPATCH: '%LMQ%a' }, { topic: '%RETRY%G' });
  put(store, 'direct', {}, { topic: '%LMQ%a', queueId: 0 });
  const text = encodeProperties(
    Object.entries({ INNER_MULTI_DISPATCH: '%LMQ%b', INNER_MULTI_QUEUE_OFFSET: '0' }),
    'new',
  );
  store.appendBatch([{ ...testMessage(), properties: text }]);
  store.writeNow();
  assert.deepEqual(
    [bodies(store, '%LMQ%a'), bodies(store, '%LMQ%b')],
    [
      ['m0', 'm1', 'direct'],
      ['m0', 'm2'],
    ],
  );
  const properties = decodeProperties(decodeRecord(store.lookMessage(physicalOffset)!).properties);
  assert.deepEqual(
    [properties.get('INNER_MULTI_DISPATCH'), properties.get('INNER_MULTI_QUEUE_OFFSET')],
    ['%LMQ%a', '1'],
  );
  assert.equal(store.getMessages('Other', 0, 0, 1, null).status, 'NO_MATCHED_LOGIC_QUEUE');
  await store.close();
  store = await open(root);
  assert.deepEqual(bodies(store, '%LMQ%a'), ['m0', 'm1', 'direct']);
  store.truncateTo(endOffset);
  put(store, 'm3', { INNER_MULTI_DISPATCH: '%LMQ%a,%LMQ%b,%LMQ%c' });
  store.writeNow();
  assert.deepEqual(
    ['%LMQ%a', '%LMQ%b', '%LMQ%c'].map((queue) => bodies(store, queue)),
    [['m0', 'm1', 'm3'], ['m0', 'm3'], ['m3']],
  );
  await store.close();
});

test('a light queue name that is too long for a directory does not stop the store', async (t) => {
  const root = temporaryFolder(t);
  const store = await open(root);
  put(store, 'm0', { INNER_MULTI_DISPATCH: `%LMQ%a,%LMQ%${'a'.repeat(251)}` });
  await store.close();
  assert.equal(existsSync(join(root, 'abort')), false);
});

test('a new master accounts for undispatched messages when it assigns light queue offsets', async (t) => {
  const options = { lightQueues: true, confirmOffsetLimitsDispatch: true };
  const store = await openStore(storeOptions(temporaryFolder(t), options));
  for (const body of ['m0', 'm1']) put(store, body, { INNER_MULTI_DISPATCH: '%LMQ%a' });
  store.writeNow();
  assert.deepEqual(bodies(store, '%LMQ%a'), []);
  store.countQueues();
  store.setConfirmOffset(put(store, 'm2', { INNER_MULTI_DISPATCH: '%LMQ%a' }).endOffset);
  store.writeNow();
  assert.deepEqual(bodies(store, '%LMQ%a'), ['m0', 'm1', 'm2']);
  await store.close();
});
