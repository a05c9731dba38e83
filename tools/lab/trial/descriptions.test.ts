import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ReplicasInfoResponse } from '../../../reference-impl/client/controller-calls.ts';
import { describeControllerRecord, describeNamesrvViews } from './descriptions.ts';
import type { Trial } from './trial.ts';

const servers = ['namesrv-0', 'namesrv-1', 'broker-a-0'].map((name, port) => ({ name, address: `127.0.0.1:${port}` }));
const cluster = { plan: { servers }, addressOf: ({ address }: { address: string }) => address };
const trial = { cluster } as unknown as Trial;

test('NameServers with the same view are described together, and an unknown address is kept as it is', () => {
  const view = { namesrv: '127.0.0.1:0', master: '127.0.0.1:2', slaves: ['127.0.0.1:22'] };
  assert.equal(
    describeNamesrvViews(trial)([view, { ...view, namesrv: '127.0.0.1:1' }]),
    'namesrv-0, namesrv-1 listed broker-a-0 as master and 127.0.0.1:22 as slave',
  );
});

test("the controllers' metadata is described with broker names and epochs", () => {
  const inSyncReplicas = [{ brokerAddress: '127.0.0.1:2' }];
  const record = { masterAddress: null, masterEpoch: 2, syncStateSetEpoch: 3, inSyncReplicas };
  assert.equal(
    describeControllerRecord(trial)(record as unknown as ReplicasInfoResponse),
    'the controllers had no master in epoch 2 and the SyncStateSet {broker-a-0} in epoch 3',
  );
});
