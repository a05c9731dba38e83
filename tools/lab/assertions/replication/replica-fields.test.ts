import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ReplicaExtent, replicaFields } from './replica-fields.ts';

function replica(starts: readonly number[], minOffset: number, maxOffset: number): ReplicaExtent {
  return { epochList: starts.map((startOffset, i) => ({ epoch: i + 1, startOffset })), minOffset, maxOffset };
}

const besideMaster = (slave: ReplicaExtent) => replicaFields([replica([0, 500], 300, 900), slave]);

test('a missing epoch differs from an epoch with another start', () => {
  assert.deepEqual(besideMaster(replica([0], 0, 900)), { epochs: 'incomplete', logs: 'same end' });
  assert.equal(besideMaster(replica([0, 400], 0, 900)).epochs, 'conflicting');
});

test('logs are disjoint only if one ends before the other begins', () => {
  assert.deepEqual(besideMaster(replica([0, 500], 0, 300)), { epochs: 'equal', logs: 'different ends' });
  assert.equal(besideMaster(replica([0, 500], 0, 299)).logs, 'disjoint');
});
