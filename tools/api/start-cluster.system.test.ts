import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { probeTcpAddress } from '../lab/machine/probe.ts';
import { until } from '../base/waiting/until.ts';
import { type Cluster, createClient, startCluster } from './index.ts';
import { onlyInFullRun } from '../../reference-impl/base/full-run.fixture.ts';

const deadlineMs = 15_000;

async function areGone(addresses: readonly string[]): Promise<void> {
  const look = async () =>
    await Promise.all(addresses.map((address) => probeTcpAddress({ address, question: null, waitMs: 200 })));
  await until('nobody listens', look, (seen) => seen.every(({ outcome }) => outcome === 'refused'), { deadlineMs });
}

/** Captures the global state of the process, which the API must leave unchanged. */
function processState() {
  const listeners = process.eventNames().map((name) => [name, process.listenerCount(name)]);
  return { listeners, env: { ...process.env }, folder: process.cwd() };
}

async function read(cluster: Pick<Cluster, 'consume'>, group: string): Promise<string[]> {
  const texts: string[] = [];
  for await (const { text } of cluster.consume('Orders', { group, idleMs: 500 })) texts.push(text);
  return texts;
}

test('a message survives a failover, its consumer group resumes at its offset, and disposal cleans up everything', async () => {
  const before = processState();
  const lines: string[] = [];
  const cluster = await startCluster({ log: (line) => lines.push(line), config: { broker: { minInSyncReplicas: 1 } } });
  const addresses = cluster.servers.map(({ address }) => address);
  {
    await using started = cluster;
    assert.deepEqual(await started.syncStateSet(), ['broker-a-0', 'broker-a-1']);
    const { msgId, sendStatus } = await started.send('Orders', {
      body: 'first',
      tags: 'new',
      keys: 'a b',
      properties: { customer: '7' },
    });
    assert.equal(sendStatus, 'SEND_OK');
    for await (const message of started.consume('Orders', { group: 'readers' })) {
      const { text, tags, keys, properties } = message;
      assert.deepEqual([message.msgId, text, tags, keys, properties.customer], [msgId, 'first', 'new', 'a b', '7']);
      break;
    }
    const master = await started.master();
    assert.equal(await started.kill('master'), master);
    assert.notEqual(await started.master(), master);
    await started.send('Orders', 'second');
    assert.deepEqual(await read(started, 'readers'), ['second']);
    await using other = createClient({ namesrvAddr: started.namesrvAddr });
    assert.deepEqual((await read(other, 'others')).sort(), ['first', 'second']);
    await started.start(master);
    await started.online();

    const second = await started.master();
    await assert.rejects(
      started.cut('master', undefined as never),
      /cut takes two servers: cut\('master', 'controller'\)/,
    );
    await started.cut(second, 'controller');
    const look = () => started.master();
    await until('another master', look, (name) => name !== second, { deadlineMs });
    await started.heal();
    await started.online();
    assert.ok(existsSync(started.logFolder));
  }
  await areGone(addresses);
  assert.ok(!existsSync(cluster.logFolder));
  assert.deepEqual(processState(), before);
  assert.ok(lines.some((line) => /killed/.test(line)));
  await assert.rejects(cluster.master(), /has stopped/);
});

test('a master with the slow-disk fault responds slowly until mend() is called', onlyInFullRun, async () => {
  await using cluster = await startCluster({ config: { broker: { flushDiskType: 'SYNC_FLUSH' } } });
  const slowestMs = async () => {
    let slowest = 0;
    for (let i = 0; i < 3; i++) {
      const sentMs = performance.now();
      await cluster.send('Orders', 'one');
      slowest = Math.max(slowest, performance.now() - sentMs);
    }
    return slowest;
  };
  await slowestMs();
  const name = await cluster.hit('master', 'slow-disk');
  assert.ok((await slowestMs()) >= 200);
  await cluster.mend(name);
  await until('sends are quick again', slowestMs, (ms) => ms < 200, { deadlineMs });
  await assert.rejects(cluster.hit('master', 'slow-disc'), /no fault "slow-disc"\. Did you mean slow-disk\?/);
});

test('survives() does not count sends that a frozen slave leaves unacknowledged', onlyInFullRun, async () => {
  const waits = { slaveTimeout: 200, haMaxTimeSlaveNotCatchup: 600_000, haHousekeepingInterval: 600_000 };
  await using cluster = await startCluster({ config: { broker: { allAckInSyncStateSet: true, ...waits } } });
  const master = await cluster.master();
  const freeze = () => cluster.freeze(cluster.brokers.find(({ name }) => name !== master)!.name);
  await assert.rejects(
    cluster.survives(freeze, { topic: 'Orders', withinMs: 10_000 }, (id) => cluster.send('Orders', id)),
    /after the fault: .*FLUSH_SLAVE_TIMEOUT/,
  );
});

test('survives() measures the outage of a failover, and start() restarts killed servers', onlyInFullRun, async () => {
  await using cluster = await startCluster({ config: { broker: { allAckInSyncStateSet: true } } });
  let killed = '';
  const lose = async () => (killed = await cluster.kill('master'));
  const options = { topic: 'Orders', withinMs: deadlineMs };
  const downMs = await cluster.survives(lose, options, (id) => cluster.send('Orders', `order ${id}`));
  assert.ok(downMs > 0 && downMs < deadlineMs, `${downMs} ms`);
  for (const start of [() => cluster.start(killed), () => cluster.start('master'), () => cluster.start()]) {
    await start();
    await cluster.online();
    assert.equal((await cluster.syncStateSet()).length, 2);
    killed = await cluster.kill('master');
  }
  const all = await cluster.kill('broker');
  assert.equal(all, 'broker-a-0;broker-a-1');
  await cluster.start(all);
  await cluster.online();
  assert.equal((await cluster.syncStateSet()).length, 2);
});

test('a cluster stops when the process that started it is killed', onlyInFullRun, async () => {
  const program = `
    const { startCluster } = await import(${JSON.stringify(path.join(import.meta.dirname, 'index.ts'))});
    const { servers } = await startCluster();
    console.log(JSON.stringify(servers.map(({ address }) => address)));
    setInterval(() => undefined, 1000);`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [line] = (await once(child.stdout, 'data')) as [Buffer];
  child.kill('SIGKILL');
  await areGone(JSON.parse(line.toString()) as string[]);
});

test('startCluster() rejects invalid options with the reason and a suggestion', onlyInFullRun, async () => {
  const wrong = [
    [{ topology: 'pear' }, /topology "pear".*Did you mean pair\?/],
    [
      { config: { broker: { minInSyncReplica: 2 } } },
      /config\.broker\.minInSyncReplica: .*Did you mean minInSyncReplicas\?/,
    ],
    [{ config: { broker: { listenPort: 1 } } }, /listenPort=1: the lab assigns this key/],
    [{ log: () => assert.fail('no space left') }, /The log callback threw: no space left/],
  ] as const;
  const tried = wrong.map(([options, message]) => assert.rejects(startCluster(options), { message }));
  await Promise.all(tried);
});
