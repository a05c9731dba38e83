import assert from 'node:assert/strict';
import { copyFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCluster } from '../../../api/index.ts';
import { until } from '../../../base/waiting/until.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { ReadOnlyClient } from '../../../model/cluster/read-only-client.ts';
import { broker } from '../testing/cluster.fixture.ts';
import { examineLiveCluster } from './examine.ts';

test('the doctor detects a master with a new broker id, and restoring brokerIdentity gets it re-elected', async () => {
  await using folder = await temporaryFolder();
  const at = (name: string) => path.join(folder.path, name);
  writeFileSync(
    at('site.yaml'),
    'namesrvs: [{ release: new }]\ncontrollers: [{}]\nbrokers: [{ group: broker-a, release: new, roles: elected, replicas: 1 }]\n',
  );
  const config = { broker: { storePathBrokerIdentity: at('brokerIdentity') } };
  await using cluster = await startCluster({ topology: at('site.yaml'), config });
  const { name } = cluster.brokers[0]!;
  await cluster.createTopic('orders', { queues: 1 });
  await cluster.send('orders', 'before');

  await cluster.kill(name);
  renameSync(at('brokerIdentity'), at('former'));
  await cluster.start(name);
  await using client = new ReadOnlyClient({ account: null, tls: null, answerMs: 2000, perSecond: 500 });
  const kept = [broker(0, { brokerName: 'broker-a', controllerAddr: cluster.controllerAddr })];
  const options = { client, namesrvAddrs: [cluster.namesrvAddr], kept, pauseMs: 300, to: null, save: null };
  await until(
    'the doctor finds the new broker id',
    async () =>
      (await examineLiveCluster({ ...options, say: () => undefined })).findings.map(({ caseName }) => caseName),
    (found) => found.includes('changed-store'),
    { deadlineMs: 30_000 },
  );

  await cluster.kill(name);
  copyFileSync(at('former'), at('brokerIdentity'));
  await cluster.start(name);
  await cluster.online();
  await cluster.send('orders', 'after');
  const received: string[] = [];
  for await (const { text } of cluster.consume('orders', { group: 'billing', idleMs: 1000 })) received.push(text);
  assert.deepEqual(received, ['before', 'after']);
});
