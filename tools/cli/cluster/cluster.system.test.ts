import type { GroupState } from '../../lab/cluster/group-state.ts';
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { type DisposableFolder, temporaryFolder } from '../../lab/machine/folders.ts';
import { isAlive } from '../../lab/machine/process-registry.ts';
import { readLocalCluster, type LocalCluster } from '../../lab/local-cluster/state.ts';
import { fetchGroupStates, type ServerStatus } from '../../lab/local-cluster/status.ts';
import { until } from '../../base/waiting/until.ts';
import { clusterStatusJson } from './document.ts';
import { onlyInFullRun } from '../../../reference-impl/base/full-run.fixture.ts';

interface Status {
  readonly servers: readonly ServerStatus[];
  readonly groups: readonly GroupState[];
}

/** Returns CLI runners that use a temporary state folder. Clusters still running when the test ends are stopped. */
async function user(t: TestContext, { expectsInconclusive = false } = {}) {
  const folder: DisposableFolder = await temporaryFolder();
  const run = (script: string, ...args: string[]) =>
    startCommand([script, ...args], {
      expectsInconclusive,
      env: {
        XDG_STATE_HOME: folder.path,
        NO_COLOR: '1',
      },
    });
  const cluster = (...args: string[]) => run('tools/cli/cluster.ts', ...args);
  t.after(async () => {
    await cluster('down', '--all');
    await folder[Symbol.asyncDispose]();
  });
  // Lets the test read the commands' state in-process, instead of spawning a command for each poll.
  process.env.XDG_STATE_HOME = folder.path;
  return { cluster, run, state: path.join(folder.path, 'rocketmq-switchlab') };
}

test('a cluster outlives the up command, status reports its health, and down removes it completely', async (t) => {
  const { cluster, run, state } = await user(t);
  const up = await cluster('up', 'pair');
  assert.equal(up.exitCode, 0, up.stderr);
  const status = await cluster('status', '--json');
  assert.equal(status.exitCode, 0);
  const { servers, groups } = JSON.parse(status.stdout) as Status;
  assert.ok(servers.every(({ address, ready }) => address.startsWith('127.0.0.1:') && ready));
  assert.deepEqual(
    groups.map(({ master, slaves, syncStateSet }) => [master, slaves, syncStateSet]),
    [['broker-a-0', ['broker-a-1'], ['broker-a-0', 'broker-a-1']]],
  );

  const second = await cluster('up', 'pair');
  assert.equal(second.exitCode, 3);
  assert.match(second.stderr, /already running: .*down/);

  const lines = up.stdout.matchAll(/^ {2}npm run mqadmin -- (.*)$/gm);
  const results = [...lines].map(async ([, line]) => await run('reference-impl/bin/mqadmin.ts', ...line!.split(' ')));
  assert.equal(results.length, 5);
  for (const { exitCode, stderr } of await Promise.all(results)) assert.equal(exitCode, 0, stderr);

  process.kill(servers.find(({ name }) => name === 'broker-a-0')!.pid, 'SIGKILL');
  const { processes } = readLocalCluster()!;
  const poll = () => fetchGroupStates(readLocalCluster()!);
  const isOther = ([group]: readonly GroupState[]) => group?.master === 'broker-a-1';
  await until('the other broker is master', poll, isOther, { deadlineMs: 15_000 });
  const degraded = await cluster('status');
  assert.equal(degraded.exitCode, 1);
  assert.match(degraded.stdout, /broker-a-0 .* dead\n/);

  assert.equal((await cluster('down')).exitCode, 0);
  assert.deepEqual(processes.filter(isAlive), []);
  assert.deepEqual(readdirSync(state), []);
  assert.equal((await cluster('status')).exitCode, 1);
});

interface Document extends Status {
  readonly namesrvAddr: string;
  readonly master: string;
  readonly cluster: LocalCluster;
}

