import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { parseAddress } from '../../base/address.ts';
import { systemClock } from '../../base/clock.ts';
import { freePort } from '../../base/free-port.fixture.ts';
import { type Log, silentLog } from '../../base/log.ts';
import { type BrokerConfig, brokerConfig } from '../../config/broker.ts';
import { startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker, type TestBroker, until } from '../test-broker.fixture.ts';
import { expectedMasterAt, verifyMasterIdentity } from './master-identity.ts';

const ofGroupA = brokerConfig('new', { brokerName: 'broker-a', brokerClusterName: 'DefaultCluster' });
const secured: Partial<BrokerConfig> = {
  authenticationEnabled: true,
  authenticationMetadataProvider:
    'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
};

const portOf = ({ address }: TestBroker) => parseAddress(address).port;
const haAddressOf = (broker: TestBroker) => `127.0.0.1:${portOf(broker) + 1}`;

async function logEndOf(broker: TestBroker): Promise<number> {
  const { body } = await broker.ask(RequestCode.GET_BROKER_RUNTIME_INFO);
  return Number(JSON.parse(String(body)).table.commitLogMaxOffset);
}

async function startNamesrv(t: TestContext): Promise<string> {
  const namesrv = await startTestNamesrv('new');
  t.after(() => namesrv[Symbol.asyncDispose]());
  return namesrv.address;
}

test('a broker is the master only with the names of the group, and the HA address that was dialled', async () => {
  await using master = await startTestBroker('old');
  const { client, address } = master;
  await verifyMasterIdentity(client, ofGroupA, { address, haAddress: haAddressOf(master) });
  await assert.rejects(
    verifyMasterIdentity(client, { ...ofGroupA, brokerName: 'broker-b' }, { address }),
    /belongs to DefaultCluster\/broker-a, not to DefaultCluster\/broker-b/,
  );
  await assert.rejects(
    verifyMasterIdentity(client, { ...ofGroupA, brokerClusterName: 'Other' }, { address }),
    /not to Other/,
  );
  await assert.rejects(
    verifyMasterIdentity(client, ofGroupA, { address, haAddress: '127.0.0.1:9' }),
    /not at 127.0.0.1:9/,
  );
});

test('in controller mode, a replica of the group that is not elected is not the master', async () => {
  const controllerAddr = `127.0.0.1:${await freePort()}`;
  await using replica = await startTestBroker('new', {
    enableControllerMode: true,
    controllerAddr,
    syncBrokerMetadataPeriod: 50,
  });
  const expected = { address: replica.address, isElected: true };
  await assert.rejects(verifyMasterIdentity(replica.client, ofGroupA, expected), /is not a master/);
});

test('a master that denies access is identified by the NameServers', async (t) => {
  const namesrvAddr = await startNamesrv(t);
  await using master = await startTestBroker('new', { ...secured, namesrvAddr });
  const { client, address } = master;
  await verifyMasterIdentity(client, { ...ofGroupA, namesrvAddr }, { address });
  const ofGroupB = { ...ofGroupA, namesrvAddr, brokerName: 'broker-b' };
  await assert.rejects(verifyMasterIdentity(client, ofGroupB, { address }), /the NameServers do not confirm/);
  await assert.rejects(verifyMasterIdentity(client, ofGroupA, { address }), /the NameServers do not confirm/);
});

test('haMasterAddress may be another name for the master', () => {
  const announced = { address: '10.0.0.1:10911', haAddress: '10.0.0.1:10920' };
  assert.deepEqual(expectedMasterAt('10.0.0.1:10920', announced), announced);
  assert.deepEqual(expectedMasterAt('service:30920', announced), { address: 'service:30911' });
  assert.deepEqual(expectedMasterAt('service:10912', null), { address: 'service:10911' });
});

test("a slave with a fixed role copies neither log nor topics from a stranger at its master's address", async (t) => {
  const namesrvAddr = await startNamesrv(t);
  const warnings = new Set<string>();
  const warn = (fields: object, text: string) => {
    if (JSON.stringify(fields).includes('belongs to DefaultCluster/broker-b')) warnings.add(text);
  };
  const log: Log = { ...silentLog, warn, child: () => log };
  const hastyClock = Object.create(systemClock) as typeof systemClock;
  hastyClock.every = (periodMs, run) => systemClock.every(Math.min(periodMs, 200), run);

  const master = await startTestBroker('old', { namesrvAddr });
  const asSlave = { namesrvAddr, brokerRole: 'SLAVE', brokerId: 1, haSendHeartbeatInterval: 50 } as const;
  await using slave = await startTestBroker('old', asSlave, undefined, log, hastyClock);
  await master.send('Orders');
  const logEnd = await logEndOf(master);
  await until(
    async () => (await logEndOf(slave)) === logEnd,
    () => 'the slave has not copied the message',
  );
  await master[Symbol.asyncDispose]();

  await using stranger = await startTestBroker('old', { brokerName: 'broker-b', listenPort: portOf(master) });
  await stranger.send('Others');
  await stranger.send('Others');
  warnings.clear();
  await until(
    () => warnings.size === 2,
    () => `the slave has only warned: ${[...warnings].join()}`,
  );
  assert.equal(await logEndOf(slave), logEnd);
  assert.doesNotMatch(String((await slave.ask(RequestCode.GET_ALL_TOPIC_CONFIG)).body), /Others/);
});
