import { test } from 'node:test';
import { withCompose } from './samples.fixture.ts';
import { executeAndRollBack } from './execution.fixture.ts';

test('the runbook upgrades and rolls back a Compose cluster, without message loss', async () => {
  await executeAndRollBack(withCompose);
});
