import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseFastjson } from '../../base/fastjson.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker, pullFields } from '../test-broker.fixture.ts';
import { testConsumer, heartbeatBody } from './consumer.fixture.ts';

for (const release of ['old', 'new'] as const) {
  test(`${release}: consume stats omit a topic that the group no longer subscribes to`, async () => {
    await using lab = await startTestBroker(release);
    await lab.send('T');
    const member = testConsumer(lab, release);
    await member.beat(heartbeatBody('a', ['T'], 1));
    const committed = { consumerGroup: 'G', topic: 'T', queueId: '0', commitOffset: '1' };
    await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, committed);
    const told = async () => {
      const { body } = await lab.ask(RequestCode.GET_BROKER_CONSUME_STATS, { isOrder: 'false' });
      const { consumeStatsList } = parseFastjson(body!.toString()) as { consumeStatsList: Record<string, object[]>[] };
      return consumeStatsList.find((group) => Object.hasOwn(group, 'G'))!.G!.length;
    };
    const queuesTold = async (more = {}) => {
      const { body } = await lab.ask(RequestCode.GET_CONSUME_STATS, { consumerGroup: 'G', ...more });
      const { offsetTable } = parseFastjson(body!.toString()) as { offsetTable: object };
      return Object.keys(offsetTable).length;
    };
    assert.deepEqual([await told(), await queuesTold()], [1, 4]);
    await member.beat(heartbeatBody('a', ['Other'], 2));
    assert.deepEqual([await told(), await queuesTold()], [0, 0]);
    assert.equal(await queuesTold({ topicList: 'T;' }), release === 'old' ? 0 : 4, 'new tells what a list names');
    await member.beat(heartbeatBody('a', [], 3));
    assert.deepEqual([await told(), await queuesTold()], [1, 4], 'consumers that assign queues subscribe to nothing');
    await member.client.close();
  });

  test(`${release}: a pull is refused unless the broker has the consumer's latest subscription`, async () => {
    await using lab = await startTestBroker(release);
    await lab.send('T');
    const member = testConsumer(lab, release);
    const pull = async (subVersion: number) => (await lab.pull('T', 0, 0, pullOf(subVersion))).code;
    assert.equal(await pull(1), 24);
    await member.beat(heartbeatBody('a', ['Other'], 1));
    assert.equal(await pull(1), 24);
    await member.beat(heartbeatBody('a', ['T'], 5));
    assert.deepEqual([await pull(5), await pull(6)], [0, 25]);
    await member.client.close();
  });

  test(`${release}: a subscription version may be in nanoseconds, as the Go client sends it`, async () => {
    await using lab = await startTestBroker(release);
    await lab.send('T');
    const member = testConsumer(lab, release);
    const body = heartbeatBody('a', ['T'], 5).replace('"subVersion":5', '"subVersion":1795899008123456789');
    assert.equal((await member.beat(body)).code, 0);
    const pull = async (subVersion: string) => (await lab.pull('T', 0, 0, { ...pullOf(0), subVersion })).code;
    assert.deepEqual([await pull('1795899008123456789'), await pull('1795899009123456789')], [0, 25]);
    await member.client.close();
  });

  test(`${release}: a Go consumer's empty expression type and mixed-case message model are accepted`, async () => {
    await using lab = await startTestBroker(release);
    await lab.send('T');
    const member = testConsumer(lab, release);
    const body = heartbeatBody('a', ['T'], 5, 'BroadCasting').replace('"expressionType":"TAG"', '"expressionType":""');
    assert.match(body, /"expressionType":""/);
    await member.beat(body);
    assert.equal((await lab.pull('T', 0, 0, pullOf(5))).code, 0);
    const group = '{"groupName":"G","consumeBroadcastEnable":false}';
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, group);
    assert.equal((await lab.pull('T', 0, 0, pullOf(5))).code, 16);
    await member.client.close();
  });
}

function pullOf(subVersion: number) {
  return { sysFlag: '0', consumerGroup: 'G', subVersion: String(subVersion) };
}

test('new: V2 heartbeats may omit subscriptions while the broker knows them', async () => {
  await using lab = await startTestBroker('new');
  const member = testConsumer(lab, 'new');
  const isSubChange = async (heartbeatFingerprint: number, withoutSub: boolean) => {
    const topics = withoutSub ? [] : ['T'];
    const body = { ...JSON.parse(heartbeatBody('a', topics, 1)), heartbeatFingerprint, withoutSub };
    return (await member.beat(JSON.stringify(body))).extFields?.IS_SUB_CHANGE;
  };
  assert.equal(await isSubChange(7, true), 'true', 'nothing is known');
  assert.equal(await isSubChange(7, false), 'false');
  assert.equal(await isSubChange(7, true), 'false');
  assert.equal(await isSubChange(8, true), 'true');
  assert.equal(await isSubChange(0, false), 'true');
  assert.equal((await lab.pull('T', 0, 0, { consumerGroup: 'G', sysFlag: '0', subVersion: '1' })).code, 17);
  await member.client.close();
});

test('new: a topic that a group pulls without a heartbeat counts as subscribed for subscriptionExpiredTimeout', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', {}, undefined, undefined, clock);
  for (const topic of ['T', 'Other']) await lab.send(topic);
  const member = testConsumer(lab, 'new');
  await member.beat(heartbeatBody('a', ['Other'], 1));
  const committed = { consumerGroup: 'G', topic: 'T', queueId: '0', commitOffset: '0' };
  await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, committed);
  const told = async () => {
    const { body } = await lab.ask(RequestCode.GET_CONSUME_STATS, { consumerGroup: 'G', topic: 'T' });
    return Object.keys((parseFastjson(body!.toString()) as { offsetTable: object }).offsetTable).length;
  };
  assert.equal(await told(), 0);
  assert.equal((await lab.pull('T', 0, 0, { consumerGroup: 'G' })).code, 0);
  assert.equal(await told(), 4);
  await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'subscriptionExpiredTimeout=50000');
  clock.advance(40_000);
  assert.equal(await told(), 4);
  clock.advance(20_000);
  assert.equal(await told(), 0);
  await member.client.close();
});

test('new: rejectPullConsumerEnable still allows registered pull consumers, push consumers and system groups', async () => {
  await using lab = await startTestBroker('new');
  await lab.send('T');
  const beat = heartbeatBody('a', ['T'], 1).replace('CONSUME_PASSIVELY', 'CONSUME_ACTIVELY');
  await lab.ask(RequestCode.HEART_BEAT, null, beat);
  await lab.ask(RequestCode.HEART_BEAT, null, heartbeatBody('a', ['T'], 1).replace('"G"', '"Push"'));
  await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'rejectPullConsumerEnable=true');
  const pull = (consumerGroup: string) => lab.pull('T', 0, 0, { consumerGroup });
  for (const group of ['G', 'Push', 'TOOLS_CONSUMER', '__MONITOR_CONSUMER', 'CID_RMQ_SYS_X'])
    assert.equal((await pull(group)).code, 0, group);
  const { code, remark } = await pull('Other');
  assert.equal(code, 24);
  assert.match(remark!, /^the consumer's group info not exist, or the pull consumer is rejected by server\.\nSee /);
  const stranger = testConsumer(lab, 'new').client;
  const request = { code: RequestCode.PULL_MESSAGE, extFields: pullFields('T', 0, 0, { consumerGroup: 'G' }) };
  assert.equal((await stranger.invoke(lab.address, request, 5000)).code, 24);
  await stranger.close();
});
