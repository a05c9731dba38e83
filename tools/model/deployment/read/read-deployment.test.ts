import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { SetupError } from '../../../base/errors.ts';
import { folderWith, readDeploymentIn } from '../folder.fixture.ts';
import type { DeploymentRequest } from './read-deployment.ts';
import { readBrokerStore, readControllerStore } from '../store/store-facts.ts';

const broker = 'brokerName = a\nstorePathRootDir = /data/store\n';
const controller = 'controllerDLegerGroup = g\n';

test('roles are inferred from file names, else from keys, else from folder names', async () => {
  await using folder = await folderWith({
    'mq-1/namesrv.properties': controller,
    'mq-1/one.conf': broker,
    'mq-2/two.conf': controller,
    'mq-2/BROKER.CONF': broker,
    'mq-2/three.conf': 'kvConfigPath = /x\ncontrollerDLegerGroup = g\n',
    'controllers/four.conf': 'listenPort = 1\n',
    'other/five.conf': 'listenPort = 1\n',
    'other/rmq-proxy.json': '{\n "rocketMQClusterName": "c",\n "grpcServerPort": 9081\n}',
    'other/README.md': 'no configuration',
  });
  const { deployment, leftOut } = readDeploymentIn(folder.base, { paths: ['.'] });
  const roles = Object.fromEntries(deployment.files.map((file) => [file.path, file.role]));
  assert.deepEqual(roles, {
    'controllers/four.conf': 'controller',
    'mq-1/namesrv.properties': 'namesrv',
    'mq-1/one.conf': 'broker',
    'mq-2/BROKER.CONF': 'broker',
    'mq-2/three.conf': 'namesrv',
    'mq-2/two.conf': 'controller',
    'other/rmq-proxy.json': 'proxy',
  });
  assert.deepEqual(
    leftOut.map((file) => file.path),
    ['other/five.conf'],
  );
  assert.equal(deployment.files.find(({ role }) => role === 'proxy')!.line('grpcServerPort'), 3);
});

test('a template is skipped in a folder, and read when named explicitly', async () => {
  const files = { 'a.conf': broker, 'b.conf.j2': broker, 'nginx.conf.j2': 'worker_processes 1;\n' };
  await using folder = await folderWith(files);
  const { leftOut } = readDeploymentIn(folder.base, { paths: ['.'] });
  assert.deepEqual(
    leftOut.map((file) => file.path),
    ['b.conf.j2'],
  );
  const named = readDeploymentIn(folder.base, { paths: ['b.conf.j2'] });
  assert.equal(named.deployment.files[0]!.role, 'broker');
});

test('versions, hosts and stores are assigned to their files, and the most specific option wins', async () => {
  await using folder = await folderWith({
    'a/broker.conf': broker,
    'b/broker.conf': broker,
    'c.conf': controller,
    'store/brokerIdentity': 'c#a#2',
    'store/epochFileCheckpoint': '2\n0\n1-0\n2-88\n',
  });
  const { deployment } = readDeploymentIn(folder.base, {
    byRole: { broker: ['a/broker.conf', 'b/broker.conf'], controller: ['c.conf'] },
    versions: ['a/broker.conf=4.9.7', 'broker=5.1.0', '5.5.0'],
    hosts: ['c.conf=mq-3'],
    stores: ['b/broker.conf=store'],
    controllerStores: ['c.conf=nowhere'],
  });
  const facts = deployment.files.map((file) => [file.path, file.version, file.facts.host]);
  assert.deepEqual(facts, [
    ['c.conf', '5.5.0', 'mq-3'],
    ['a/broker.conf', '4.9.7', null],
    ['b/broker.conf', '5.1.0', null],
  ]);
  const { store } = deployment.files[2]!.facts;
  assert.deepEqual(store!.identity, { cluster: 'c', broker: 'a', id: 2 });
  assert.deepEqual(store!.epochs, [
    { epoch: 1, startOffset: 0 },
    { epoch: 2, startOffset: 88 },
  ]);
  assert.deepEqual(deployment.files[0]!.facts.controllerStore, { path: 'nowhere', exists: false, empty: true });
  const { deployment: byFolder } = readDeploymentIn(folder.base, { paths: ['a/broker.conf'], hostsByFolder: true });
  assert.equal(byFolder.files[0]!.facts.host, 'a');
});

