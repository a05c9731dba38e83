import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { test } from 'node:test';
import { parseFastjson } from '../../base/fastjson.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { Connection } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';
import { Clients } from './clients.ts';
import { testConsumer, heartbeatBody } from './consumer.fixture.ts';
import { readHeartbeat } from './heartbeat.ts';

for (const release of ['old', 'new'] as const) {
  test(`${release}: group members are notified when another member joins or leaves`, async () => {
    await using lab = await startTestBroker(release);
    const a = testConsumer(lab, release);
    const b = testConsumer(lab, release);
    const answer = await a.beat(heartbeatBody('a', ['T'], 1));
    assert.deepEqual(Object.keys(answer.extFields ?? {}).length, release === 'old' ? 0 : 2);
    assert.deepEqual(await members(lab), ['a']);
    await b.beat(heartbeatBody('b', ['T'], 1));
    assert.deepEqual((await members(lab)).toSorted(), ['a', 'b']);
    await until(
      () => a.seen.notified >= 2,
      () => `a heard ${a.seen.notified} times`,
    );
    const before = a.seen.notified;
    await a.beat(heartbeatBody('a', ['T'], 1));
    assert.equal(a.seen.notified, before, 'the same heartbeat again is no change');
    await b.client.close();
    await until(
      async () => (await members(lab)).length === 1,
      () => 'b is still a member',
    );
    await until(
      () => a.seen.notified > before,
      () => 'a did not hear that b left',
    );
    const retry = await lab.ask(RequestCode.GET_TOPIC_STATS_INFO, { topic: '%RETRY%G' });
    assert.equal(retry.code, 0, 'the retry topic exists');
    await a.client.close();
    await until(
      async () => (await lab.ask(RequestCode.GET_CONSUMER_LIST_BY_GROUP, { consumerGroup: 'G' })).code === 1,
      () => 'the group is still there',
    );
  });

  test(`${release}: consumers are notified of joins, unregistrations and changes to the group's topics`, async () => {
    await using lab = await startTestBroker(release);
    const a = testConsumer(lab, release);
    const b = testConsumer(lab, release);
    const heard = async (what: string, times: number, request: () => Promise<unknown>) => {
      a.seen.notified = 0;
      await request();
      // This response arrives after any notifications, since they share the connection.
      await a.client.invoke(lab.address, { code: RequestCode.GET_BROKER_CONFIG }, 5000);
      assert.equal(a.seen.notified, times, what);
    };
    const leave = (consumerGroup: string) =>
      b.client.invoke(
        lab.address,
        { code: RequestCode.UNREGISTER_CLIENT, extFields: { clientID: 'b', consumerGroup } },
        5000,
      );
    await heard('it is there', 1, () => a.beat(heartbeatBody('a', ['T'], 1)));
    await heard('another expression', 0, () =>
      a.beat(heartbeatBody('a', ['T'], 2).replace('"subString":"*"', '"subString":"x"')),
    );
    await heard('another clientID', 0, () => a.beat(heartbeatBody('c', ['T'], 2)));
    await heard('another topic', 1, () => a.beat(heartbeatBody('a', ['T', 'U'], 3)));
    await heard('good-bye of somebody else', 1, () => leave('G'));
    await heard('good-bye to another group', 0, () => leave('Other'));
    const quiet = '{"groupName":"G","notifyConsumerIdsChangedEnable":false}';
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, quiet);
    await heard('the group wants to hear nothing', 0, () => b.beat(heartbeatBody('b', ['T', 'U'], 3)));
    a.seen.notified = 0;
    await b.client.close();
    await until(
      () => a.seen.notified === 1,
      () => 'a did not hear that a connection was lost',
    );
    await a.client.close();
  });

  test(`${release}: broadcasting consumers ${release === 'old' ? 'are' : 'are not'} notified of membership changes`, async () => {
    await using lab = await startTestBroker(release);
    const member = testConsumer(lab, release);
    await member.beat(heartbeatBody('a', ['T'], 1, 'BROADCASTING'));
    await member.beat(heartbeatBody('a', ['T', 'U'], 2, 'BROADCASTING'));
    await member.beat(heartbeatBody('a', ['T', 'U'], 2, 'BROADCASTING'));
    const other = testConsumer(lab, release);
    await other.beat(heartbeatBody('b', ['T', 'U'], 2, 'BROADCASTING'));
    await other.client.close();
    await until(
      async () => (await members(lab)).length === 1,
      () => 'b is still a member',
    );
    await member.beat(heartbeatBody('a', ['T', 'U'], 2, 'BROADCASTING'));
    assert.equal(member.seen.notified > 0, release === 'old');
    await member.client.close();
  });

  test(`${release}: without auto-creation an unknown group ${release === 'old' ? 'registers' : 'is unknown'}, and may not pull`, async () => {
    await using lab = await startTestBroker(release, { autoCreateSubscriptionGroup: false });
    await lab.send('T');
    const member = testConsumer(lab, release);
    assert.equal((await member.beat(heartbeatBody('a', ['T'], 1))).code, 0);
    assert.equal(
      (await lab.ask(RequestCode.GET_CONSUMER_LIST_BY_GROUP, { consumerGroup: 'G' })).code,
      release === 'old' ? 0 : 1,
    );
    assert.equal((await lab.pull('T', 0, 0)).code, 26);
    await member.client.close();
  });

  test(`${release}: a group's retry topic follows its consumers' unit mode and ordering`, async () => {
    await using lab = await startTestBroker(release);
    const queues = { readQueueNums: '4', writeQueueNums: '4', perm: '6', topicFilterType: 'SINGLE_TAG' };
    const ordered = { topic: 'T', ...queues, order: 'true' };
    await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, ordered);
    const member = testConsumer(lab, release);
    await member.beat(heartbeatBody('a', ['T'], 1).replace('"unitMode":false', '"unitMode":true'));
    const retryTopic = async () => {
      const { body } = await lab.ask(RequestCode.GET_ALL_TOPIC_CONFIG);
      const { topicConfigTable } = parseFastjson(body!.toString()) as { topicConfigTable: Record<string, TopicConfig> };
      return topicConfigTable['%RETRY%G']!;
    };
    const { topicSysFlag, order } = await retryTopic();
    assert.deepEqual([topicSysFlag, order], [2, release === 'new']);
    await member.beat(heartbeatBody('a', ['Other'], 2));
    assert.equal((await retryTopic()).order, false);
    await member.client.close();
  });

  test(`${release}: the retry topic of a long group name ${release === 'old' ? 'stays' : 'can be deleted'}`, async () => {
    await using lab = await startTestBroker(release);
    const member = testConsumer(lab, release);
    const group = 'G'.repeat(125);
    await member.beat(heartbeatBody('a', ['T'], 1).replace('"groupName":"G"', `"groupName":"${group}"`));
    const topic = `%RETRY%${group}`;
    assert.equal((await lab.ask(RequestCode.GET_TOPIC_STATS_INFO, { topic })).code, 0);
    assert.equal((await lab.ask(RequestCode.DELETE_TOPIC_IN_BROKER, { topic })).code, release === 'old' ? 1 : 0);
    await member.client.close();
  });
}

