import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rehearseThirdReplica } from './add-replica.fixture.ts';

const settings = {
  authenticationEnabled: true,
  authorizationEnabled: true,
  authenticationMetadataProvider:
    'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
  authorizationMetadataProvider: 'org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider',
  initAuthenticationUser: '{"username":"admin","password":"example-only"}',
  innerClientAuthenticationCredentials: '{"accessKey":"admin","secretKey":"example-only"}',
};

test('a replica joins an upgraded group with users, which then survives a disconnected master', async (t) => {
  const { steps, failover, wayBack } = await rehearseThirdReplica(
    t,
    ['--from', 'reference:new', '--profile', 'compressed'],
    true,
    { settings },
  );
  assert.equal(steps.length, 6);
  assert.equal(wayBack?.failure, null);
  assert.partialDeepStrictEqual(failover?.disconnected, [{ groups: ['broker-a'], lost: 0 }]);
});
