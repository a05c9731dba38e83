import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { parseProperties } from '../../../../reference-impl/config/properties.ts';
import { propertiesText } from '../../../base/text/properties-text.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { SetupError } from '../../../base/errors.ts';
import { settingChangesInCopy } from '../../../lab/user-cluster/copy-settings.ts';
import { reserveLabAddresses } from './lab-addresses.ts';
import { rewriteConfig } from './rewrite.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';

function copyOf(...[server, given]: Parameters<typeof rewriteConfig>) {
  const config = rewriteConfig(server, given);
  return { config, changes: settingChangesInCopy(server.file, config) };
}

const options = (addresses: ReadonlyMap<string, string>) => ({
  addresses,
  namesrvs: ['127.0.0.1:10000'],
  controllers: ['127.0.0.1:1', '127.0.0.1:2'],
  folder: '/site/broker-a-0',
  freePort: () => 4711,
  overrides: {},
});

test('addresses, ports and paths are rewritten, message expiry is disabled, and all other keys are kept', async () => {
  const all = sampleServers(['production']);
  const addresses = await reserveLabAddresses(all);
  const broker = all.find(({ name }) => name === 'broker-a-0')!;
  const { config, changes } = copyOf(broker, options(addresses));
  const untouched = broker.file.facts.pairs.filter(({ key }) => !changes.some((change) => change.key === key));
  for (const { key, value } of untouched) assert.equal(config[key], value, key);
  assert.ok(untouched.some(({ key }) => key === 'allAckInSyncStateSet'));
  assert.deepEqual(
    changes.map(({ key }) => key),
    [
      'brokerIP1',
      'brokerIP2',
      'listenPort',
      'namesrvAddr',
      'storePathRootDir',
      'deleteWhen',
      'controllerAddr',
      'diskMaxUsedSpaceRatio',
      'cleanFileForciblyEnable',
      'bindAddress',
    ],
  );
  assert.equal(config.deleteWhen, '24');
  assert.equal(config.storePathRootDir, '/site/broker-a-0/files/data/rocketmq/store');
  assert.equal(String(config.controllerAddr).split(';').length, 3);
  assert.ok(!Object.values(config).some((value) => String(value).includes('example.com')));
});

test('every server gets its own local address, and all brokers get the same NameServer list', async () => {
  const all = sampleServers(['production']);
  const places = [...(await reserveLabAddresses(all)).values()];
  assert.equal(new Set(places).size, 2 + 3 + 6 + 6);
  const addresses = await reserveLabAddresses(all);
  const lists = all
    .filter(({ role }) => role === 'broker')
    .map((broker) => copyOf(broker, options(addresses)).config.namesrvAddr);
  assert.equal(new Set(lists).size, 1);
});

test('a reference to a server without a configuration file is rejected, with file, line and key', async () => {
  const all = sampleServers(['production']);
  const addresses = new Map([...(await reserveLabAddresses(all))].filter(([address]) => !address.includes('mq-ctl-2')));
  const broker = all.find(({ role }) => role === 'broker')!;
  assert.throws(
    () => copyOf(broker, options(addresses)),
    (error) => error instanceof SetupError && /\.conf:\d+ controllerAddr refers to mq-ctl-2/.test(error.message),
  );
});

test('haMasterAddress and a DNS name for all controllers are rewritten to local addresses', async () => {
  await using folder = await temporaryFolder();
  const write = (name: string, keys: Settings) => writeFileSync(path.join(folder.path, name), propertiesText(keys));
  const usual = { brokerName: 'a', namesrvAddr: 'ns:9876', brokerClusterName: 'c' };
  write('namesrv.conf', { listenPort: 9876, kvConfigPath: '/kv' });
  write('master.conf', { ...usual, brokerRole: 'SYNC_MASTER', brokerIP1: 'm', listenPort: 10911 });
  write('slave.conf', { ...usual, brokerRole: 'SLAVE', brokerId: 1, brokerIP1: 's', haMasterAddress: 'm:10912' });
  const dns = { fetchControllerAddrByDnsLookup: true, controllerAddr: 'ctl.example.com:9878' };
  write('named.conf', { ...usual, enableControllerMode: true, brokerIP1: 'n', ...dns });
  const all = sampleServers([folder.path]);
  const addresses = await reserveLabAddresses(all);
  const configOf = (name: string) => copyOf(all.find((server) => server.name === name)!, options(addresses)).config;
  const master = addresses.get('m:10911')!;
  assert.equal(configOf('slave').haMasterAddress, `127.0.0.1:${Number(master.split(':')[1]) + 1}`);
  const { controllerAddr, fetchControllerAddrByDnsLookup } = configOf('named');
  assert.deepEqual([controllerAddr, fetchControllerAddrByDnsLookup], ['127.0.0.1:1;127.0.0.1:2', 'false']);
});

