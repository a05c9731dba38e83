import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rehearseThirdReplica } from './add-replica.fixture.ts';
test('a replica joins an upgraded group, which then survives a disconnected master', async (t) => {
  const { failover, wayBack } = await rehearseThirdReplica(
    t,
    ['--from', 'reference:new', '--profile', 'compressed'],
    true,
  );
  assert.equal(wayBack?.failure, null);
  assert.partialDeepStrictEqual(failover?.disconnected, [{ groups: ['broker-a'], lost: 0 }]);
});
