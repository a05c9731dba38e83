import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { clusterPorts } from '../../../../lab/machine/ports.ts';
import { writeFiles } from '../containers.fixture.ts';
import { dryRun } from '../dry-run.fixture.ts';
import { replacingNamesrv } from '../windows.fixture.ts';
import { followWindow } from './followed-window.fixture.ts';
import { installReferenceOn } from './installations.fixture.ts';
import { sampleHosts } from './sample-hosts.fixture.ts';
import { startProducer, startServers } from './traffic.fixture.ts';

const skip = process.platform === 'linux' ? await skipWithout('java', 'javac', 'mvn', 'ip') : 'It needs Linux.';
const releases = { from: '4.9.7', to: '4.9.7' };

test('the pasted runbook replaces a NameServer, and follow tracks it', { skip }, async () => {
  await using root = await temporaryFolder();
  await using hosts = await sampleHosts(root.path, releases, installReferenceOn);
  const terminal = { home: root.path, log: (line: string) => console.log(new Date().toISOString(), line) };
  const added = path.join(root.path, 'mq5');
  const conf = path.join(added, 'new-namesrv.conf');
  const port = await clusterPorts().reserve();
  const start = readFileSync(hosts.startScripts[0]!, 'utf8').replace(/-c \S+/, `-c ${conf}`);
  writeFiles(added, { 'new-namesrv.conf': `listenPort=${port}\n`, 'start-namesrv.sh': start });
  await startServers(hosts, terminal);
  await using _producer = await startProducer(hosts.namesrvAddr, path.join(root.path, 'producer'));

  const options = { ...releases, add: [added], host: [`${conf}=127.0.0.1`], plan: replacingNamesrv };
  await followWindow(await dryRun(hosts.folders, options), hosts, terminal, () => true);
  const brokerConf = readFileSync(path.join(hosts.folders[3]!, 'mq4-broker.conf'), 'utf8');
  assert.equal(/^namesrvAddr=(.*)/m.exec(brokerConf)![1], `${hosts.namesrvAddr};127.0.0.1:${port}`);
});
