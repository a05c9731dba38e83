import { test } from 'node:test';
import { withSystemd } from './samples.fixture.ts';
import { executeAndRollBack } from './execution.fixture.ts';

test('the runbook upgrades and rolls back systemd units', async () => {
  await executeAndRollBack(withSystemd);
});
