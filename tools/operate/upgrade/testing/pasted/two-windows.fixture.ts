// Moves the sample to controller mode in two maintenance windows, and rolls the second group back in a third. Each
// runbook is planned from the files that the pasted commands of the one before have left.
import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import path from 'node:path';
import { execa } from 'execa';
import { until } from '../../../../base/waiting/until.ts';
import { cacheFolder } from '../../../../lab/machine/folders.ts';
import { keysInCommitLog } from '../../../../lab/traffic/commit-log.ts';
import { dryRun } from '../dry-run.fixture.ts';
import { followWindow, pageOf, prepare } from './followed-window.fixture.ts';
import type { Installer } from './installations.fixture.ts';
import { blocksOf, isCheck, pasteAll } from './paste.fixture.ts';
import { sampleHosts } from './sample-hosts.fixture.ts';
import { startProducer, startServers, topic } from './traffic.fixture.ts';

export interface TwoWindows {
  readonly releases: { readonly from: string; readonly to: string };
  readonly install: Installer;
  /** If true, the second group's slave is elected before the rollback, which must then elect the earlier master. */
  readonly failsOver: boolean;
}

/** Asserts that no send fails and no message is lost. Returns the number of acknowledged messages. */
export async function moveInTwoWindows({ releases, install, failsOver }: TwoWindows): Promise<number> {
  // A runbook is refused if the controllers' data would be in a temporary folder.
  await using root = await mkdtempDisposable(path.join(await cacheFolder(), 'two-windows-'));
  await using hosts = await sampleHosts(root.path, releases, install);
  const terminal = { home: root.path, log: (line: string) => console.log(new Date().toISOString(), line) };
  const earlier = path.join(root.path, 'earlier');
  cpSync(path.join(root.path, 'files'), earlier, { recursive: true });
  const mqadmin = async (...args: string[]) => {
    const home = path.join(root.path, 'mq1', `rocketmq-${releases.to}`);
    return (await execa('sh', [`${home}/bin/mqadmin`, ...args], { env: { ROCKETMQ_HOME: home } })).stdout;
  };
  const releasesInCluster = async () => {
    const rows = (await mqadmin('clusterList', '-n', hosts.namesrvAddr)).split('\n').map((row) => row.split(/\s+/));
    const releaseAt = (address: string) =>
      rows
        .find((row) => row[3] === address)?.[4]
        ?.slice(1)
        .replaceAll('_', '.');
    return hosts.brokers.map(({ address }) => releaseAt(address));
  };
  const { from, to } = releases;
  await startServers(hosts, terminal);
  await using producer = await startProducer(hosts.namesrvAddr, path.join(root.path, 'producer'));

  const first = await dryRun(hosts.folders, { ...releases, add: [hosts.added], group: ['broker-b'] });
  await prepare(first, terminal);
  await pasteAll(blocksOf(pageOf(first, 'window.md')), terminal);
  assert.deepEqual(await releasesInCluster(), [from, from, to, to]);

  const present = [...hosts.folders, path.join(hosts.added, 'mq2')];
  // `follow` makes the checks of this window, whose commands the first window has already shown to work. The wait
  // before the freeze is the operator's.
  await followWindow(
    await dryRun(present, releases),
    hosts,
    terminal,
    (block) => !isCheck(block) || block.text.includes('sleep'),
  );
  assert.deepEqual(await releasesInCluster(), [to, to, to, to]);
  assert.match((await dryRun(present, releases)).printed, /"conclusion": "nothing to do"/);

  // After an election, sends fail until the producer has refreshed its routes.
  const undisturbed = failsOver ? producer.sends.length : Infinity;
  if (failsOver) {
    const ofGroup = ['-a', hosts.controller, '-c', 'OrdersCluster', '-bn', 'broker-a'];
    await mqadmin('electMaster', ...ofGroup, '-b', '2');
    const poll = () => mqadmin('getSyncStateSet', '-a', hosts.controller, '-b', 'broker-a');
    const isElected = (output: string) => new RegExp(`#MasterAddr\\s+${hosts.brokers[1]!.address}`).test(output);
    await until('the slave is master', poll, isElected, { deadlineMs: 60_000 });
  }
  const back = await dryRun(present, { ...releases, backTo: [earlier], group: ['broker-a'] });
  await followWindow(back, hosts, terminal, ({ text }) => failsOver || !text.includes('electMaster'));
  assert.deepEqual(await releasesInCluster(), [from, from, to, to]);
  for (const file of ['mq1/mq1-broker.conf', 'mq1/start-broker.sh', 'mq2/mq2-broker.conf', 'mq2/start-broker.sh'])
    assert.deepEqual(linesOf(path.join(root.path, 'files', file)), linesOf(path.join(earlier, file)));

  const sentBefore = producer.sends.length;
  const laterGroups = () => new Set(producer.sends.slice(sentBefore).flatMap(({ brokerName }) => brokerName ?? []));
  await until('both groups take messages', laterGroups, ({ size }) => size === 2, { deadlineMs: 60_000 });
  const sends = [...producer.sends];
  assert.deepEqual(
    sends
      .slice(0, undisturbed)
      .filter(({ event }) => event === 'failed')
      .slice(0, 5),
    [],
  );
  const acknowledged = sends.filter(({ event }) => event === 'acknowledged');
  for (const { group, commitLog } of hosts.brokers) {
    const stored = new Set(keysInCommitLog(commitLog, topic));
    const lost = acknowledged.filter(({ id, brokerName }) => brokerName === group && !stored.has(id));
    assert.deepEqual(lost.slice(0, 5), [], commitLog);
  }
  return acknowledged.length;
}

const linesOf = (file: string): string[] => readFileSync(file, 'utf8').trim().split('\n').sort();
