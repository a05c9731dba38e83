import assert from 'node:assert/strict';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { Sites } from '../../base/sites.ts';
import { placedProcesses } from '../settings/placement.ts';
import { readProfile } from '../settings/profile.ts';
import { topologyPart } from '../settings/topology.ts';
import { withOwnTimeouts } from './own-timeouts.ts';
import { readUserCluster } from './read-cluster.ts';

const broker = (host: string, more = '') =>
  `brokerName=orders\nbrokerIP1=${host}\nnamesrvAddr=n1:9876;n2:9876\nenableControllerMode=true\ncontrollerAddr=n1:9878;n2:9878;c3:9878\n${more}`;

function read(files: Readonly<Record<string, string>>, sites: Sites = {}) {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'switchlab-test-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder.path, name), text);
  return readUserCluster({ base: folder.path, path: '.', sites, hosts: [], release: '5.3.3' });
}

test('the two-site sample becomes a valid topology with its hosts and sites', () => {
  const sites = { east: ['*.east.*'], west: ['*.west.*'] };
  const request = { base: projectRoot, path: 'configs/samples/two-sites', sites, hosts: [], release: null };
  const { topology, notes } = readUserCluster(request);
  assert.ok(topologyPart.safeParse(topology).success);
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
  const { keys, deadlines } = withOwnTimeouts(readProfile('compressed'), topology);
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

test('a broker with a fixed role is refused with its place', () => {
  assert.throws(
    () => read({ 'broker.conf': 'brokerName=a\nenableControllerMode=false\n' }),
    /broker\.conf:2 enableControllerMode is not true/,
  );
});

test('a mode that only looks true is refused with the cause', () => {
  const refuses = (value: string, cause: RegExp) =>
    assert.throws(() => read({ 'broker.conf': `brokerName=a\nenableControllerMode=${value}\n` }), cause);
  for (const value of ['true ', 'true\t']) refuses(value, /broker\.conf:2 .*whitespace after/);
  for (const value of ['true # since May', 'yes']) refuses(value, /broker\.conf:2 .*anything but the word true/);
});
