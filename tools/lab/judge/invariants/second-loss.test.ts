import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Delivery, ReplicaLog } from '../history/ledger.ts';
import { findMessagesLackedAfterRejoin } from './second-loss.ts';

const master = '127.0.0.1:1';
const joined = '127.0.0.1:2';
const keys = ['before-0', 'before-1', 'after-0', 'after-1'];
const confirmed = keys.map(
  (key, i) => ({ key, brokerName: 'a', address: master, physicalOffset: 100 * i }) as Delivery,
);

function lossOf(heldByMaster: readonly string[], heldByOther: readonly string[]) {
  const log = (address: string, held: readonly string[]): ReplicaLog => {
    return { brokerName: 'a', brokerId: 1, address, startOffset: 0, keys: new Set(held) };
  };
  const replicas = [log(master, heldByMaster), log(joined, heldByOther)];
  const { lacked, violations } = findMessagesLackedAfterRejoin({ confirmed, owed: confirmed.slice(0, 2), replicas });
  return { lacked: lacked.map(({ key }) => key), violations: violations.map(({ text }) => text.split(':')[0]) };
}

test('an old master may lack messages that the new one acknowledged, but no earlier ones', () => {
  assert.deepEqual(lossOf(keys, keys), { lacked: [], violations: [] });
  assert.deepEqual(lossOf(keys, keys.slice(0, 2)), { lacked: ['after-0', 'after-1'], violations: [] });
  const { lacked, violations } = lossOf(keys, ['before-1', 'after-0']);
  assert.deepEqual([lacked, violations.length], [['after-1'], 1]);
  assert.match(violations[0]!, /^1 acknowledged messages are missing in member 1 \(127\.0\.0\.1/);
});

test("a message that is missing from the master's own log is a violation", () => {
  const { lacked, violations } = lossOf(keys.slice(0, 3), keys);
  assert.deepEqual([lacked, violations.length], [[], 1]);
});
