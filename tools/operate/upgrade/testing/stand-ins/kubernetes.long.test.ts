import { test } from 'node:test';
import { operatorInControllerMode, withKubernetes, withOperator } from './samples.fixture.ts';
import { executeAndRollBack } from './execution.fixture.ts';

test('the runbook upgrades and rolls back StatefulSets', async () => {
  await executeAndRollBack(withKubernetes);
});

test('the runbook upgrades and rolls back pods of the RocketMQ operator', async () => {
  await executeAndRollBack(withOperator);
});

test('the runbook upgrades and rolls back pods of the RocketMQ operator in controller mode', async () => {
  await executeAndRollBack(operatorInControllerMode);
});
