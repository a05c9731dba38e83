import assert from 'node:assert/strict';
import { test } from 'node:test';
import { throughPowerFailures } from '../../simulation/power-failure.fixture.ts';
import { IdentityFiles } from './identity.ts';

test('a claimed or granted broker id survives a power failure', async () => {
  const applied = { clusterName: 'c', brokerName: 'b', brokerId: 2, registerCheckCode: 'here;1' };
  const files = (disk: ConstructorParameters<typeof IdentityFiles>[0]) =>
    new IdentityFiles(disk, '/identity/broker', 'c', 'b');
  await throughPowerFailures(
    ({ disk }) => void files(disk).begin(2, 'here;1'),
    ({ disk }) => {
      assert.deepEqual(files(disk).step(), { next: 'APPLY', applied });
      files(disk).grant(applied);
    },
    ({ disk }) => assert.deepEqual(files(disk).step(), { next: 'DONE', brokerId: 2 }),
  );
});
