import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../open.ts';
import { testMessage, storeOptions, temporaryFolder } from '../store.fixture.ts';

test('reads from disk return the right messages, and retained records are not overwritten by later reads', async (t) => {
  const sizes = { mappedFileSizeCommitLog: 5_000_000, mappedFileSizeConsumeQueue: 6000 };
  const options = storeOptions(temporaryFolder(t), sizes);
  const queues = 3;
  const perQueue = 1000;
  const bodyOf = (queueId: number, offset: number) => Buffer.alloc(4000, `${queueId} ${offset} `);
  const written = await openStore(options);
  for (let i = 0; i < queues * perQueue; i++) {
    const queueId = i % queues;
    const offset = Math.floor(i / queues);
    assert.equal(typeof written.append(testMessage({ queueId, body: bodyOf(queueId, offset) })), 'object');
  }
  await written.close();

  // Reopen the store so that all reads come from disk.
  const store = await openStore(options);
  t.after(() => store.close());
  const kept: { readonly record: Buffer; readonly body: Buffer }[] = [];
  /** The next offset of each queue. The queues are read twice, at different speeds. */
  const next = [0, 0, 0];
  for (let turn = 0; next.some((offset) => offset < 2 * perQueue); turn++) {
    const queueId = turn % queues;
    const offset = next[queueId]! % perQueue;
    const isKept = turn % 7 === 0;
    const { records } = store.getMessages('TopicA', queueId, offset, 8 + 12 * queueId, null, isKept);
    assert.ok(records.length > 0);
    for (const [i, record] of records.entries()) {
      const body = bodyOf(queueId, offset + i);
      assert.ok(body.equals(decodeRecord(record).body), `queue ${queueId}, offset ${offset + i}`);
      if (isKept && i === 0) kept.push({ record, body });
    }
    next[queueId]! += records.length;
  }
  assert.ok(kept.length > 50);
  for (const { record, body } of kept) assert.ok(body.equals(decodeRecord(record).body));
});
