import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../../base/random.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../open.ts';
import { crashCopyOf, testMessage, assertAppended, storeOptions, temporaryFolder } from '../store.fixture.ts';
import type { MessageStore } from '../types.ts';
import { markAsInnerBatch } from './inner-batch.ts';

interface Expected {
  readonly physicalOffset: number;
  readonly base: number;
  readonly count: number;
}

function assertSame(store: MessageStore, expected: readonly Expected[], seed: number): void {
  const last = expected.at(-1);
  const end = last === undefined ? 0 : last.base + last.count;
  assert.equal(store.maxOffsetInQueue('BT', 0), end, `seed ${seed}`);
  const found: Expected[] = [];
  for (let offset = 0; offset < end;) {
    const { records, nextBeginOffset } = store.getMessages('BT', 0, offset, 32, null);
    assert.ok(nextBeginOffset > offset, `seed ${seed}: nothing at ${offset}`);
    offset = nextBeginOffset;
    for (const record of records) {
      const { physicalOffset, queueOffset, properties } = decodeRecord(record);
      found.push({
        physicalOffset,
        base: queueOffset,
        count: Number(decodeProperties(properties).get('INNER_NUM') ?? 1),
      });
    }
  }
  assert.deepEqual(found, expected, `seed ${seed}`);
}

for (const seed of testVariants([...Array.from({ length: 10 }).keys()])) {
  test(`seed ${seed}: a batch queue matches the model through random appends, truncations, restarts and crashes`, async (t) => {
    const random = seededRandom(seed);
    const open = (root: string) => openStore(storeOptions(root, { queueTypeOf: () => 'BatchCQ' }));
    let root = temporaryFolder(t);
    let store = await open(root);
    let expected: Expected[] = [];
    for (let step = 0; step < 60; step++) {
      const choice = random.int(10);
      if (choice < 7) {
        for (let i = random.int(60); i >= 0; i--) {
          const count = random.int(6);
          const single = testMessage({ topic: 'BT', properties: 'UNIQ_KEY\u0001U\u0002' });
          const { physicalOffset, queueOffset } = assertAppended(
            store.append(count === 0 ? single : markAsInnerBatch(single, count)),
          );
          expected.push({ physicalOffset, base: queueOffset, count: count || 1 });
        }
        store.writeNow();
      } else if (choice === 7 && expected.length > 0) {
        const kept = random.int(expected.length);
        store.truncateTo(expected[kept]!.physicalOffset);
        expected = expected.slice(0, kept);
      } else {
        const left = choice === 8 ? crashCopyOf(t, root) : root;
        await store.close();
        root = left;
        store = await open(root);
      }
      assertSame(store, expected, seed);
    }
    await store.close();
  });
}
