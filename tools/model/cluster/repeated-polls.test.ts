import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { createAddressBook } from '../../../reference-impl/base/address.ts';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { fakeServer, clientFor, brokerAnswers, clusterInfo, leaderAnswers } from './fake-server.fixture.ts';
import { groupsOf } from './groups.ts';
import type { ReadOnlyClient } from './read-only-client.ts';
import { ClusterReader } from './reader.ts';

const readerOf = (client: ReadOnlyClient, address: string) =>
  new ClusterReader({ client, namesrvAddrs: [address], detail: 'status', announce: () => undefined });

test('two clusters under one NameServer have controllers of their own', async (t) => {
  const namesrv = await fakeServer(t);
  const brokers = await Promise.all(
    ['broker-a', 'broker-b'].map(async (name, i) => {
      const broker = await fakeServer(t);
      const { address: controllerAddr } = await fakeServer(t, leaderAnswers({ [name]: [broker.address, i + 1] }));
      const answers = brokerAnswers({ enableControllerMode: 'true', controllerAddr });
      for (const [code, answer] of answers) broker.answers.set(code, answer);
      return [name, [broker.address]] as const;
    }),
  );
  namesrv.answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo(Object.fromEntries(brokers)));
  const reader = readerOf(clientFor(t), namesrv.address);
  const snapshot = await reader.poll();
  assert.deepEqual(
    groupsOf(snapshot).map(({ record }) => record?.masterEpoch),
    [1, 2],
  );
  assert.equal(snapshot.controllers.filter(({ metadata }) => metadata?.isLeader).length, 2);
});

test('a NameServer that the user and the brokers address differently appears once', async (t) => {
  const { address, answers } = await fakeServer(t, brokerAnswers({ namesrvAddr: '10.0.0.9:9876' }));
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  const book = createAddressBook({ '127.0.0.1:9876': address, '10.0.0.9:9876': address });
  const reader = readerOf(clientFor(t, { addressBook: book }), '127.0.0.1:9876');
  await reader.poll();
  const { namesrvs } = await reader.poll();
  assert.deepEqual(
    namesrvs.map((namesrv) => namesrv.address),
    ['10.0.0.9:9876'],
  );
});

test('a replaced replica is dropped from the snapshot, and reappears if its address is listed again', async (t) => {
  const namesrv = await fakeServer(t);
  const master = await fakeServer(t);
  const replaced = await fakeServer(t);
  const controller = await fakeServer(t, leaderAnswers({ 'broker-a': [master.address, 1] }));
  const settings = { enableControllerMode: 'true', controllerAddr: controller.address };
  for (const broker of [master, replaced])
    for (const [code, answer] of brokerAnswers(settings)) broker.answers.set(code, answer);
  const reader = readerOf(clientFor(t), namesrv.address);
  const seenWith = async (...addresses: string[]) => {
    namesrv.answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': addresses }));
    await reader.poll();
    return (await reader.poll()).brokers.map(({ address }) => address);
  };
  const both = [master.address, replaced.address];
  assert.deepEqual(await seenWith(...both), both);
  assert.deepEqual(await seenWith(master.address), [master.address]);
  assert.deepEqual(await seenWith(...both), both);
});

async function watching(t: TestContext) {
  const broker = await fakeServer(t, brokerAnswers({ enableControllerMode: 'false' }));
  const listed = clusterInfo({ 'broker-a': [broker.address] });
  const namesrv = await fakeServer(t, new Map([[RequestCode.GET_BROKER_CLUSTER_INFO, listed]]));
  const client = clientFor(t);
  const reader = readerOf(client, namesrv.address);
  await reader.poll();
  return { broker, namesrv, reader, client };
}

test('a group keeps its master while no NameServer lists any brokers because of an error', async (t) => {
  const { broker, namesrv, reader } = await watching(t);
  namesrv.answers.clear();
  const snapshot = await reader.poll();
  assert.equal(groupsOf(snapshot)[0]!.master?.address, broker.address);
  assert.equal(snapshot.unchecked[0]!.subject, namesrv.address);
});

test('the settings of a broker are read again after it did not answer', async (t) => {
  const { broker, reader } = await watching(t);
  const controller = await fakeServer(t, leaderAnswers({ 'broker-a': [broker.address, 3] }));
  broker.answers.set(RequestCode.GET_BROKER_HA_STATUS, 'close');
  await reader.poll();
  for (const [code, answer] of brokerAnswers({ enableControllerMode: 'true', controllerAddr: controller.address }))
    broker.answers.set(code, answer);
  assert.equal((await reader.poll()).records?.get('broker-a')?.masterEpoch, 3);
});

test('a broker that restarts into controller mode between two polls is noticed', async (t) => {
  const { broker, reader, client } = await watching(t);
  const controller = await fakeServer(t, leaderAnswers({ 'broker-a': [broker.address, 3] }));
  for (const [code, answer] of brokerAnswers({ enableControllerMode: 'true', controllerAddr: controller.address }))
    broker.answers.set(code, answer);
  client.remoting.disconnect(broker.address);
  await reader.poll();
  assert.equal((await reader.poll()).records?.get('broker-a')?.masterEpoch, 3);
});

test('a status poll of an unchanged cluster sends one request to each server', async (t) => {
  const { broker, namesrv, reader } = await watching(t);
  const isSendRate = (code: number) => code === RequestCode.VIEW_BROKER_STATS_DATA;
  broker.reached.length = namesrv.reached.length = 0;
  await reader.poll();
  assert.deepEqual(namesrv.reached, [RequestCode.GET_BROKER_CLUSTER_INFO]);
  assert.deepEqual(
    broker.reached.filter((code) => !isSendRate(code)),
    [RequestCode.GET_BROKER_HA_STATUS],
  );
});
