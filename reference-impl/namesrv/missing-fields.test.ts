import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RequestCode } from '../remoting/codes.ts';
import { parseFastjson } from '../base/fastjson.ts';
import type { ExtFields } from '../remoting/types.ts';
import { startTestNamesrv } from './test-namesrv.fixture.ts';

test('requests with missing fields get the same response codes as from 5.3.3', async () => {
  await using lab = await startTestNamesrv('new');
  const code = async (request: number, extFields: ExtFields = {}) => (await lab.ask({ code: request, extFields })).code;
  const key = { namespace: 'N', key: 'k' };
  assert.equal(await code(RequestCode.PUT_KV_CONFIG, { ...key, value: 'v' }), 0);
  assert.equal(await code(RequestCode.PUT_KV_CONFIG, key), 0);
  assert.equal(await code(RequestCode.GET_KV_CONFIG, key), 22);
  assert.equal(await code(RequestCode.REGISTER_TOPIC_IN_NAMESRV), 0);
  assert.equal(await code(RequestCode.UNREGISTER_BROKER), 0);
  assert.equal(await code(RequestCode.QUERY_DATA_VERSION), 1);
  assert.equal(await code(RequestCode.BROKER_HEARTBEAT), 1);
});

test('a missing name matches nothing, and a broker cannot register under one', async () => {
  await using lab = await startTestNamesrv('new');
  const broker = { brokerName: 'b', brokerAddr: '127.0.0.1:1', clusterName: 'c', brokerId: '0' };
  const ask = async (code: number, extFields: ExtFields) => {
    const { body, ...answer } = await lab.ask({ code, extFields });
    return [answer.code, answer.remark, body === null ? null : parseFastjson(body.toString())];
  };
  for (const name of ['brokerName', 'brokerAddr', 'clusterName'] as const) {
    const { [name]: _, ...rest } = broker;
    assert.equal((await ask(RequestCode.REGISTER_BROKER, rest))[0], 0, name);
  }
  assert.deepEqual(await ask(RequestCode.GET_BROKER_CLUSTER_INFO, {}), [
    0,
    null,
    { brokerAddrTable: {}, clusterAddrTable: {} },
  ]);
  await ask(RequestCode.PUT_KV_CONFIG, { namespace: '', key: '', value: 'v' });
  assert.deepEqual(await ask(RequestCode.GET_KV_CONFIG, { key: '' }), [
    22,
    'No config item, Namespace: null Key: ',
    null,
  ]);
  assert.deepEqual(await ask(RequestCode.GET_TOPICS_BY_CLUSTER, {}), [0, null, { topicList: [] }]);
  assert.deepEqual((await ask(RequestCode.GET_BROKER_MEMBER_GROUP, { clusterName: 'c' }))[2], {
    brokerMemberGroup: { brokerAddrs: {}, cluster: 'c' },
  });
});
