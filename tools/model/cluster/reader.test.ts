import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { test, type TestContext } from 'node:test';
import { readMqadminTls } from '../../../reference-impl/admin/credentials.ts';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import {
  type CannedResponses,
  fakeServer,
  clientFor,
  brokerAnswers,
  clusterInfo,
  leaderAnswers,
  startOversizingProxy,
  response,
} from './fake-server.fixture.ts';
import { ReadOnlyClient } from './read-only-client.ts';
import { Probe } from '../../operate/watch/probe.ts';
import { isAddress, resolvedAddress } from './same-server.ts';
import type { PollDetail } from './broker-reader.ts';
import { ClusterReader } from './reader.ts';
import { uncheckedTextsForServer } from './unchecked.ts';

const readerOf = (client: ReadOnlyClient, address: string, detail: PollDetail = 'full') =>
  new ClusterReader({ client, namesrvAddrs: [address], detail, announce: () => undefined });

/** Polls one fake server that is both NameServer and broker. `others` overrides its default responses. */
async function seen(t: TestContext, others: CannedResponses = new Map(), detail: PollDetail = 'full') {
  const { address, answers, reached } = await fakeServer(t, new Map([...brokerAnswers(), ...others]));
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  // Shorten the timeout only if a response is withheld: on a busy machine it could hit the other responses.
  const client = clientFor(t, [...others.values()].includes(null) ? { answerMs: 1500 } : {});
  const cluster = await readerOf(client, address, detail).poll();
  return {
    broker: cluster.brokers[0]!,
    reached,
    refusals: uncheckedTextsForServer(cluster.unchecked, address).filter(
      (reason) => !reason.startsWith('its settings'),
    ),
  };
}

test('a broker that times out on a later request stays reachable and gets no further requests', async (t) => {
  const { broker, reached, refusals } = await seen(t, new Map([[RequestCode.GET_ALL_TOPIC_CONFIG, null]]));
  assert.equal(broker.unreachable, null);
  assert.match(refusals.join(), /^its tables: .* did not answer.*,the lag of its consumer groups: not requested/);
  assert.equal(reached.at(-1), RequestCode.GET_ALL_TOPIC_CONFIG);
});

test('a broker that times out on its first request is unreachable', async (t) => {
  const { broker } = await seen(t, new Map([[RequestCode.GET_BROKER_CONFIG, null]]));
  assert.equal(broker.unreachable?.kind, 'timeout');
});

const { GET_BROKER_CONSUME_STATS, GET_ALL_CONSUMER_OFFSET, GET_ALL_TOPIC_CONFIG } = RequestCode;

test('consumer lag is not requested from a broker with more than 1000 queue offsets', async (t) => {
  const offsets = (queues: number) => {
    const ofQueues = Object.fromEntries(Array.from({ length: queues }, (_, queue) => [queue, 7]));
    return new Map([
      [GET_ALL_CONSUMER_OFFSET, response({ offsetTable: { 'Orders@billing': ofQueues, 'Orders@audit': ofQueues } })],
    ]);
  };
  assert.ok((await seen(t, offsets(500))).reached.includes(GET_BROKER_CONSUME_STATS));
  const { refusals, reached } = await seen(t, offsets(501));
  assert.ok(!reached.includes(GET_BROKER_CONSUME_STATS));
  assert.match(refusals.join(), /not requested, because the broker has more than 1000 offsets/);
});

test('a poll for progress does not request the tables of brokers', async (t) => {
  const { broker, reached } = await seen(t, new Map(), 'progress');
  assert.equal(broker.runtime?.commitLogDiskRatio, '0.4');
  assert.equal(broker.tables, null);
  assert.ok(!reached.includes(GET_ALL_TOPIC_CONFIG) && !reached.includes(GET_BROKER_CONSUME_STATS));
});

test('a repeated poll requests the expensive runtime information only when the broker may have restarted', async (t) => {
  const { address, answers, reached } = await fakeServer(t, brokerAnswers());
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  const client = clientFor(t);
  const reader = readerOf(client, address, 'progress');
  const requestsAfterPoll = async () => {
    await reader.poll();
    return reached.filter((code) => code === RequestCode.GET_BROKER_RUNTIME_INFO).length;
  };
  assert.deepEqual([await requestsAfterPoll(), await requestsAfterPoll(), await requestsAfterPoll()], [1, 1, 1]);
  client.remoting.disconnect(address);
  assert.deepEqual([await requestsAfterPoll(), await requestsAfterPoll()], [2, 2]);
});

test('a response above the frame limit is reported as unchecked, and its broker stays reachable', async (t) => {
  const server = await fakeServer(t, brokerAnswers());
  const address = await startOversizingProxy(t, server.address, 'subscriptionGroupTable');
  server.answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  const { brokers, unchecked } = await readerOf(clientFor(t), address).poll();
  assert.equal(brokers[0]!.unreachable, null);
  assert.match(
    uncheckedTextsForServer(unchecked, address).join('\n'),
    /^its tables: the response is larger than .* 16 MiB/m,
  );
});

test('the records of two controller leaders are merged, and the newer record of a group wins', async (t) => {
  const { address, answers } = await fakeServer(t);
  const records = [{ 'broker-a': [address, 7], 'broker-b': [address, 1] }, { 'broker-b': [address, 2] }] as const;
  const leaders = await Promise.all(records.map((record) => fakeServer(t, leaderAnswers(record))));
  const controllerAddr = leaders.map((leader) => leader.address).join(';');
  for (const [code, answer] of brokerAnswers({ enableControllerMode: 'true', controllerAddr }))
    answers.set(code, answer);
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  const cluster = await readerOf(clientFor(t), address).poll();
  const epochs = Array.from(cluster.records!, ([name, { masterEpoch }]) => [name, masterEpoch]);
  assert.deepEqual(Object.fromEntries(epochs), { 'broker-a': 7, 'broker-b': 2 });
});

test('different spellings of an IPv6 address resolve to the same server', async () => {
  const written = ['[fd00::1]:9876', '[fd00:0:0:0:0:0:0:1]:9876', 'fd00::1:9876'];
  assert.ok(written.every(isAddress) && !isAddress('fd00::1') && !isAddress('a:b:9876'));
  assert.equal(new Set(await Promise.all(written.map(resolvedAddress))).size, 1);
});

test('an invalid address in the settings of a broker is ignored', async (t) => {
  assert.ok(isAddress('mq_1:9876') && !isAddress('mq\u001B[2J:9876'));
  const namesrvAddr = '127.0.0.1:98766;127.0.0.1:0';
  const { broker } = await seen(t, brokerAnswers({ namesrvAddr }));
  assert.equal(broker.settings?.get('namesrvAddr'), namesrvAddr);
});

test('a stalled TLS handshake times out and does not block shutdown', async (t) => {
  const server = createServer();
  const frozen = new Set<Socket>();
  server.on('connection', (socket) => frozen.add(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => {
    for (const socket of frozen) socket.destroy();
    server.close();
  });
  const access = { account: null, tls: readMqadminTls(new Map([['tls.enable', 'true']]), 'new'), answerMs: 500 };
  const namesrvAddrs = [`127.0.0.1:${(server.address() as AddressInfo).port}`];
  const client = new ReadOnlyClient(access);
  const probe = new Probe('Orders', namesrvAddrs, access);
  const { namesrvs } = await readerOf(client, namesrvAddrs[0]!).poll();
  assert.equal(namesrvs[0]!.unreachable?.kind, 'timeout');
  await assert.rejects(probe.findTopic());
  await Promise.all([client[Symbol.asyncDispose](), probe[Symbol.asyncDispose]()]);
});
