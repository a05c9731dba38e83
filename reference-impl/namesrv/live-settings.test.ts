import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { until } from '../broker/test-broker.fixture.ts';
import { ManualClock } from '../base/manual-clock.fixture.ts';
import { silentLog } from '../base/log.ts';
import { releaseHasKey } from '../config/key-table.ts';
import { namesrvServerKeys } from '../config/namesrv.ts';
import { serverKeyUseOf } from '../config/server-updates.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { RequestCode } from '../remoting/codes.ts';
import { createRemotingServer } from '../remoting/server.ts';
import type { ExtFields } from '../remoting/types.ts';
import { startTestNamesrv, registrationRequest } from './test-namesrv.fixture.ts';

const clock = new ManualClock(Date.now());
const lab = await startTestNamesrv('new', {}, clock);
const broker = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
await broker.start();
const brokerAddr = `127.0.0.1:${broker.port}`;
let told = 0;
broker.handle(RequestCode.NOTIFY_MIN_BROKER_ID_CHANGE, () => void told++);
after(async () => {
  await lab[Symbol.asyncDispose]();
  await broker.stop();
});

const ask = (code: number, extFields: ExtFields = {}, body: string | null = null) =>
  lab.ask({ code, extFields, body: body === null ? null : Buffer.from(body) });
const change = (lines: string) => ask(RequestCode.UPDATE_NAMESRV_CONFIG, {}, lines);

await ask(RequestCode.PUT_KV_CONFIG, { namespace: 'ORDER_TOPIC_CONFIG', key: 'FT', value: 'fb:4' });
const register = (more = {}) => lab.register({ brokerId: 0, ...more });
const identity = (brokerId: number) => ({ brokerName: 'fb', clusterName: 'c', brokerId: String(brokerId) });

const leaveMaster = () => ask(RequestCode.UNREGISTER_BROKER, { ...identity(0), brokerAddr: '10.0.0.1:10911' });

type Look = () => Promise<unknown>;

const orderOfRoute: Look = async () => {
  await register();
  return (await lab.route('FT'))!.orderTopicConf;
};
const orderOfRegistration: Look = async () => (await register()).body !== null;
const allTopics: Look = async () => (await ask(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER)).code;
const topicsOfCluster: Look = async () => (await ask(RequestCode.GET_TOPICS_BY_CLUSTER, { cluster: 'c' })).code;
const routeCode: Look = async () => {
  await register();
  return (await ask(RequestCode.GET_ROUTEINFO_BY_TOPIC, { topic: 'FT' })).code;
};
const leave: Look = async () => {
  await register();
  return (await leaveMaster()).code;
};
const registerPair = async () => {
  await register({ enableActingMaster: true });
  await register({ brokerId: 1, brokerAddr, enableActingMaster: true });
};
/** Probe: the broker ids in the route after the master has left and a slave could act as master. */
const idsWithoutMaster: Look = async () => {
  await registerPair();
  await leaveMaster();
  return [...(await lab.route('FT'))!.brokerDatas[0]!.brokerAddrs.keys()].join();
};
/** Probe: whether a broker has expired after 150 s without a heartbeat, which is 30 s past its timeout. */
const isGone: Look = async () => {
  // Let the scan that was scheduled with the previous interval run first.
  clock.advance(600_000);
  // Use a separate client, because the NameServer closes the connection of an expired broker.
  const silent = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  const request = registrationRequest(
    'new',
    { brokerName: 'silent', brokerId: 0, brokerAddr: 'silent:1' },
    { topics: ['Silent', 'Other'] },
  );
  const { code, remark } = await silent.invoke(lab.address, request, 5000);
  assert.equal(code, 0, remark ?? '');
  clock.advance(150_000);
  const isThere = (await lab.route('Silent')) !== null;
  await silent.close();
  return !isThere;
};
/** Probe: whether a slave is notified that its master has left. Waits for the notification only if it is enabled. */
const isTold: Look = async () => {
  const before = told;
  await registerPair();
  await leaveMaster();
  const isExpected = String((await ask(RequestCode.GET_NAMESRV_CONFIG)).body).includes('notifyMinBrokerIdChanged=true');
  await until(
    () => told > before || !isExpected,
    () => 'the broker is not told',
    20_000,
  );
  return told > before;
};
const topicLeftOut: Look = async () => {
  await lab.register({ brokerId: 0 }, { topics: ['FT', 'Gone'], dataVersion: { counter: 2 } });
  await lab.register({ brokerId: 0 }, { topics: ['FT'], dataVersion: { counter: 3 } });
  return (await lab.route('Gone')) === null;
};

const rows: readonly (readonly [set: string, look: Look, before: unknown, now: unknown, given?: string])[] = [
  ['orderMessageEnable=true', orderOfRoute, null, 'fb:4'],
  ['returnOrderTopicConfigToBroker=false', orderOfRegistration, true, false],
  ['enableAllTopicList=false', allTopics, 0, 1],
  ['enableTopicList=false', topicsOfCluster, 0, 1],
  ['waitSecondsForService=99999', routeCode, 0, 1, 'needWaitForService=true\nwaitSecondsForService=0'],
  ['needWaitForService=true', routeCode, 0, 1, 'waitSecondsForService=99999'],
  ['unRegisterBrokerQueueCapacity=0', leave, 0, 1],
  ['supportActingMaster=true', idsWithoutMaster, '1', '0'],
  ['scanNotActiveBrokerInterval=500000', isGone, true, false],
  ['notifyMinBrokerIdChanged=true', isTold, false, true],
  ['deleteTopicWithBrokerRegistration=true', topicLeftOut, false, true],
];

const keyOf = (line: string) => line.slice(0, line.indexOf('='));

for (const [set, look, before, now, given = ''] of rows) {
  test(`${set} takes effect without a restart`, async () => {
    const shown = String((await ask(RequestCode.GET_NAMESRV_CONFIG)).body);
    const keys = [...given.split('\n'), set].filter(Boolean).map(keyOf);
    const earlier = keys.map((key) => new RegExp(`^${key}=.*$`, 'm').exec(shown)![0]).join('\n');
    await change(given);
    assert.deepEqual(await look(), before);
    assert.equal((await change(set)).code, 0);
    assert.deepEqual(await look(), now);
    assert.equal((await change(earlier)).code, 0);
  });
}

test('every key that can change at run time has a test case', () => {
  const tried = rows.map(([set]) => keyOf(set)).sort();
  const known = Object.entries(namesrvServerKeys).filter(([, spec]) => releaseHasKey(spec, 'new'));
  const live = known.map(([key]) => key).filter((key) => serverKeyUseOf('namesrv', key) === 'live');
  assert.deepEqual(live.sort(), tried);
});

test('an update with a restart-only or unimplemented key is rejected as a whole and names the key', async () => {
  for (const [line, reason] of [
    ['listenPort=1', /listenPort cannot change while the NameServer runs/],
    ['clusterTest=true', /clusterTest cannot change/],
    ['enableShutdownGracefully=true', /enableShutdownGracefully is not built: this NameServer stops without/],
  ] as const) {
    const { code, remark } = await change(`orderMessageEnable=true\n${line}`);
    assert.equal(code, 1);
    assert.match(remark!, reason);
  }
  assert.equal(await orderOfRoute(), null);
  assert.equal((await change('serverWorkerThreads=9\nunheardOf=1')).code, 0);
});
