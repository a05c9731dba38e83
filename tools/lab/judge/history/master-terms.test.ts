import assert from 'node:assert/strict';
import { test } from 'node:test';
import { masterTerms } from './master-terms.ts';

test('a master that was elected and failed between two polls has a term, and no other member does', () => {
  const mastersWith = (inSync: string[]) => {
    const record = { kind: 'record', controller: 'c', group: 'g', syncStateSetEpoch: 1 } as const;
    const first = { ...record, atMs: 1, masterEpoch: 1, master: 'a', inSync: ['a', 'b'] };
    return masterTerms([first, { ...record, atMs: 2, masterEpoch: 3, master: null, inSync }], 'g').map(
      ({ broker }) => broker,
    );
  };
  assert.deepEqual([['b'], ['a'], ['b', 'a']].map(mastersWith), [['a', 'b'], ['a'], ['a']]);
});
