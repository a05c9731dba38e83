// Pastes the runbook for two groups onto Apache's servers, and then its rollback, while Apache's Java client sends.
import { test } from 'node:test';
import path from 'node:path';
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { createInterface } from 'node:readline';
import { until } from '../../../../base/waiting/until.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { prepareJavaClient } from '../../../../lab/stock-clients/java-client.ts';
import { keysInCommitLog } from '../../../../lab/traffic/commit-log.ts';
import { dryRun } from '../dry-run.fixture.ts';
import { apacheHosts, releases, groups, type ApacheHosts } from './apache-hosts.fixture.ts';
import { blocksOf, paste, pasteAll, type Terminal } from './paste.fixture.ts';

// The runbook finds a process with `ss`, which is installed together with `ip`.
const skip = process.platform === 'linux' ? await skipWithout('java', 'javac', 'mvn', 'ip') : 'It needs Linux.';
const topic = 'Orders';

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
  await start(hosts, terminal);

  // The preparation compares files, so an exit code of 1 is no failure there.
  for (const block of blocksOf(page('runbook.md').split('\n## Maintenance window')[0]!)) await paste(block, terminal);
  await using producer = await startProducer(hosts.namesrvAddr, path.join(root.path, 'producer'));
  const steps = blocksOf(page('window.md'));
  const rollback = blocksOf(page('rollback.md'));
  await pasteAll(steps, terminal);
  await pasteAll(rollback, terminal);

  const sends = [...producer.sends];
  const acknowledged = sends.filter(({ event }) => event === 'acknowledged');
  context.diagnostic(`${steps.length} and ${rollback.length} blocks, ${acknowledged.length} acknowledged messages`);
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
function settingsOn({ folders }: ApacheHosts): string[][] {
  const files = folders.flatMap((folder) => globSync(`${folder}/*.{properties,sh}`)).sort();
  return files.map((file) => readFileSync(file, 'utf8').trim().split('\n').sort());
}

async function start({ startScripts, namesrvAddr, masters }: ApacheHosts, { home }: Terminal): Promise<void> {
  const installation = path.join(home, 'mq1', `rocketmq-${releases.from}`);
  const awaitOutput = (args: readonly string[], isWanted: (output: string) => boolean) => {
    const run = () =>
      execa('sh', ['bin/mqadmin', ...args], {
        cwd: installation,
        env: { ROCKETMQ_HOME: installation },
        all: true,
        reject: false,
      });
    return until(
      args.join(' '),
      run,
      ({ stdout }) => isWanted(stdout),
      { deadlineMs: 120_000, pollMs: 1000 },
      ({ all }) => all,
    );
  };
  const namesrvs = namesrvAddr.split(';');
  for (const script of startScripts.slice(0, namesrvs.length)) await execa('bash', [script]);
  for (const namesrv of namesrvs)
    await awaitOutput(['clusterList', '-n', namesrv], (output) => output.includes('#Cluster Name'));
  for (const script of startScripts.slice(namesrvs.length)) await execa('bash', [script]);
  await awaitOutput(['clusterList', '-n', namesrvAddr], (output) => output.match(/V4_9_7/g)?.length === 4);
  for (const [i, { address }] of masters.entries()) {
    await awaitOutput(['updateTopic', '-n', namesrvAddr, '-b', address, '-t', topic], (output) =>
      output.includes('success'),
    );
    // A slave can report only after its first connection, which it tries every 5 s.
    await awaitOutput(['sendMsgStatus', '-n', namesrvAddr, '-b', groups[i]!, '-c', '1'], (output) =>
      output.includes('SEND_OK'),
    );
  }
}

interface Send {
  readonly event: string;
  readonly id: string;
  readonly brokerName?: string;
}

/** A producer with the client's defaults: it refreshes its routes every 30 s, and tries each send three times. */
async function startProducer(
  namesrvAddr: string,
  folder: string,
): Promise<AsyncDisposable & { readonly sends: readonly Send[] }> {
  const client = await prepareJavaClient(releases.from);
  const { command, args, env } = await client.command('producer', ['1000000', '10'], folder);
  const withDefaultPoll = args.map((argument) => argument.replace(/^-DroutePollMs=.*/, '-DroutePollMs=30000'));
  const variables = { ...env, SWITCHLAB_NAMESRV_ADDR: namesrvAddr, SWITCHLAB_TOPIC: topic };
  const java = execa(command, withDefaultPoll, { env: variables, reject: false, buffer: false, stderr: 'ignore' });
  const sends: Send[] = [];
  createInterface({ input: java.stdout }).on('line', (line) => {
    if (line.startsWith('{')) sends.push(JSON.parse(line) as Send);
  });
  return {
    sends,
    async [Symbol.asyncDispose]() {
      java.kill('SIGKILL');
      await java;
    },
  };
}
