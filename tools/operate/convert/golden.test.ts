import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { decodeProperties } from '../../../reference-impl/message/properties.ts';
import { decodeRecord } from '../../../reference-impl/message/record.ts';
import { openStore } from '../../../reference-impl/store/open.ts';
import { storeOptions } from '../../../reference-impl/store/store.fixture.ts';
import type { MessageStore } from '../../../reference-impl/store/types.ts';
import {
  contents,
  convertQuietly,
  expectedContentsOf,
  goldenGroups,
  newConf,
  type RecordColumns,
  temporaryFolder,
  unpack,
} from './convert.fixture.ts';

function keysAt(store: MessageStore, topic: string, queue: number, offset: number): string {
  const found = store.getMessages(topic, queue, offset, 1, null);
  assert.equal(found.status, 'FOUND', `${topic}/${queue}/${offset}`);
  return decodeProperties(decodeRecord(found.records[0]!).properties).get('KEYS') ?? '';
}

for (const group of goldenGroups) {
  test(`${group}: all members become the same store, which has every message at its offset`, async (t) => {
    const folder = temporaryFolder(t);
    const stores = unpack(group, folder);
    const before = stores.map(contents);
    const to = path.join(folder, 'new');
    await convertQuietly({ stores, to, conf: newConf(folder) });
    assert.deepEqual(stores.map(contents), before);
    const results = ['n0', 'n1', 'n2'].map((id) => contents(path.join(to, id)));
    assert.deepEqual(results[1], results[0]);
    assert.deepEqual(results[2], results[0]);

    const { entries, plain, queueEnds, toldStored } = expectedContentsOf(group);
    const store = await openStore(storeOptions(path.join(to, 'n0')));
    t.after(() => store.close());
    const records = [
      ...(plain?.records ?? []).map((row) => row.slice(2) as RecordColumns),
      ...entries.map((row) => row.slice(4) as RecordColumns),
    ];
    for (const [topic, queue, offset, key, tx] of records) {
      if (tx === 'prepared' || tx === 'rollback') continue;
      assert.equal(keysAt(store, topic, queue, offset), key);
      for (const singleKey of key.split(' ').filter(Boolean)) {
        assert.ok(store.queryByKey(topic, singleKey, 64, 0, Infinity).length > 0, `${topic} ${singleKey}`);
      }
    }
    const ends = Array.from(store.queues(), ({ topic, queueId }) => [
      `${topic}/${queueId}`,
      store.maxOffsetInQueue(topic, queueId),
    ]);
    assert.deepEqual(Object.fromEntries(ends), queueEnds);
    for (const [topic, queue, offset] of toldStored) assert.ok(store.maxOffsetInQueue(topic, queue) > offset);
  });
}
