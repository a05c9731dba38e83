import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { decodeClusterInfo, getBrokerClusterInfo } from '../../remoting/commands/namesrv/get-broker-cluster-info.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { decodeRegisterBroker } from '../../remoting/commands/namesrv/register-broker.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { createRemotingServer } from '../../remoting/server.ts';
import type { ExtFields } from '../../remoting/types.ts';
import { startTestBroker, until } from '../test-broker.fixture.ts';

for (const release of ['old', 'new'] as const) {
  test(`${release}: a broker registers with every NameServer before serving, and unregisters at shutdown`, async () => {
    await using first = await startTestNamesrv(release);
    await using second = await startTestNamesrv(release);
    const namesrvAddr = `${first.address};${second.address};127.0.0.1:1`;
    const broker = await startTestBroker(release, { namesrvAddr });
    for (const namesrv of [first, second]) {
      const route = await namesrv.route('TBW102');
      assert.equal(route?.brokerDatas[0]?.brokerAddrs.get(0), broker.address);
      assert.equal(route?.queueDatas[0]?.writeQueueNums, 8);
    }
    await broker[Symbol.asyncDispose]();
    await until(
      async () => (await first.route('TBW102')) === null,
      () => 'the route is still there',
    );
  });

  test(`${release}: a topic created by a send appears in the route${release === 'new' ? ' before the response' : ' soon after'}`, async () => {
    await using namesrv = await startTestNamesrv(release);
    await using broker = await startTestBroker(release, { namesrvAddr: namesrv.address });
    await broker.send('Fresh', '', { more: { d: '3' } });
    const route = () => namesrv.route('Fresh');
    if (release === 'old')
      await until(
        async () => (await route()) !== null,
        () => 'no route',
      );
    assert.equal((await route())!.queueDatas[0]!.readQueueNums, 3);
  });

  test(`${release}: a reduced brokerPermission appears in the route`, async () => {
    await using namesrv = await startTestNamesrv(release);
    await using broker = await startTestBroker(release, { namesrvAddr: namesrv.address });
    await broker.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'brokerPermission=4');
    const perm = async () => (await namesrv.route('BenchmarkTest'))!.queueDatas[0]!.perm;
    await until(
      async () => (await perm()) === 4,
      () => 'the permission is as before',
    );
  });

  test(`${release}: a topic in the NameServer's ORDER_TOPIC_CONFIG becomes ordered on the broker`, async () => {
    await using namesrv = await startTestNamesrv(release);
    const order = { namespace: 'ORDER_TOPIC_CONFIG', key: 'BenchmarkTest', value: 'broker-a:4' };
    await namesrv.ask({ code: RequestCode.PUT_KV_CONFIG, extFields: order });
    await using broker = await startTestBroker(release, { namesrvAddr: namesrv.address });
    const { body } = await broker.ask(RequestCode.GET_ALL_TOPIC_CONFIG);
    const { topicConfigTable } = parseFastjson(body!.toString()) as { topicConfigTable: Record<string, TopicConfig> };
    assert.deepEqual([topicConfigTable.BenchmarkTest!.order, topicConfigTable.TBW102!.order], [true, false]);
  });

  test(`${release}: an ordered topic missing from ORDER_TOPIC_CONFIG ${release === 'old' ? 'loses' : 'keeps'} its order flag`, async () => {
    await using namesrv = await startTestNamesrv(release);
    const order = { namespace: 'ORDER_TOPIC_CONFIG', key: 'BenchmarkTest', value: 'broker-a:4' };
    await namesrv.ask({ code: RequestCode.PUT_KV_CONFIG, extFields: order });
    const settings = { namesrvAddr: namesrv.address };
    await using broker = await startTestBroker(release, settings);
    await broker.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, {
      topic: 'Ordered',
      defaultTopic: 'TBW102',
      readQueueNums: '1',
      writeQueueNums: '1',
      perm: '6',
      topicFilterType: 'SINGLE_TAG',
      order: 'true',
    });
    await broker.stop();
    await using again = await startTestBroker(release, settings, broker.storePathRootDir);
    const { body } = await again.ask(RequestCode.GET_ALL_TOPIC_CONFIG);
    const { topicConfigTable } = parseFastjson(body!.toString()) as { topicConfigTable: Record<string, TopicConfig> };
    assert.equal(topicConfigTable.Ordered!.order, release === 'new');
  });

  test(`${release}: a slave learns its master from the NameServer, and registers under its own id`, async () => {
    await using namesrv = await startTestNamesrv(release);
    await using master = await startTestBroker(release, { namesrvAddr: namesrv.address });
    await using slave = await startTestBroker(release, {
      namesrvAddr: namesrv.address,
      brokerRole: 'SLAVE',
      brokerId: 1,
    });
    const answer = await namesrv.ask({ code: getBrokerClusterInfo.code });
    const { brokerAddrs } = decodeClusterInfo(answer.body).brokerAddrTable.get('broker-a')!;
    assert.deepEqual(
      [...brokerAddrs].toSorted(([a], [b]) => a - b),
      [
        [0, master.address],
        [1, slave.address],
      ],
    );
    await master.send('T', '', { body: 'replicated' });
    // Check the max offset, since pulls need the topic config: 4.9 copies it after 3 s, release 5 a minute later.
    const held = async () =>
      Number((await slave.ask(RequestCode.GET_MAX_OFFSET, { topic: 'T', queueId: '0' })).extFields!.offset);
    await until(
      async () => (await held()) === 1,
      () => 'the message is not on the slave',
      15_000,
    );
    assert.equal((await slave.send('T')).code, release === 'old' ? 14 : 2);
    if (release === 'new') return;
    await until(
      async () => (await slave.pull('T', 0, 0)).code === 0,
      () => 'the topic is not on the slave',
    );
  });
}

