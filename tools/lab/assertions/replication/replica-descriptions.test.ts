import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeEpochDifferences, describeMessageDifferences } from './replica-descriptions.ts';

const history = (name: string, maxOffset: number, ...starts: number[]) => ({
  server: { name },
  maxOffset,
  epochList: starts.map((startOffset, i) => ({ epoch: i + 1, startOffset })),
});

test('histories are described by what differs: epochs, log ends, or both', () => {
  assert.equal(
    describeEpochDifferences([history('a', 9, 0), history('b', 7, 0)]),
    'with equal epochs the logs ended at 9 on a, 7 on b',
  );
  assert.equal(
    describeEpochDifferences([history('a', 9, 0, 5), history('b', 9, 0, 6)]),
    'the epoch lists differed from entry 2 on (a had epoch 2 from 5; b had epoch 2 from 6)',
  );
  assert.equal(
    describeEpochDifferences([history('a', 9, 0, 5), history('b', 7, 0)]),
    'the epoch lists differed from entry 2 on (a had epoch 2 from 5; b had no epoch), and the logs ended at 9 on a, 7 on b',
  );
});

test('a description names only the messages in which replicas differ', () => {
  const describe = describeMessageDifferences([{ name: 'a' }, { name: 'b' }, { name: 'c' }]);
  assert.equal(describe([['0/0 x'], ['0/0 x'], ['0/0 x', '0/1 y']]), 'only c returned 0/1 y');
});