test(
  'named clusters run concurrently, and their servers can be killed, frozen and restarted',
  onlyInFullRun,
  async (t) => {
    const { cluster, state } = await user(t);
    const ups = await Promise.all(['one', 'one', 'two'].map((name) => cluster('up', '--json', '--name', name)));
    const refused = ups.filter(({ exitCode }) => exitCode !== 0);
    assert.deepEqual(
      refused.map(({ exitCode }) => exitCode),
      [3],
    );
    assert.match(refused[0]!.stderr, /named one is already running: .*down --name one/);
    const [first, second] = ups.flatMap(({ exitCode, stdout }) =>
      exitCode === 0 ? [JSON.parse(stdout) as Document] : [],
    );
    assert.notEqual(first!.namesrvAddr, second!.namesrvAddr);

    // Builds the output of `status --json` in-process, to avoid spawning a command for each poll.
    const poll = () => clusterStatusJson('one', readLocalCluster('one'));
    const statusOf = async (name: string) => (await poll()).servers.find((server) => server.name === name)!;
    assert.equal((await cluster('kill', 'master', '--name', 'one')).stdout, 'broker-a-0: killed');
    await until('the other is master', poll, ({ master }) => master === 'broker-a-1', { deadlineMs: 15_000 });
    assert.equal((await cluster('start', 'broker-a-0', '--name', 'one')).exitCode, 0);
    assert.equal((await statusOf('broker-a-0')).ready, true);
    assert.equal((await cluster('freeze', 'broker-a-0', '--name', 'one')).exitCode, 0);
    assert.deepEqual(
      [await statusOf('broker-a-0')].map(({ alive, ready }) => [alive, ready]),
      [[true, false]],
    );
    const wrong = await cluster('kill', 'broker-a-7', '--name', 'one');
    assert.equal(wrong.exitCode, 3);
    assert.match(wrong.stderr, /no server "broker-a-7".*Did you mean broker-a-0/);

    const { processes } = readLocalCluster('one')!;
    writeFileSync(path.join(state, 'clusters', 'two', 'cluster.json'), '{"processes":');
    assert.throws(() => readLocalCluster('two'), /cluster\.json is damaged: .*down --name two/);
    assert.equal((await cluster('down', '--all')).exitCode, 0);
    assert.deepEqual([...processes, ...second!.cluster.processes].filter(isAlive), []);
    assert.deepEqual(readdirSync(path.join(state, 'clusters')), []);
  },
);

test('a failed start keeps its logs', onlyInFullRun, async (t) => {
  const { cluster, state } = await user(t, { expectsInconclusive: true });
  const topology = path.join(path.dirname(state), 'broken.yaml');
  const broker = '{ group: a, release: new, roles: elected, replicas: 1, config: { enableDLegerCommitLog: true } }';
  writeFileSync(topology, `namesrvs:\n  - { release: new, controller: true }\nbrokers:\n  - ${broker}\n`);
  const { exitCode, stderr } = await cluster('up', topology, '--name', 'x');
  assert.notEqual(exitCode, 0);
  assert.ok(stderr.includes(path.join(state, 'failed-starts', 'x')), stderr);
  assert.match(readFileSync(path.join(state, 'failed-starts/x/a-0.log'), 'utf8'), /DLe/);
});

test('an interrupted start leaves no processes or state behind', onlyInFullRun, async (t) => {
  const { cluster, state } = await user(t);
  const starting = cluster('up', 'production');
  const poll = () => readLocalCluster()?.processes ?? [];
  const some = await until('some process was started', poll, ({ length }) => length > 0, { deadlineMs: 15_000 });
  starting.kill('SIGINT');
  const { exitCode, stderr } = await starting;
  assert.equal(exitCode, 130, stderr);
  assert.deepEqual(some.filter(isAlive), []);
  assert.deepEqual(readdirSync(state), []);
});

test(
  'a cluster whose start was killed is reported as unhealthy, and the next start replaces it',
  onlyInFullRun,
  async (t) => {
    const { cluster } = await user(t);
    const starting = cluster('up', '--name', 'x');
    const poll = () => readLocalCluster('x')?.processes ?? [];
    const some = await until('some process was started', poll, ({ length }) => length > 0, { deadlineMs: 15_000 });
    starting.kill('SIGKILL');
    await starting;
    const status = await cluster('status', '--name', 'x');
    assert.match(status.stdout, /^This cluster did not finish starting\./);
    for (const broker of ['broker-a-0', 'broker-a-1']) assert.ok(status.stdout.includes(broker), status.stdout);
    assert.equal(status.exitCode, 1);
    const again = await cluster('up', '--name', 'x', '--json');
    assert.equal(again.exitCode, 0, again.stderr);
    assert.equal((JSON.parse(again.stdout) as { unfinishedStart: unknown }).unfinishedStart, null);
    assert.deepEqual(some.filter(isAlive), []);
  },
);

test('up explains an unknown topology or a missing --guest, and exits with 3', onlyInFullRun, async (t) => {
  const { cluster, state } = await user(t);
  const unknown = await cluster('up', 'pear');
  assert.equal(unknown.exitCode, 3);
  assert.match(unknown.stderr, /no topology "pear"\. Did you mean pair\?/);
  const guest = await cluster('up', 'nameservers/guest-with-controller');
  assert.equal(guest.exitCode, 3);
  assert.match(guest.stderr, /--guest/);
  assert.ok(!existsSync(state) || readdirSync(state).length === 0);
});

test('hit offers no fault of the network', onlyInFullRun, async (t) => {
  const { cluster } = await user(t);
  for (const { all } of [await cluster('hit', '--help'), await cluster('hit', 'master', 'earthquake')])
    assert.deepEqual([all.includes('slow-disk'), all.includes('slow-network')], [true, false], all);
});