test('any other key that points to another machine is rejected unless it is overridden', async () => {
  await using folder = await temporaryFolder();
  const keys = {
    brokerName: 'a',
    namesrvAddr: 'ns:9876',
    brokerIP1: 'm',
    rmqAddressServerDomain: 'names.example.com:8080',
  };
  writeFileSync(path.join(folder.path, 'broker.conf'), propertiesText(keys));
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'listenPort=9876\nkvConfigPath=/kv\n');
  const all = sampleServers([folder.path]);
  const addresses = await reserveLabAddresses(all);
  const broker = all.find(({ role }) => role === 'broker')!;
  assert.throws(
    () => copyOf(broker, options(addresses)),
    /broker\.conf:\d+ rmqAddressServerDomain points to another machine, names\.example\.com:8080/,
  );
  const overrides = { rmqAddressServerDomain: '' };
  assert.equal(copyOf(broker, { ...options(addresses), overrides }).config.rmqAddressServerDomain, '');
});

async function withKey(key: string, value: string) {
  await using folder = await temporaryFolder();
  const keys = { brokerName: 'a', namesrvAddr: 'ns:9876', brokerIP1: 'm', [key]: value };
  writeFileSync(path.join(folder.path, 'broker.conf'), propertiesText(keys));
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'listenPort=9876\nkvConfigPath=/kv\n');
  const all = sampleServers([folder.path]);
  const addresses = await reserveLabAddresses(all);
  return { addresses, ...copyOf(all.find(({ role }) => role === 'broker')!, options(addresses)) };
}

for (const value of [
  'collector:4317',
  'http://collector:4317',
  'http://collector/v1',
  'https://user@collector:4317/v1',
  'ipv4:10.0.0.7:4317',
  '127.0.0.1:4317,collector:4317',
  '[2001:db8::1]:4317',
])
  test(`the value ${value} is rejected because it points to another machine`, async () => {
    await assert.rejects(
      withKey('somePluginTarget', value),
      /broker\.conf:\d+ somePluginTarget points to another machine/,
    );
  });

test('loopback addresses and other values are kept, and a URL of a cluster server is rewritten', async () => {
  for (const value of ['http://localhost:4317', '127.0.0.1:4317', '1s 5s', '04:30', 'com.acme.Auth$Provider', 'a;b']) {
    const { config } = await withKey('somePluginTarget', value);
    assert.equal(config.somePluginTarget, value);
  }
  const { config, addresses } = await withKey('somePluginTarget', 'http://ns:9876/x');
  assert.equal(config.somePluginTarget, `http://${addresses.get('ns:9876')}/x`);
});

test('metrics export is disabled, and the change is reported', async () => {
  const type = await withKey('metricsExporterType', 'OTLP_GRPC');
  assert.equal(type.config.metricsExporterType, 'DISABLE');
  assert.ok(type.changes.some(({ key, from }) => key === 'metricsExporterType' && from === 'OTLP_GRPC'));
  const target = await withKey('metricsGrpcExporterTarget', 'http://collector:4317');
  assert.equal(target.config.metricsGrpcExporterTarget, '');
  assert.ok(target.changes.some(({ key }) => key === 'metricsGrpcExporterTarget'));
  assert.equal((await withKey('metricsLabel', 'instance_id:7')).config.metricsLabel, 'instance_id:7');
});

test('a NameServer that no broker uses is rejected', () => {
  const files = [
    'production-4.9/broker-a-0.conf',
    'namesrv.conf',
    'production/namesrv-1.conf',
    'production/namesrv-2.conf',
  ];
  assert.throws(
    () => sampleServers(files),
    (error) => error instanceof SetupError && /lists 2 NameServers, but files for 3 were given/.test(error.message),
  );
});