async function members(lab: TestBroker): Promise<string[]> {
  const { body } = await lab.ask(RequestCode.GET_CONSUMER_LIST_BY_GROUP, { consumerGroup: 'G' });
  return (parseFastjson(body?.toString() ?? '{}') as { consumerIdList?: string[] }).consumerIdList ?? [];
}

/** Sends a group-wide offset reset with language CPP, and waits for the first bytes of the response. */
async function resetFromCpp(lab: TestBroker): Promise<void> {
  const extFields = { topic: 'T', group: 'G', timestamp: '0', isForce: 'true' };
  const code = RequestCode.INVOKE_BROKER_TO_RESET_OFFSET;
  const header = JSON.stringify({ code, flag: 0, language: 'CPP', opaque: 1, version: 0, extFields });
  const frame = Buffer.alloc(8 + header.length);
  frame.writeInt32BE(4 + header.length);
  frame.writeInt32BE(header.length, 4);
  frame.write(header, 8);
  const [host, port] = lab.address.split(':');
  const socket = connect(Number(port), host);
  socket.write(frame);
  await once(socket, 'data');
  socket.destroy();
}

test('old: an offset reset from a C++ tool is pushed to clients as a list of queues', async () => {
  await using lab = await startTestBroker('old');
  await lab.send('T');
  const queues = { consumerGroup: 'G', topic: 'T', commitOffset: '1' };
  for (const queueId of ['0', '1', '2', '3']) await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...queues, queueId });
  const member = testConsumer(lab, 'old');
  const pushed = new Promise<string>((resolve) => {
    member.client.handle(RequestCode.RESET_CONSUMER_CLIENT_OFFSET, ({ body }) => {
      resolve(String(body));
      return undefined;
    });
  });
  await member.beat(heartbeatBody('a', ['T'], 1));
  await resetFromCpp(lab);
  const { offsetTable } = JSON.parse(await pushed) as { offsetTable: readonly object[] };
  assert.deepEqual(offsetTable[0], { brokerName: 'broker-a', offset: 0, queueId: 0, topic: 'T' });
  await member.client.close();
});

const settings = {
  channelExpiredTimeout: 120_000,
  enableRegisterProducer: true,
  rejectTransactionMessage: false,
  notifyConsumerIdsChangedEnable: true,
  subscriptionExpiredTimeout: 600_000,
  realTimeNotifyConsumerChange: true,
};

test('new: with realTimeNotifyConsumerChange=false, consumers get one batched notification every 15 s', () => {
  const clock = new ManualClock(0);
  const config = { ...settings, realTimeNotifyConsumerChange: false };
  const clients = new Clients(
    'new',
    clock,
    () => true,
    () => config,
  );
  const told: string[] = [];
  const online = (clientId: string) => {
    const connection = { onClose() {}, oneway: () => told.push(clientId) } as unknown as Connection;
    const [data] = readHeartbeat(Buffer.from(heartbeatBody(clientId, ['T'], 1))).consumers;
    clients.registerConsumer(
      data!,
      { connection, clientId, language: 0, version: 0 },
      { fingerprint: 0, withoutSub: false },
    );
  };
  clients.start();
  online('a');
  online('b');
  assert.deepEqual(told, []);
  clock.advance(15_000);
  assert.deepEqual(told.splice(0), ['a', 'b']);
  clock.advance(15_000);
  assert.deepEqual(told, []);
  config.realTimeNotifyConsumerChange = true;
  online('c');
  assert.deepEqual(told, ['a', 'b', 'c']);
  clients.stop();
});

test('a silent client expires after the current value of channelExpiredTimeout', () => {
  const clock = new ManualClock(0);
  const config = { ...settings };
  const clients = new Clients(
    'new',
    clock,
    () => false,
    () => config,
  );
  const closed: string[] = [];
  const online = (clientId: string) => {
    const connection = { onClose() {}, close: () => closed.push(clientId) } as unknown as Connection;
    clients.registerProducer('PG', { connection, clientId, language: 0, version: 0 });
  };
  clients.start();
  online('first');
  clock.advance(60_000);
  online('second');
  clock.advance(10_000);
  assert.deepEqual(closed, []);
  config.channelExpiredTimeout = 30_000;
  clock.advance(10_000);
  assert.deepEqual(closed, ['first']);
  clients.stop();
});
