import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Settings } from '../../base/input/settings-file.ts';
import { countReplicationShortfalls, type MissingCopies } from './broken-promises.ts';
import { allAck, begins, first, record, second } from './history/timeline.fixture.ts';

function countsOf(when: MissingCopies['when'], atMs: number, settings: Settings): number[] {
  const group = { name: 'broker-a', history: [begins, record(10_000, first, 1, first)], size: 2, settings };
  return Object.values(countReplicationShortfalls([{ when, atMs, lacking: [second] }], group));
}

test('a missing copy breaks a promise only if the settings or the SyncStateSet required it', () => {
  assert.deepEqual(countsOf('acknowledged', 5_000, allAck), [1, 0, 0]);
  assert.deepEqual(countsOf('acknowledged', 9_800, allAck), [0, 0, 0]);
  assert.deepEqual(countsOf('acknowledged', 5_000, {}), [0, 0, 0]);
  assert.deepEqual(countsOf('acknowledged', 15_000, { inSyncReplicas: 2 }), [0, 1, 0]);
  assert.deepEqual(countsOf('delivered', 5_000, {}), [0, 0, 1]);
  assert.deepEqual(countsOf('delivered', 15_000, {}), [0, 0, 0]);
});
