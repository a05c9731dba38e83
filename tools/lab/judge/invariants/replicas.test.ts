import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { correctRun } from './correct-run.fixture.ts';
import type { ReplicaLog } from '../history/ledger.ts';
import {
  checkAcknowledgedInSyncReplicas,
  checkConfirmOffsetMonotone,
  checkMasterEpochMonotone,
  checkOneMasterPerEpoch,
} from './replicas.ts';
import { checkEpochsEqual } from './epochs.ts';

const texts = (found: { text: string }[]) => found.map((violation) => violation.text).join('\n');

test("every replica's log must contain the acknowledged messages from its start offset on", () => {
  const { log } = correctRun(7, 60);
  const keys = new Set(log.map((row) => row.key));
  const replica = (brokerId: number, held: ReadonlySet<string>, startOffset = 0): ReplicaLog => ({
    brokerName: 'broker-a',
    brokerId,
    address: `127.0.0.1:${10911 + brokerId}`,
    startOffset,
    keys: held,
  });
  const { key: lost, physicalOffset } = log[0]!;
  const lacking = new Set([...keys].filter((key) => key !== lost));
  const check = (...logs: ReplicaLog[]) => checkAcknowledgedInSyncReplicas(log, logs);
  assert.deepEqual(check(replica(1, keys)), []);
  assert.match(texts(check(replica(1, keys), replica(2, lacking))), new RegExp(`missing in member 2 .*"${lost}"`));
  assert.deepEqual(check({ ...replica(2, lacking), brokerName: 'broker-b' }), []);
  assert.equal(check(replica(2, lacking, physicalOffset)).length, 1);
  assert.deepEqual(check(replica(2, lacking, physicalOffset + 1)), []);
});

test('two masters in one epoch, and a decreasing epoch, are reported', async () => {
  const epochs = fc.array(fc.integer({ min: 0, max: 3 }), { minLength: 2, maxLength: 50 });
  await fc.assert(
    fc.property(epochs, (steps) => {
      let masterEpoch = 1;
      const observations = steps.map((step, seenMs) => {
        masterEpoch += step;
        return { brokerName: 'b', masterEpoch, masterAddress: `10.0.0.1:${masterEpoch}`, seenMs, source: 'controller' };
      });
      assert.deepEqual(checkOneMasterPerEpoch(observations), []);
      assert.deepEqual(checkMasterEpochMonotone(observations), []);
      const last = observations.at(-1)!;
      assert.match(texts(checkOneMasterPerEpoch([...observations, { ...last, masterAddress: 'other:1' }])), /other:1/);
      assert.match(
        texts(checkMasterEpochMonotone([...observations, { ...last, masterEpoch: 0 }])),
        /master epoch of .* decreased/,
      );
    }),
  );
});

test('a confirm offset may decrease across master epochs, but not within one', () => {
  const sample = (masterEpoch: number, confirmOffset: number) => ({ address: 'a:1', masterEpoch, confirmOffset });
  assert.deepEqual(checkConfirmOffsetMonotone([sample(1, 5), sample(1, 9), sample(2, 7), sample(2, 7)]), []);
  assert.match(
    texts(checkConfirmOffsetMonotone([sample(1, 9), sample(2, 3), sample(1, 8)])),
    /"confirmOffset":9.*"confirmOffset":8/,
  );
});

test('a slave may lack the newest epoch only while that is empty', () => {
  const isEqual = (maxOffset: number, ...lists: Record<number, number>[]) => {
    const epochsOf = (starts: Record<number, number>) =>
      Object.entries(starts).map(([epoch, startOffset]) => ({ epoch: Number(epoch), startOffset }));
    const replicas = lists.map((starts, i) => ({ address: `a:${i}`, epochs: epochsOf(starts), maxOffset }));
    return checkEpochsEqual(replicas, 'a:0').length === 0;
  };
  const master = { 1: 0, 5: 700, 9: 900 };
  assert.equal(isEqual(900, master, { 1: 0, 5: 700 }), true);
  assert.equal(isEqual(900, { 1: 0, 5: 700 }, master), false);
  assert.equal(isEqual(901, master, { 1: 0, 5: 700 }), false);
  const others: Record<number, number>[] = [
    { 1: 0 },
    { 1: 5, 5: 700 },
    { 1: 0, 5: 700, 8: 900 },
    { 1: 0, 5: 700, 8: 800 },
  ];
  for (const other of others) assert.equal(isEqual(900, master, other), false, JSON.stringify(other));
});

test('replicas whose epoch lists or log ends differ are reported', () => {
  const history = {
    address: 'a:1',
    epochs: [
      { epoch: 1, startOffset: 0 },
      { epoch: 3, startOffset: 700 },
    ],
    maxOffset: 900,
  };
  const shorter = { ...history, address: 'b:1', epochs: [{ epoch: 3, startOffset: 800 }] };
  assert.deepEqual(checkEpochsEqual([history, { ...history, address: 'b:1' }]), []);
  assert.deepEqual(checkEpochsEqual([history, shorter]), []);
  assert.equal(checkEpochsEqual([history, { ...history, maxOffset: 901 }]).length, 1);
  assert.equal(
    checkEpochsEqual([
      history,
      {
        ...history,
        epochs: [
          { epoch: 2, startOffset: 0 },
          { epoch: 3, startOffset: 700 },
        ],
      },
    ]).length,
    1,
  );
  assert.equal(
    checkEpochsEqual([
      history,
      {
        ...history,
        epochs: [
          { epoch: 1, startOffset: 0 },
          { epoch: 3, startOffset: 701 },
        ],
      },
    ]).length,
    1,
  );
  assert.equal(checkEpochsEqual([{ ...history, epochs: [] }, history]).length, 1);
});
