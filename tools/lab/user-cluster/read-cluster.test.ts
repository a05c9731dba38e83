import assert from 'node:assert/strict';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { keysInRelease } from '../../../reference-impl/config/keys-at.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { HostsBySite } from '../../base/sites.ts';
import { placedProcesses } from '../settings/placement.ts';
import { readProfile } from '../settings/profile.ts';
import { topologyFileSchema } from '../settings/topology.ts';
import { profileForClusterTimeouts } from './own-timeouts.ts';
import { readUserCluster } from './read-cluster.ts';

const broker = (host: string, more = '') =>
  `brokerName=orders\nbrokerIP1=${host}\nnamesrvAddr=n1:9876;n2:9876\nenableControllerMode=true\ncontrollerAddr=n1:9878;n2:9878;c3:9878\n${more}`;

function read(files: Readonly<Record<string, string>>, sites: HostsBySite = {}, release = '5.3.3') {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'switchlab-test-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder.path, name), text);
  return readUserCluster({ base: folder.path, path: '.', sites, hosts: [], release });
}

test('the two-site sample becomes a valid topology with its hosts and sites', () => {
  const sites = { east: ['*.east.*'], west: ['*.west.*'] };
  const request = { base: projectRoot, path: 'configs/samples/two-sites', sites, hosts: [], release: null };
  const { topology, notes } = readUserCluster(request);
  assert.ok(topologyFileSchema.safeParse(topology).success);
  assert.equal(
    placedProcesses(topology)
      .map(({ name, site }) => `${name} ${site}`)
      .join(', '),
    'namesrv-0 east, namesrv-1 west, controller-0 east, controller-1 east, controller-2 west, broker-a-0 east, broker-a-1 west',
  );
  assert.deepEqual(notes, []);
});

test("no address, path, class or secret of the user's reaches the lab, and the omitted keys are named", () => {
  const foreign = [
    'haMasterAddress=10.1.1.1:10912',
    'storePathEpochFile=/data/epochs',
    'haListenPort=10912',
    'messageStorePlugIn=com.example.Store',
    'fetchNamesrvAddrByAddressServer=true',
    'metricsExporterType=OTLP_GRPC',
    'initAuthenticationUser={"username":"a","password":"hunter2"}',
    'flushDiskType=SYNC_FLUSH',
  ].join('\n');
  const cluster = read({ 'broker-1.conf': broker('b1', foreign), 'broker-2.conf': broker('b2', foreign) });
  assert.deepEqual(cluster.topology.brokers[0]!.config, { flushDiskType: 'SYNC_FLUSH' });
  assert.match(cluster.notes.at(-1)!, /does not use: fetchNamesrvAddrByAddressServer, haMasterAddress, initAuth/);
  assert.doesNotMatch(JSON.stringify(cluster), /hunter2/);
});

test('each replica keeps its own settings as RocketMQ reads them, and a learner does not come first', () => {
  const { topology } = read({
    'broker-1.conf': broker('b1', 'asyncLearner=true\n'),
    'broker-2.conf': broker('b2', 'allAckInSyncStateSet=true \nhaMaxTimeSlaveNotCatchup=75000\n'),
  });
  const [{ group, hosts, configs }] = topology.brokers as [(typeof topology.brokers)[number]];
  assert.deepEqual([group, hosts], ['orders', ['b2', 'b1']]);
  assert.notEqual(configs![0]!.allAckInSyncStateSet, 'true');
  assert.deepEqual(configs![1], { asyncLearner: 'true' });
  const { keys, deadlines } = profileForClusterTimeouts(readProfile('compressed'), topology);
  assert.deepEqual([keys.broker, deadlines.switch], [{}, readProfile('documented').deadlines.switch + 60_000]);
});

test('servers without a file are taken from the lists of the others, and noted', () => {
  const embedded =
    'enableControllerInNamesrv=true\ncontrollerDLegerGroup=g\ncontrollerDLegerPeers=n0-n1:9878;n1-n2:9878;n2-c3:9878\ncontrollerDLegerSelfId=n1\n';
  const { topology, notes } = read({ 'namesrv.conf': embedded, 'broker.conf': broker('b1') });
  const places = placedProcesses(topology).map(({ host, roles }) => `${host} ${roles.join('+')}`);
  assert.deepEqual(places.sort(), ['b1 broker', 'c3 controller', 'n1 namesrv+controller', 'n2 namesrv+controller']);
  assert.match(notes.join('\n'), /No file was given.*n1, c3/);
});

const fixed = (role: string, id: number, more = '') =>
  `brokerName=orders\nbrokerRole=${role}\nbrokerId=${id}\nbrokerIP1=b${id}\nnamesrvAddr=n1:9876;n2:9876\n${more}`;
const pair = { 'broker-1.conf': fixed('SLAVE', 1), 'broker-2.conf': fixed('SYNC_MASTER', 0) };
const member = (id: string) =>
  `brokerName=orders\nnamesrvAddr=n1:9876\nenableDLegerCommitLog=true\ndLegerGroup=g\ndLegerPeers=n0-b0:40911;n1-b1:40911;n2-b2:40911\ndLegerSelfId=${id}\n`;

