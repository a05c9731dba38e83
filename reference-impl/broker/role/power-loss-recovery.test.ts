import assert from 'node:assert/strict';
import { test } from 'node:test';
import { silentLog } from '../../base/log.ts';
import { PowerLossRecovery } from './power-loss-recovery.ts';

/** Whether a replica that lost power asks to end the epoch of another master, if unclean elections are allowed. */
async function endsEpoch(isAlive: boolean): Promise<boolean> {
  let isAsked = false;
  const calls = {
    replicas: async () => ({ masterEpoch: 1, replicas: [{ brokerId: 1, isMaster: true, isAlive }] }),
    electsUncleanMaster: async () => true,
    async endMasterEpoch() {
      isAsked = true;
      return false;
    },
  };
  const dependencies = { store: { tail: { mayBeLost: true } }, log: silentLog };
  await new PowerLossRecovery(dependencies as never, {} as never).attempt(calls as never, 2);
  return isAsked;
}

test('a replica that lost power leaves a living master alone, and takes over from a dead one', async () => {
  assert.deepEqual([await endsEpoch(true), await endsEpoch(false)], [false, true]);
});
