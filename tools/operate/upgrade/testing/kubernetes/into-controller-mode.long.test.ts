import { test } from 'node:test';
import { executeAndRollBack } from '../stand-ins/execution.fixture.ts';
import { intoControllerMode, onControlPlane } from './sites.fixture.ts';

test('the runbook migrates StatefulSets to controller mode and rolls them back', onControlPlane, async () => {
  await executeAndRollBack(intoControllerMode, { processes: ['broker-a-master-0', 'broker-a-slave-0'] });
});