test('a file that no container reads is checked only when named explicitly', async () => {
  await using folder = await folderWith({
    'compose.yaml': 'services:\n  a:\n    image: apache/rocketmq:5.3.3\n    command: mqbroker',
    'conf/b.conf': broker,
  });
  const filesOf = (asked: Partial<DeploymentRequest>) =>
    readDeploymentIn(folder.base, asked).deployment.files.map((file) => file.path);
  assert.deepEqual(filesOf({ paths: ['.'] }), ['compose.yaml']);
  assert.deepEqual(filesOf({ paths: ['.'], byRole: { broker: ['conf/b.conf'] } }), ['conf/b.conf', 'compose.yaml']);
  assert.deepEqual(filesOf({ paths: ['compose.yaml', 'conf/b.conf'] }), ['conf/b.conf', 'compose.yaml']);
  assert.deepEqual(filesOf({ paths: ['compose.yaml', 'conf'] }), ['conf/b.conf', 'compose.yaml']);
});

test('a systemd or supervisor file is not read as a broker configuration', async () => {
  await using folder = await folderWith({
    'b.conf': broker,
    'mqbroker.service.d/override.conf': '[Service]\nExecStart=/opt/bin/mqbroker\n',
    'supervisor/broker.conf': '[program:mqbroker]\ncommand=/opt/bin/mqbroker\n',
  });
  const { deployment, leftOut } = readDeploymentIn(folder.base, { paths: ['.'] });
  assert.deepEqual([deployment.files.length, leftOut.length], [1, 2]);
});

const refused: readonly (readonly [Partial<DeploymentRequest>, RegExp])[] = [
  [{}, /No configuration file/],
  [{ paths: ['nowhere.conf'] }, /nowhere\.conf does not exist/],
  [{ paths: ['odd.conf'] }, /odd\.conf: cannot tell whether/],
  [{ paths: ['a/broker.conf', 'a/broker.conf'] }, /given twice/],
  [{ paths: ['a', 'b'], hosts: ['broker.conf=x'] }, /could be a\/broker\.conf or b\/broker\.conf/],
  [{ paths: ['a'], hosts: ['c.conf=x'] }, /not one of the given files/],
  [{ paths: ['a'], hosts: ['x'] }, /expected file=value/],
  [{ paths: ['a'], versions: ['5.3'] }, /expected a release such as 5\.3\.3/],
  [{ paths: ['a'], stores: ['broker.conf=nowhere'] }, /is not a folder/],
  [{ paths: ['a'], controllerStores: ['broker.conf=a'] }, /runs no controller/],
  [{ byRole: { controller: ['c.conf'] }, stores: ['c.conf=a'] }, /configures a controller/],
  [
    { byRole: { controller: ['c.conf'] }, controllerStores: ['c.conf=odd.conf'] },
    /--controller-store c\.conf=odd\.conf cannot/,
  ],
  [{ byRole: { broker: ['damaged.conf'] } }, /damaged\.conf, line 1.*CONFIG_FILE_UNREADABLE/],
  [{ byRole: { proxy: ['c.conf'] } }, /Proxy configuration/],
];
for (const [asked, message] of refused) {
  test(`the request ${JSON.stringify(asked)} is a usage error`, async () => {
    await using folder = await folderWith({
      'a/broker.conf': broker,
      'b/broker.conf': broker,
      'c.conf': controller,
      'odd.conf': 'listenPort = 1\n',
      'damaged.conf': 'brokerName = \\u12',
    });
    assert.throws(
      () => readDeploymentIn(folder.base, asked),
      (thrown: Error) => thrown instanceof SetupError && message.test(thrown.message),
    );
  });
}

test('files with custom paths below the store root are found in a copy of the store', async () => {
  await using folder = await folderWith({ 'ids/own': 'c#a#3', 'dledger-n0/data/x': '' });
  const places = { root: '/data/store', identity: '/data/store/ids/own', epochs: '' };
  const store = readBrokerStore(folder.base, places);
  assert.equal(store.identity!.id, 3);
  assert.deepEqual(store.epochs, []);
  assert.equal(store.dledgerFolder, 'dledger-n0');
});

test('a controller folder counts as empty if its files contain only zeros', async () => {
  await using folder = await folderWith({
    'z/dledger-n0/data/0': '\0'.repeat(9000),
    'd/dledger-n0/data/0': '\0\u0001',
  });
  assert.equal(readControllerStore(path.join(folder.base, 'z')).empty, true);
  assert.equal(readControllerStore(path.join(folder.base, 'd')).empty, false);
});