test("new: with enableSingleTopicRegister, registering a new topic keeps the other topics' routes", async () => {
  await using namesrv = await startTestNamesrv('new', { deleteTopicWithBrokerRegistration: true });
  await using broker = await startTestBroker('new', { namesrvAddr: namesrv.address, enableSingleTopicRegister: true });
  await broker.send('Orders', '', { more: { d: '3' } });
  await broker.send('Other');
  assert.equal((await namesrv.route('Other'))?.queueDatas[0]?.brokerName, 'broker-a');
  assert.equal((await namesrv.route('Orders'))?.queueDatas[0]?.writeQueueNums, 3);
});

for (const { compatibleWithOldNameSrv, code } of [
  { compatibleWithOldNameSrv: true, code: RequestCode.QUERY_DATA_VERSION },
  { compatibleWithOldNameSrv: false, code: RequestCode.BROKER_HEARTBEAT },
]) {
  test(`new: with enableSlaveActingMaster, a broker sends heartbeats to NameServers as request ${code}`, async () => {
    const server = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
    const heard: (ExtFields | null)[] = [];
    server.handle(RequestCode.REGISTER_BROKER, () => ({ code: 0 }));
    server.handle(code, ({ extFields }) => {
      heard.push(extFields);
      return undefined;
    });
    await server.start();
    const settings = { enableSlaveActingMaster: true, brokerHeartbeatInterval: 50, compatibleWithOldNameSrv };
    await using broker = await startTestBroker('new', { namesrvAddr: `127.0.0.1:${server.port}`, ...settings });
    await until(
      () => heard.length >= 3,
      () => `heard ${heard.length} times`,
    );
    const { brokerAddr, brokerName, clusterName } = heard[2]!;
    assert.deepEqual([brokerAddr, brokerName, clusterName], [broker.address, 'broker-a', 'DefaultCluster']);
    await server.stop();
  });
}

test('new: with enableSplitRegistration, all topics and their changes are registered in small batches', async (t) => {
  const sizes: number[] = [];
  const server = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
  server.handle(RequestCode.REGISTER_BROKER, (request) => {
    sizes.push(decodeRegisterBroker(request.body, request.version, 'new').topicConfigTable.size);
    return { code: 0 };
  });
  await server.start();
  t.after(() => server.stop());
  await using namesrv = await startTestNamesrv('new');
  const namesrvAddr = `${namesrv.address};127.0.0.1:${server.port}`;
  await using broker = await startTestBroker('new', { namesrvAddr });
  const [total] = sizes.splice(0);
  const settings = 'enableSplitRegistration=true\nsplitRegistrationSize=4\nbrokerPermission=4';
  assert.equal((await broker.ask(RequestCode.UPDATE_BROKER_CONFIG, null, settings)).code, 0);
  const { body } = await broker.ask(RequestCode.GET_ALL_TOPIC_CONFIG);
  const { topicConfigTable } = parseFastjson(body!.toString()) as { topicConfigTable: Record<string, TopicConfig> };
  assert.equal(Object.keys(topicConfigTable).length, total);
  for (const [topic, { perm }] of Object.entries(topicConfigTable)) {
    const permIn = async () => (await namesrv.route(topic))?.queueDatas[0]?.perm;
    await until(
      async () => (await permIn()) === (perm & 4),
      () => `${topic} is as before`,
    );
  }
  assert.ok(sizes.length > 2 && Math.max(...sizes) === 4, String(sizes));
});

for (const release of ['old', 'new'] as const) {
  test(`${release}: with forceRegister=false, a broker registers again only if the NameServer's version is outdated`, async (t) => {
    const clock = new ManualClock(Date.now());
    const heard: string[] = [];
    let changed = false;
    const server = createRemotingServer({ release, log: silentLog, bindAddress: '127.0.0.1', port: 0 });
    server.handle(RequestCode.REGISTER_BROKER, () => {
      heard.push('registration');
      return { code: 0 };
    });
    server.handle(RequestCode.QUERY_DATA_VERSION, () => {
      heard.push('query');
      return { code: 0, extFields: { changed: String(changed) } };
    });
    await server.start();
    t.after(() => server.stop());
    const settings = { namesrvAddr: `127.0.0.1:${server.port}` };
    await using broker = await startTestBroker(release, settings, undefined, silentLog, clock);
    const afterPeriod = async (expected: readonly string[]) => {
      heard.length = 0;
      clock.advance(30_000);
      await until(
        () => heard.length >= expected.length,
        () => String(heard),
      );
      assert.deepEqual(heard, expected);
    };
    await afterPeriod(['registration']);
    assert.equal((await broker.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'forceRegister=false')).code, 0);
    await afterPeriod(['query']);
    changed = true;
    await afterPeriod(['query', 'registration']);
    changed = false;
    await afterPeriod(['query']);
  });
}