test('a pair with fixed roles keeps its roles and its release, and its master comes first', () => {
  const { topology } = read(pair, {}, '4.9.7');
  assert.ok(topologyFileSchema.safeParse(topology).success);
  assert.partialDeepStrictEqual(topology, {
    namesrvs: [{ release: 'old' }, { release: 'old' }],
    brokers: [{ release: 'old', roles: 'fixed', hosts: ['b0', 'b1'], configs: [{ brokerRole: 'SYNC_MASTER' }, {}] }],
  });
  assert.equal(topology.proxy, undefined);
});

test('one NameServer file applies to the NameServers that have none', () => {
  const { namesrvs } = read({ ...pair, 'namesrv.conf': 'supportActingMaster=true\n' }).topology;
  assert.deepEqual(
    namesrvs.map(({ config }) => config.supportActingMaster),
    ['true', 'true'],
  );
});

test('fixed roles without a list of NameServers get one, and a note', () => {
  const { topology, notes } = read({ 'broker.conf': 'brokerName=a\nbrokerIP1=b0\n' });
  assert.equal(topology.namesrvs.length, 1);
  assert.match(notes.join(), /one-assumed-nameserver/);
});

test('a DLedger group has every member of its list', () => {
  const { topology, notes } = read({ 'broker-1.conf': member('n1') });
  assert.partialDeepStrictEqual(topology.brokers, [{ roles: 'dledger', replicas: 3, hosts: ['b0', 'b1', 'b2'] }]);
  assert.match(notes.join(), /No file was given.*b0, b2/);
});

test('brokers that cannot form a group are refused with their place', () => {
  const refused = [
    [fixed('SLAVE', 1), fixed('SLAVE', 2), /broker-1\.conf:2 This slave has no master/],
    [broker('b0'), fixed('SLAVE', 1), /broker-2\.conf of the same group has a fixed role/],
  ] as const;
  for (const [first, second, message] of refused)
    assert.throws(() => read({ 'broker-1.conf': first, 'broker-2.conf': second }), message);
});

test('the Proxy keeps its numbers and switches, but no address or secret', () => {
  const proxy = {
    namesrvAddr: 'n1:9876;n2:9876',
    grpcServerPort: 8081,
    metricCollectorAddress: 'hunter2',
    topicRouteServiceCacheRefreshSeconds: 5,
  };
  const cluster = read({ ...pair, 'rmq-proxy.json': JSON.stringify(proxy) });
  assert.deepEqual(cluster.topology.proxy, { config: { topicRouteServiceCacheRefreshSeconds: '5' } });
  assert.doesNotMatch(JSON.stringify(cluster), /hunter2/);
  assert.ok(!topologyFileSchema.safeParse({ proxy: { config: { namesrvAddr: 'n1:9876' } } }).success);
  assert.match(read({ ...pair, 'rmq-proxy.json': '{"proxyMode":"local"}' }).notes.join(), /inside a broker/);
  assert.throws(() => read({ ...pair, 'rmq-proxy.json': '{"proxyMode":' }), /rmq-proxy\.json/);
});

test('a broker without namesrvAddr gets the NameServers of the copy, and a note', () => {
  const { notes } = read({ ...pair, 'broker-1.conf': fixed('SLAVE', 1).replace(/namesrvAddr.*/, '') });
  assert.match(notes.join('\n'), /NAMESRV_ADDR: broker-1\.conf\.$/m);
});

test('each member of a DLedger group keeps its brokerRole, and the id without which a slave does not start', () => {
  const slave = `${member('n1')}brokerRole=SLAVE\nbrokerId=1\n`;
  const { topology } = read({ 'broker-0.conf': member('n0'), 'broker-1.conf': slave });
  assert.deepEqual(topology.brokers[0]!.configs, [{}, { brokerRole: 'SLAVE', brokerId: '1' }, {}]);
});

test("plain texts and a fork's switches are kept, and any other line is named by its place", () => {
  const more = 'regionId=east\nacmeFastPath=true\nacmeLicence=hunter2\n';
  const cluster = read({ 'broker.conf': broker('b1', more) });
  assert.deepEqual(cluster.topology.brokers[0]!.config, { regionId: 'east', '+acmeFastPath': 'true' });
  assert.match(cluster.notes.at(-1)!, /does not use: broker\.conf:8\.$/);
});

test('every switch, number and enumeration of a broker, other than a port or the mode, is kept or reported', () => {
  const keys = [...keysInRelease('broker', '5.5.1')].filter(
    ([key, { spec }]) => spec.kind !== 'string' && !/Port$|^enable(ControllerMode|DLegerCommitLog)$/.test(key),
  );
  const lines = keys.map(
    ([key, { spec }]) => `${key}=${spec.kind === 'boolean' ? 'false' : (spec.words?.at(-1) ?? 7)}`,
  );
  for (const start of [broker('b1'), member('n0')]) {
    const { topology, notes } = read({ 'broker.conf': start + lines.join('\n') }, {}, '5.5.1');
    const accounted = new Set([...Object.keys(topology.brokers[0]!.config), ...notes.at(-1)!.split(/\W+/)]);
    assert.deepEqual(
      keys.map(([key]) => key).filter((key) => !accounted.has(key)),
      [],
    );
  }
});
