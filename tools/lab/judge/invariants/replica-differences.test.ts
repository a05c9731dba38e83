import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedDelivery } from './timers.ts';
import { logDifference, queueDifferences, queueEntryDifferences, compareLogBytes } from './replica-differences.ts';
import { epochDifferences } from './epochs.ts';

/** Files of four bytes. An empty text is a file that does not exist. */
const log = (...files: string[]) => ({
  maxOffset: 4 * (files.length - 1) + files.at(-1)!.length,
  segments: files
    .map((text, i) => ({ startOffset: 4 * i, bytes: Buffer.from(text) }))
    .filter(({ bytes }) => bytes.length > 0),
});

/** The commit log offset of each entry, or null for one that is not served. */
const queue = (...places: (number | null)[]) => [
  {
    name: 'T/0',
    minOffset: 0,
    maxOffset: places.length,
    messages: places
      .map((physicalOffset, queueOffset) => ({ physicalOffset, queueOffset }))
      .filter((row) => row.physicalOffset !== null) as TimedDelivery[],
  },
];

test('a log may have grown or expired, but must otherwise equal the master’s', () => {
  const idOf = (files: string[], expiredBelow = 0) =>
    logDifference(compareLogBytes(log('abcd', 'ef'), log(...files)), 7, expiredBelow)?.id;
  assert.deepEqual(
    [idOf(['abcd', 'ef']), idOf(['abcd', 'efg']), idOf(['', 'ef'], 4)],
    [undefined, undefined, undefined],
  );
  assert.deepEqual(
    [idOf(['']), idOf(['abcd', 'e']), idOf(['', 'ef']), idOf(['abcd', 'eX']), idOf(['aX'])],
    ['behind', 'behind', 'gap', 'differs', 'differs'],
  );
});

test('a queue may have what the master got meanwhile, and nothing else', () => {
  const idOf = (places: (number | null)[], expiredBelow = 0) =>
    queueDifferences(queue(10, 20), queue(...places), queue(10, 20, 30), expiredBelow)[0]?.id;
  assert.deepEqual([idOf([10, 20]), idOf([10, 20, 30]), idOf([null, 20], 15)], [undefined, undefined, undefined]);
  assert.deepEqual(
    [idOf([10]), idOf([null, 20]), idOf([10, 21]), idOf([10, 20, 30, null])],
    ['behind', 'gap', 'differs', 'extra'],
  );
  assert.equal(queueDifferences(queue(10, null), queue(10), queue(10, null), 0)[0]?.id, 'extra');
});

test('a replica may lack an empty queue, but none that has had a message', () => {
  for (const differences of [queueDifferences, queueEntryDifferences]) {
    const checkOf = (master: ReturnType<typeof queue>) => differences(master, [], master, 50)[0]?.check;
    assert.deepEqual([queue(), queue(60), queue(null)].map(checkOf), [undefined, 'replica-topics', 'replica-topics']);
  }
});

test('expired queues may end at different offsets, until the master reuses one', () => {
  const idOf = (...places: number[]) => queueDifferences(queue(...places), queue(10, 20), queue(...places), 50)[0]?.id;
  assert.deepEqual([idOf(), idOf(60)], [undefined, 'restarted']);
});

test('a replica that has reused the offsets of an expired queue is named, but not without an expiry', () => {
  const master = [{ ...queue(60)[0]!, minOffset: 5, maxOffset: 6 }];
  const idOf = (expiredBelow: number) => queueDifferences(master, queue(60), master, expiredBelow)[0]?.id;
  assert.deepEqual([idOf(50), idOf(0)], ['restarted', 'extra']);
  // Replicas expire their files separately, so the master may still have the earlier messages.
  const messages = [...queue(10, 20)[0]!.messages, ...queue(60)[0]!.messages];
  const whole = [{ ...queue(10, 20, 60)[0]!, messages }];
  assert.equal(queueDifferences(whole, queue(60), whole, 50)[0]?.id, 'restarted');
  assert.equal(queueDifferences(queue(60, 70), queue(60), queue(60, 70), 50)[0]?.id, 'behind');
});

test('a longer log is a difference, and one kind of difference does not hide another', () => {
  assert.equal(logDifference(compareLogBytes(log('ab'), log('abcd')), 3, 0)?.id, 'extra');
  const master = [...queue(10), { ...queue(20)[0]!, name: 'U/0' }];
  assert.deepEqual(
    queueDifferences(master, queue(null), master, 0).map(({ check, topics }) => `${check} ${topics}`),
    ['replica-queues T', 'replica-topics U'],
  );
});

test('an entry without a message is attributed to the broker that has it', () => {
  const whole = queue(10);
  const damaged = queue(10, null);
  assert.equal(queueDifferences(damaged, whole, damaged, 0)[0]!.isOfMaster, true);
  assert.equal(queueDifferences(whole, damaged, whole, 0)[0]!.isOfMaster, undefined);
});

test('a queue whose entries have moved down differs, although it serves every message', () => {
  const master = queue(null, null, 60, 70);
  assert.equal(queueDifferences(master, [{ ...master[0]!, maxOffset: 3 }], master, 50)[0]?.id, 'differs');
});

test('messages that arrive between two reads do not hide that entries have moved down', () => {
  const before = queue(null, null, 60, 70);
  const after = queue(null, null, 60, 70, 80);
  assert.equal(queueDifferences(before, [{ ...after[0]!, maxOffset: 4 }], after, 50)[0]?.id, 'differs');
});

/** The start offsets of epochs 1, 2 and so on; null for one that is not listed. */
const epochsFrom = (starts: (number | null)[]) =>
  starts.flatMap((startOffset, i) => (startOffset === null ? [] : { epoch: i + 1, startOffset }));

test('epoch lists differ if they assign a byte of the log to different epochs', () => {
  const master = epochsFrom([0, 100, 100, 200]);
  const differs = (slaveStarts: (number | null)[], expiredBelow = 0) =>
    epochDifferences({ own: epochsFrom(slaveStarts), master, logStart: 0, logEnd: 200 }, expiredBelow)[0]?.text;
  assert.equal(differs([0, null, 100]), undefined);
  assert.equal(differs([null, null, 100], 150), undefined);
  assert.equal(differs([0, 100]), 'it has epoch 2 at offset 100, where its master has 3');
  assert.equal(differs([0, null, 90]), 'it has epoch 3 at offset 90, where its master has 1');
  assert.equal(epochDifferences({ own: master, master: master.slice(2), logStart: 0, logEnd: 200 }, 0).length, 1);
  assert.equal(differs([]), 'it has epoch none at offset 0, where its master has 1');
});

test('a slave that serves no messages needs an entry for each message of the master', () => {
  const idOf = (physicalOffsets: number[], expiredBelow = 0) => {
    const copy = { ...queue(...physicalOffsets)[0]!, messages: [], physicalOffsets };
    return queueEntryDifferences(queue(10, 20), [copy], queue(10, 20, 30), expiredBelow)[0]?.id;
  };
  assert.equal(idOf([10, 20]), undefined);
  assert.equal(idOf([10, 20, 30]), undefined);
  assert.equal(idOf([0, 20], 15), undefined);
  assert.equal(idOf([10]), 'behind');
  assert.equal(idOf([10, 10]), 'differs');
  assert.equal(idOf([10, 20, 30, 40]), 'extra');
});
