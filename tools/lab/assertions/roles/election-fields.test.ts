import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ReplicaIdentity } from '../../../../reference-impl/client/controller-calls.ts';
import { electionFields } from './election-fields.ts';

function replica(brokerAddress: string, alive: boolean): ReplicaIdentity {
  return { brokerName: 'broker-a', brokerId: 1, brokerAddress, alive };
}

function fieldsOf(masterAddress: string | null, inSync: ReplicaIdentity[], outOfSync: ReplicaIdentity[] = []) {
  const epochs = { masterBrokerId: null, masterEpoch: 1, syncStateSetEpoch: 1 };
  return electionFields({ ...epochs, masterAddress, inSyncReplicas: inSync, notInSyncReplicas: outOfSync }, 'lost');
}

test('the fields tell a master that counts as alive from a missing election and a missing candidate', () => {
  assert.deepEqual(fieldsOf('lost', [replica('lost', true), replica('other', false)]), {
    recordedMaster: 'lost master',
    lostMaster: 'alive',
    candidate: 'none',
  });
  assert.deepEqual(fieldsOf(null, [replica('lost', false)], [replica('other', true)]), {
    recordedMaster: 'none',
    lostMaster: 'dead',
    candidate: 'out of sync',
  });
  assert.deepEqual(fieldsOf('other', [replica('other', true)], [replica('lost', true)]), {
    recordedMaster: 'another',
    lostMaster: 'alive',
    candidate: 'in sync',
  });
});
