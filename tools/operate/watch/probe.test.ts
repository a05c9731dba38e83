import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import { fakeServer, response } from '../../model/cluster/fake-server.fixture.ts';
import { type ProbeAttempt, Probe } from './probe.ts';
import type { ReadBackResult } from './read-back.ts';

const { GET_ROUTEINFO_BY_TOPIC, SEND_MESSAGE_V2, PULL_MESSAGE, GET_ALL_SUBSCRIPTIONGROUP_CONFIG } = RequestCode;
const noTopic = { code: ResponseCode.TOPIC_NOT_EXIST };

/**
 * Creates a probe against a fake broker that is also the NameServer. Like a real broker, it accepts messages regardless
 * of the route.
 */
async function probed(t: TestContext, topic = 'Orders') {
  const server = await fakeServer(t);
  const { address, answers, reached } = server;
  const setRoute = (perm: number, queues = 4, brokerName = 'broker-a') => {
    const queueDatas = [{ brokerName, perm, readQueueNums: queues, writeQueueNums: queues, topicSysFlag: 0 }];
    const brokerDatas = [{ cluster: 'production', brokerName, brokerAddrs: { 0: address } }];
    answers.set(GET_ROUTEINFO_BY_TOPIC, response({ queueDatas, brokerDatas, filterServerTable: {} }));
  };
  setRoute(6);
  answers.set(SEND_MESSAGE_V2, { code: 0, extFields: { msgId: '1', queueId: '0', queueOffset: '0' } });
  answers.set(GET_ALL_SUBSCRIPTIONGROUP_CONFIG, response({ subscriptionGroupTable: { TOOLS_CONSUMER: {} } }));
  const probe = new Probe(topic, [address], { account: null, tls: null });
  t.after(() => probe[Symbol.asyncDispose]());
  /** Runs a round, and returns the requests that it caused and why sending to broker-a failed. */
  const round = async () => {
    const attempts: ProbeAttempt[] = [];
    reached.length = 0;
    await probe.round((attempt) => attempts.push(attempt));
    const sending = attempts.find(({ group, what }) => group === 'broker-a' && what === 'sending');
    const count = (code: number) => reached.filter((reachedCode) => reachedCode === code).length;
    return { sends: count(SEND_MESSAGE_V2), pulls: count(PULL_MESSAGE), cause: sending?.failure?.cause };
  };
  return { ...server, probe, setRoute, round };
}

test('the probe does not send to a group with read-only queues, or pull from one with write-only queues', async (t) => {
  const { setRoute, round } = await probed(t);
  assert.deepEqual(await round(), { sends: 1, pulls: 1, cause: undefined });
  setRoute(4);
  assert.deepEqual(await round(), { sends: 0, pulls: 1, cause: 'not-writable' });
  setRoute(2);
  assert.deepEqual(await round(), { sends: 1, pulls: 0, cause: undefined });
});

test('a group that is read-only from the start is reported', async (t) => {
  const { setRoute, round } = await probed(t);
  setRoute(4);
  assert.deepEqual(await round(), { sends: 0, pulls: 0, cause: 'not-writable' });
});

test('the probe does not send to queues or groups that have left the route', async (t) => {
  const { setRoute, round, fields } = await probed(t);
  await round();
  setRoute(6, 1);
  await round();
  assert.equal(fields.get(SEND_MESSAGE_V2)!.e, '0');
  setRoute(6, 1, 'broker-b');
  assert.deepEqual(await round(), { sends: 1, pulls: 1, cause: 'no-route' });
});

test('a probe message names no default topic from which a broker could create the topic', async (t) => {
  const { round, fields } = await probed(t);
  await round();
  const { b: topic, c: defaultTopic } = fields.get(SEND_MESSAGE_V2)!;
  assert.equal(defaultTopic, topic);
});

test('a message that no slave confirmed is a failed send, and is not counted as acknowledged', async (t) => {
  const { answers, probe, round } = await probed(t);
  answers.set(SEND_MESSAGE_V2, {
    code: ResponseCode.FLUSH_SLAVE_TIMEOUT,
    extFields: { msgId: '1', queueId: '0', queueOffset: '0' },
  });
  assert.equal((await round()).cause, 'error');
  assert.equal((await probe.readBack(0))[0]!.acknowledged, 0);
});

test('a retry topic is rejected, because a send would create it', async (t) => {
  const { probe } = await probed(t, '%RETRY%billing');
  await assert.rejects(probe.findTopic(), /retry topic/);
});

test('sends continue while the NameServer lacks the route, and stop once the broker lacks the topic too', async (t) => {
  const { answers, setRoute, round } = await probed(t);
  await round();
  answers.set(GET_ROUTEINFO_BY_TOPIC, noTopic);
  assert.deepEqual(await round(), { sends: 1, pulls: 1, cause: undefined });
  answers.set(SEND_MESSAGE_V2, noTopic);
  assert.equal((await round()).cause, 'error');
  assert.deepEqual(await round(), { sends: 0, pulls: 0, cause: 'no-route' });
  setRoute(6);
  assert.equal((await round()).sends, 1);
});

test('the probe does not pull from a broker on which that might create the consumer group', async (t) => {
  for (const answer of [response({ subscriptionGroupTable: {} }), { code: ResponseCode.NO_PERMISSION }]) {
    const { answers, probe, reached, round } = await probed(t);
    answers.set(GET_ALL_SUBSCRIPTIONGROUP_CONFIG, answer);
    assert.deepEqual(await round(), { sends: 1, pulls: 0, cause: undefined });
    assert.match(probe.unchecked[0]!.reason, /TOOLS_CONSUMER/);
    const [{ unchecked }] = (await probe.readBack(0)) as [ReadBackResult];
    assert.match([...unchecked.keys()].join(), /TOOLS_CONSUMER/);
    assert.ok(!reached.includes(PULL_MESSAGE));
  }
});
