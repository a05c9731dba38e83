import { test } from 'node:test';
import { composeToControllerMode } from './samples.fixture.ts';
import { executeAndRollBack } from './execution.fixture.ts';

test('the runbook migrates a cluster to controller mode and rolls it back, without message loss', async () => {
  await executeAndRollBack(composeToControllerMode);
});
