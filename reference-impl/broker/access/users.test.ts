import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { systemClock } from '../../base/clock.ts';
import { silentLog } from '../../base/log.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { ExtFields } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker, sendFields } from '../test-broker.fixture.ts';
import { readAclExchanges, replayer } from './recorded.fixture.ts';

const authentication = 'org.apache.rocketmq.auth.authentication';
const authorization = 'org.apache.rocketmq.auth.authorization';
const settings: Partial<BrokerConfig> = {
  brokerClusterName: 'LabCluster',
  authenticationEnabled: true,
  authenticationMetadataProvider: `${authentication}.provider.LocalAuthenticationMetadataProvider`,
  authorizationEnabled: true,
  authorizationMetadataProvider: `${authorization}.provider.LocalAuthorizationMetadataProvider`,
};

const initial: Partial<BrokerConfig> = {
  ...settings,
  initAuthenticationUser: '{"username":"super1","password":"secret of super1"}',
};

/** Returns a function that sends requests signed by `username`, with the password `secret of <username>`. */
function asUser(t: TestContext, lab: TestBroker, username: string) {
  const account = { accessKey: username, secretKey: `secret of ${username}` };
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook, account });
  t.after(() => client.close());
  return (code: number, extFields: ExtFields = {}, body: object | null = null) =>
    client.invoke(lab.address, { code, extFields, body: body && Buffer.from(JSON.stringify(body)) }, 10_000);
}

async function addUser(
  ask: ReturnType<typeof asUser>,
  username: string,
  resource?: string,
  ...actions: string[]
): Promise<void> {
  assert.equal((await ask(RequestCode.AUTH_CREATE_USER, { username }, { password: `secret of ${username}` })).code, 0);
  if (resource === undefined) return;
  const entries = resource.split(',').map((name) => ({ resource: name, actions, decision: 'Allow' }));
  const policies = [{ entries }];
  assert.equal((await ask(RequestCode.AUTH_CREATE_ACL, { subject: `User:${username}` }, { policies })).code, 0);
}

test('users and ACLs are stored and enforced as in Apache RocketMQ 5.3.3', async (t) => {
  await using lab = await startTestBroker('new', {
    ...settings,
    initAuthenticationUser: '{"username":"rocketmq2","password":"12345678"}',
    innerClientAuthenticationCredentials: '{"accessKey":"rocketmq3","secretKey":"12345678"}',
  });
  const play = replayer(t, lab.address);
  for (const recorded of readAclExchanges('users-5.3.3')) {
    assert.deepEqual(await play(recorded), recorded.answer, recorded.name);
  }
});

test('stateful strategies cache their results per connection', async (t) => {
  let aheadMs = 0;
  const clock = { ...systemClock, nowMs: () => systemClock.nowMs() + aheadMs };
  const stateful: Partial<BrokerConfig> = {
    initAuthenticationUser: '{"username":"super1","password":"12345678"}',
    authenticationStrategy: `${authentication}.strategy.StatefulAuthenticationStrategy`,
    authorizationStrategy: `${authorization}.strategy.StatefulAuthorizationStrategy`,
    authenticationWhitelist: '28, 305',
    authorizationWhitelist: '30',
  };
  await using lab = await startTestBroker('new', { ...settings, ...stateful }, undefined, silentLog, clock);
  const play = replayer(t, lab.address);
  for (const recorded of readAclExchanges('stateful-5.3.3')) {
    aheadMs += recorded.delayMs ?? 0;
    assert.deepEqual(await play(recorded), recorded.answer, recorded.name);
  }
});

test('ACL 1.0 accounts are migrated to users', async (t) => {
  await using lab = await startTestBroker('new', {
    ...settings,
    initAuthenticationUser: '{"username":"super1","password":"12345678"}',
    migrateAuthFromV1Enabled: true,
    rocketmqHome: new URL('../../../golden/acl', import.meta.url).pathname,
  });
  const play = replayer(t, lab.address);
  for (const recorded of readAclExchanges('migrated-5.3.3')) {
    assert.deepEqual(await play(recorded), recorded.answer, recorded.name);
  }
});

