// Pastes the runbook for two groups onto Apache's servers, and then its rollback, while Apache's Java client sends.
import { test } from 'node:test';
import path from 'node:path';
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { readFileSync } from 'node:fs';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { keysInCommitLog } from '../../../../lab/traffic/commit-log.ts';
import { dryRun } from '../dry-run.fixture.ts';
import { apacheHosts, releases, groups, type LoopbackHosts } from './apache-hosts.fixture.ts';
import { blocksOf, paste, pasteAll } from './paste.fixture.ts';
import { startProducer, startServers, topic } from './traffic.fixture.ts';

// The runbook finds a process with `ss`, which is installed together with `ip`.
const skip = process.platform === 'linux' ? await skipWithout('java', 'javac', 'mvn', 'ip') : 'It needs Linux.';

test('no send fails and no message is lost while the runbook for two groups and its rollback are pasted', {
  skip,
  // The runbook and its rollback take about nine minutes on two cores, which is longer than the default limit.
  timeout: 20 * 60_000,
}, async (context) => {
  await using root = await temporaryFolder();
  await using hosts = await apacheHosts(root.path);
  const terminal = { home: root.path, log: (line: string) => console.log(new Date().toISOString(), line) };
  const { written } = await dryRun(hosts.folders, releases);
  const page = (name: string) => String(written.get(name));
  const settingsBefore = settingsOn(hosts);
  await startServers(hosts, terminal);

  // The preparation compares files, so an exit code of 1 is no failure there.
  for (const block of blocksOf(page('runbook.md').split('\n## Maintenance window')[0]!)) await paste(block, terminal);
  await using producer = await startProducer(hosts.namesrvAddr, path.join(root.path, 'producer'));
  const blocks = blocksOf(page('window.md') + page('rollback.md'));
  await pasteAll(blocks, terminal);

  const sends = [...producer.sends];
  const acknowledged = sends.filter(({ event }) => event === 'acknowledged');
  context.diagnostic(`${blocks.length} blocks, ${acknowledged.length} acknowledged messages`);
  assert.deepEqual(sends.filter(({ event }) => event === 'failed').slice(0, 5), []);
  assert.deepEqual(new Set(acknowledged.map(({ brokerName }) => brokerName)), new Set(groups));
  const stored = new Set(hosts.masters.flatMap(({ commitLog }) => Array.from(keysInCommitLog(commitLog, topic))));
  assert.deepEqual(
    acknowledged.filter(({ id }) => !stored.has(id)),
    [],
  );
  assert.deepEqual(settingsOn(hosts), settingsBefore);
});

/** The lines of each configuration and start script, in any order. */
function settingsOn({ folders }: LoopbackHosts): string[][] {
  const files = folders.flatMap((folder) => globSync(`${folder}/*.{properties,sh}`)).sort();
  return files.map((file) => readFileSync(file, 'utf8').trim().split('\n').sort());
}
