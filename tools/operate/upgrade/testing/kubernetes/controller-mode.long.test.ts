import { test } from 'node:test';
import { executeAndRollBack } from '../stand-ins/execution.fixture.ts';
import { inControllerMode, inOneSet, onControlPlane, withRollingUpdates } from './sites.fixture.ts';

test('the runbook upgrades and rolls back StatefulSets in controller mode', onControlPlane, async () => {
  await executeAndRollBack(inControllerMode);
});

test('the runbook restarts one pod at a time although the manifest names RollingUpdate', onControlPlane, async () => {
  await executeAndRollBack(withRollingUpdates);
});

test('the runbook delivers a new setting to brokers that share a StatefulSet', onControlPlane, async () => {
  await executeAndRollBack(inOneSet);
});