test('a user without permissions is refused for every request', async (t) => {
  await using lab = await startTestBroker('new', initial);
  await addUser(asUser(t, lab, 'super1'), 'nobody');
  const fields = {
    topic: 'T',
    b: 'T',
    consumerGroup: 'G',
    group: 'G',
    groupName: 'G',
    destGroup: 'G',
    subject: 'User:nobody',
  };
  const ask = asUser(t, lab, 'nobody');
  assert.equal((await ask(4711, fields)).code, 3);
  // These requests name their resources in the body, which is empty here.
  const empty: readonly number[] = [RequestCode.HEART_BEAT, RequestCode.BATCH_ACK_MESSAGE];
  const answered = await Promise.all(
    Object.entries(RequestCode).map(async ([name, code]) => ((await ask(code, fields)).code === 16 ? [] : [name])),
  );
  assert.deepEqual(
    answered.flat(),
    Object.keys(RequestCode).filter((name) => empty.includes(RequestCode[name as never])),
  );
});

test('a user with Get on the cluster cannot change the broker or see passwords', async (t) => {
  await using lab = await startTestBroker('new', initial);
  await addUser(asUser(t, lab, 'super1'), 'viewer', 'Cluster:LabCluster', 'Get');
  const ask = asUser(t, lab, 'viewer');
  const { code, body } = await ask(RequestCode.GET_BROKER_CONFIG);
  assert.equal(code, 0);
  assert.match(String(body), /^initAuthenticationUser=$/m);
  assert.doesNotMatch(String(body), /secret of/);
  for (const change of [RequestCode.UPDATE_BROKER_CONFIG, RequestCode.DELETE_EXPIRED_COMMITLOG, 3001, 3003, 3006, 3008])
    assert.equal((await ask(change, { username: 'x', subject: 'User:viewer' }, {})).code, 16, String(change));
});

test('a user with All on the cluster cannot create, change or become a Super user', async (t) => {
  await using lab = await startTestBroker('new', initial);
  await addUser(asUser(t, lab, 'super1'), 'keeper', 'Cluster:LabCluster', 'All');
  const ask = asUser(t, lab, 'keeper');
  const superUser = { password: 'p', userType: 'Super' };
  assert.equal(
    (await ask(RequestCode.AUTH_CREATE_USER, { username: 'other' }, superUser)).remark,
    'The super user can only be create by super user',
  );
  assert.equal((await ask(RequestCode.AUTH_UPDATE_USER, { username: 'keeper' }, superUser)).code, 1);
  for (const code of [RequestCode.AUTH_UPDATE_USER, RequestCode.AUTH_DELETE_USER])
    assert.equal((await ask(code, { username: 'super1' }, { password: 'p' })).code, 16);
  assert.equal((await ask(RequestCode.AUTH_CREATE_USER, { username: 'other' }, { password: 'p' })).code, 0);
});

test("permission for one topic does not give access by offset to another topic's messages", async (t) => {
  await using lab = await startTestBroker('new', initial);
  const admin = asUser(t, lab, 'super1');
  await addUser(admin, 'reader', 'Topic:own,Group:readers', 'Sub', 'Get');
  const ask = asUser(t, lab, 'reader');
  const codes = async (topic: string) => {
    const { extFields } = await admin(RequestCode.SEND_MESSAGE_V2, sendFields(topic, '', {}), {});
    const offset = String(Number(`0x${extFields!.msgId!.slice(-16)}`));
    const back = { group: 'readers', originTopic: 'own', offset, delayLevel: '0' };
    return [
      (await ask(RequestCode.VIEW_MESSAGE_BY_ID, { topic: 'own', offset })).code,
      (await ask(RequestCode.CONSUMER_SEND_MSG_BACK, back)).code,
    ];
  };
  assert.deepEqual(
    [await codes('own'), await codes('other')],
    [
      [0, 0],
      [16, 16],
    ],
  );
});
