import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseReplicasInfo } from './controller-calls.ts';

test('the SyncStateSet responses of 5.0.0 and of later releases are parsed alike', () => {
  const election = { masterAddress: 'a:1', masterEpoch: 2, syncStateSetEpoch: 3 };
  const members = [{ address: 'a:1', brokerId: 0 }];
  const first = parseReplicasInfo({ inSyncStateTable: { 'broker-a': { ...election, inSyncMembers: members } } });
  const later = parseReplicasInfo({
    replicasInfoTable: { 'broker-a': { ...election, inSyncReplicas: members, notInSyncReplicas: [] } },
  });
  assert.deepEqual(first, later);
  assert.deepEqual(
    first.get('broker-a')!.inSyncReplicas.map(({ brokerAddress }) => brokerAddress),
    ['a:1'],
  );
});
