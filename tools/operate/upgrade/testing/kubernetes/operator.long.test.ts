import { test } from 'node:test';
import { executeAndRollBack } from '../stand-ins/execution.fixture.ts';
import { onControlPlane, operatorInControllerMode, withOperator } from './sites.fixture.ts';

test('the runbook upgrades and rolls back pods of the RocketMQ operator', onControlPlane, async () => {
  await executeAndRollBack(withOperator);
});

test(
  "the runbook upgrades and rolls back the RocketMQ operator's pods in controller mode",
  onControlPlane,
  async () => {
    await executeAndRollBack(operatorInControllerMode);
  },
);
