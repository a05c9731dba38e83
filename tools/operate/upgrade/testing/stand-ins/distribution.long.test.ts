import { test } from 'node:test';
import { distributionsInControllerMode, withDistributions } from './samples.fixture.ts';
import { executeAndRollBack } from './execution.fixture.ts';

test('the runbook upgrades and rolls back binary distributions with fixed roles', async () => {
  await executeAndRollBack(withDistributions);
});

test('the runbook upgrades and rolls back binary distributions in controller mode', async () => {
  await executeAndRollBack(distributionsInControllerMode);
});
