import { test } from 'node:test';
import { executeAndRollBack } from '../stand-ins/execution.fixture.ts';
import { deletingClaims, onControlPlane, withDledger, withFixedRoles } from './sites.fixture.ts';

test('the runbook upgrades and rolls back StatefulSets with fixed roles', onControlPlane, async () => {
  await executeAndRollBack(withFixedRoles);
});

test('the runbook keeps the claims of StatefulSets that delete them on scale-down', onControlPlane, async () => {
  await executeAndRollBack(deletingClaims);
});

test('the runbook upgrades and rolls back a DLedger group in one StatefulSet', onControlPlane, async () => {
  await executeAndRollBack(withDledger);
});