test('every absolute path is moved into the rehearsal folder, regardless of its key', async () => {
  await using folder = await temporaryFolder();
  const sample = new URL('../../../../configs/samples/production/', import.meta.url);
  const more = 'storeCheckpoint=/data/checkpoint\nstorePathCommitLog=/a/log,/b/log\nmessageDelayLevel=1s 5s\n';
  for (const name of ['namesrv-1', 'namesrv-2', 'controller-1', 'controller-2', 'controller-3', 'broker-a-0']) {
    const text = readFileSync(new URL(`${name}.conf`, sample), 'utf8');
    writeFileSync(path.join(folder.path, `${name}.conf`), name.startsWith('broker') ? `${text}\n${more}` : text);
  }
  const all = sampleServers([folder.path]);
  const broker = all.find(({ role }) => role === 'broker')!;
  const { config } = copyOf(broker, options(await reserveLabAddresses(all)));
  assert.equal(config.storeCheckpoint, '/site/broker-a-0/files/data/checkpoint');
  assert.equal(config.storePathCommitLog, '/site/broker-a-0/files/a/log,/site/broker-a-0/files/b/log');
  assert.equal(config.messageDelayLevel, '1s 5s');
});

test('every commit log folder in a list is moved into the rehearsal folder, with or without spaces', async () => {
  await using folder = await temporaryFolder();
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'listenPort=9876\nkvConfigPath=/kv\n');
  const moved = async (storePathCommitLog: string) => {
    const keys = { brokerName: 'a', namesrvAddr: 'ns:9876', brokerIP1: 'm', storePathCommitLog };
    writeFileSync(path.join(folder.path, 'broker.conf'), propertiesText(keys));
    const all = sampleServers([folder.path]);
    const broker = all.find(({ role }) => role === 'broker')!;
    return copyOf(broker, options(await reserveLabAddresses(all))).config.storePathCommitLog;
  };
  const both = '/site/broker-a-0/files/data1/log,/site/broker-a-0/files/data2/log';
  assert.equal(await moved('/data1/log, /data2/log'), both);
  assert.equal(await moved('/data1/log,/data2/log,'), both);
  await assert.rejects(moved('/data1/log,log2'), /storePathCommitLog = .* mixes absolute and relative paths/);
});

test('spaces in values are preserved as RocketMQ reads them, and rocketmqHome is dropped', async () => {
  await using folder = await temporaryFolder();
  const odd = 'allAckInSyncStateSet=true \nminInSyncReplicas=2 \nmessageDelayLevel=\\ 1s\nrocketmqHome=/opt/rocketmq\n';
  const usual = 'brokerName=a\nnamesrvAddr=ns:9876\nbrokerIP1=m\n';
  writeFileSync(path.join(folder.path, 'broker.conf'), usual + odd);
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'listenPort=9876\nkvConfigPath=/kv\n');
  const all = sampleServers([folder.path]);
  const broker = all.find(({ role }) => role === 'broker')!;
  const { config, changes } = copyOf(broker, options(await reserveLabAddresses(all)));
  const read = Object.fromEntries(parseProperties(propertiesText(config), 'b').map(({ key, value }) => [key, value]));
  assert.deepEqual(
    [read.allAckInSyncStateSet, read.minInSyncReplicas, read.messageDelayLevel, read.rocketmqHome],
    ['true ', '2 ', ' 1s', undefined],
  );
  assert.ok(changes.some(({ key, from }) => key === 'rocketmqHome' && from === '/opt/rocketmq'));
});

test('a rehearsal reproduces a space in an address list, but rejects one in a peer list', async () => {
  await using folder = await temporaryFolder();
  const written = async (more: Settings) => {
    const keys = { brokerName: 'a', brokerIP1: 'm', namesrvAddr: 'ns:9876 ; nt:9876', ...more };
    writeFileSync(path.join(folder.path, 'broker.conf'), propertiesText(keys));
    const all = sampleServers([folder.path]);
    const broker = all.find(({ role }) => role === 'broker')!;
    return copyOf(broker, options(await reserveLabAddresses(all))).config.namesrvAddr;
  };
  assert.match(String(await written({})), /^127\.0\.0\.1:\d+ ; 127\.0\.0\.1:\d+$/);
  const dLegerPeers = 'n0-m:40911; n1-n:40911';
  await assert.rejects(written({ enableDLegerCommitLog: true, dLegerPeers }), /dLegerPeers has a space next to/);
});

test('a boolean setting is case-insensitive, but a trailing space makes it false', () => {
  assert.equal(roleModeOf({ enableControllerMode: 'TRUE' }), 'elected');
  assert.equal(roleModeOf({ enableControllerMode: 'true ' }), 'fixed');
});

test('a rehearsal asks no address server for NameServers', async () => {
  const key = 'fetchNamesrvAddrByAddressServer';
  assert.partialDeepStrictEqual((await withKey(key, 'true')).changes, [{ key, from: 'true', to: 'false' }]);
});
