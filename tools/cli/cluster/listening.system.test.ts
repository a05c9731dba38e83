import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { onlyInFullRun, testVariants } from '../../../reference-impl/base/full-run.fixture.ts';
import { startTestBroker } from '../../../reference-impl/broker/test-broker.fixture.ts';
import { startCluster } from '../../api/index.ts';
import { listeningHosts, outsideHost, testInOwnNetwork } from '../../lab/machine/own-network.fixture.ts';
import { clusterUser } from './listening.fixture.ts';

const lonelyNamesrv = 'nameservers/new-without-controller';

/** Listens on the configured port, and on a second one on the host in the file `host`. */
const server = `import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
const port = /listenPort=(\\d+)/.exec(readFileSync(process.argv[2], 'utf8'))[1];
const host = readFileSync(new URL('host', import.meta.url), 'utf8');
createServer().listen(7001, host, () => createServer((socket) => socket.on('error', () => {})).listen(port, '127.0.0.1'));
`;

/** Writes a target file whose server is a child of a shell. */
function targetFile(folder: string, host: string, { more = '', script = '"$@"; true' } = {}): string {
  writeFileSync(path.join(folder, 'server.mjs'), server);
  writeFileSync(path.join(folder, 'host'), host);
  const command = JSON.stringify(['sh', '-c', script, 'sh', process.execPath, '{here}/server.mjs', '{config}']);
  const file = path.join(folder, 'target.yaml');
  const keys = `ready: { probe: connect }\nstop: { reaches: all }\n${more}`;
  writeFileSync(file, `name: mine\nrelease: new\ncommands: { namesrv: ${command} }\n${keys}`);
  return file;
}

for (const [source, options] of [
  ['proc', {}],
  ['ps', onlyInFullRun],
] as const)
  testInOwnNetwork(`cluster up stops a server whose child has an open socket (${source})`, options, async (t) => {
    const { cluster, folder } = await clusterUser(t, { SWITCHLAB_PROC: source });
    for (const [host, shown] of testVariants([
      ['0.0.0.0', '0.0.0.0'],
      ['::', '0.0.0.0'],
      [outsideHost, outsideHost],
    ] as const)) {
      const { exitCode, stderr } = await cluster('up', lonelyNamesrv, '--target', targetFile(folder, host));
      assert.equal(exitCode, 3, stderr);
      assert.ok(stderr.includes(`namesrv-0 was stopped, because it listened on ${shown}:7001`), stderr);
      assert.deepEqual(await listeningHosts(), []);
    }
    const { exitCode, stderr } = await cluster('up', lonelyNamesrv, '--target', targetFile(folder, '::1'));
    assert.equal(exitCode, 0, stderr);
  });

testInOwnNetwork('a restart is checked like the first start', onlyInFullRun, async (t) => {
  const { cluster, folder } = await clusterUser(t);
  assert.equal((await cluster('up', lonelyNamesrv, '--target', targetFile(folder, '127.0.0.1'))).exitCode, 0);
  await cluster('kill', 'namesrv-0');
  targetFile(folder, '0.0.0.0');
  const { exitCode, stderr } = await cluster('start', 'namesrv-0');
  assert.equal(exitCode, 3, stderr);
  assert.deepEqual(await listeningHosts(), []);
});

testInOwnNetwork('the API stops an open server, unless its target file says network: open', {}, async (t) => {
  const { folder } = await clusterUser(t);
  const start = (more: string) =>
    startCluster({ topology: lonelyNamesrv, target: targetFile(folder, '0.0.0.0', { more }) });
  await assert.rejects(async () => (await start('')).stop(), /listened on 0\.0\.0\.0:7001 .*`network: open`/);
  assert.deepEqual(await listeningHosts(), []);
  await using _open = await start('network: open');
  assert.deepEqual(await listeningHosts(), ['0.0.0.0', '127.0.0.1']);
});

testInOwnNetwork(
  'a server whose sockets belong to no process of its command is not taken for safe',
  onlyInFullRun,
  async (t) => {
    const { cluster, folder } = await clusterUser(t);
    const script = 'setsid setpriv --pdeathsig KILL "$@"; true';
    const target = targetFile(folder, '0.0.0.0', { script });
    const { exitCode, stderr } = await cluster('up', lonelyNamesrv, '--target', target);
    assert.equal(exitCode, 3, stderr);
    assert.match(stderr, /its sockets cannot be checked/);
  },
);

testInOwnNetwork('--listen opens a cluster on one address of this machine', {}, async (t) => {
  const { cluster } = await clusterUser(t);
  for (const wrong of ['0.0.0.0', '192.0.2.2', 'localhost']) {
    const { exitCode, stderr } = await cluster('up', '--listen', wrong);
    assert.equal(exitCode, 3);
    assert.match(stderr, /--listen must be one IPv4 address of this machine \(127\.0\.0\.1, 192\.0\.2\.1\)/);
  }
  const { stdout, stderr } = await cluster('up', '--listen', outsideHost, '--json');
  assert.match(stdout, /"namesrvAddr": "192\.0\.2\.1:9876"/, stderr);
  assert.deepEqual(await listeningHosts(), [outsideHost]);
});

testInOwnNetwork('a cluster of the API that listens on another address fails over', onlyInFullRun, async () => {
  await using cluster = await startCluster({ listen: outsideHost });
  assert.ok(cluster.servers.every(({ address }) => address.startsWith(`${outsideHost}:`)));
  await cluster.kill('master');
  assert.equal(await cluster.master(), 'broker-a-1');
  assert.equal((await cluster.send('Orders', 'one')).sendStatus, 'SEND_OK');
});

for (const [host, expected] of [
  // The fixture holds a port on 127.0.0.1.
  ['localhost', /^127\.0\.0\.1(,\[::1\])?$/],
  [outsideHost, /^127\.0\.0\.1,192\.0\.2\.1$/],
] as const)
  testInOwnNetwork(`an old reference broker and its DLedger port listen only on ${host}`, {}, async () => {
    const announced = { brokerIP1: host, brokerIP2: host };
    await using _fixed = await startTestBroker('old', { ...announced, listenPort: 10_911 });
    await using _member = await startTestBroker('old', {
      ...announced,
      listenPort: 10_921,
      enableDLegerCommitLog: true,
      dLegerGroup: 'broker-a',
      dLegerPeers: `n0-${host}:40911`,
      dLegerSelfId: 'n0',
    });
    assert.match((await listeningHosts()).join(), expected);
  });
