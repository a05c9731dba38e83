// Starts the servers of loopback hosts, and sends to them with Apache's Java client.
import path from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { until } from '../../../../base/waiting/until.ts';
import { prepareJavaClient } from '../../../../lab/stock-clients/java-client.ts';
import { groups, type LoopbackHosts, releases } from './apache-hosts.fixture.ts';
import type { Terminal } from './paste.fixture.ts';

export const topic = 'Orders';

export async function startServers(
  { startScripts, namesrvAddr, masters }: LoopbackHosts,
  { home }: Terminal,
): Promise<void> {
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
    await awaitOutput(
      ['sendMessage', '-n', namesrvAddr, '-t', topic, '-p', 'first', '-b', groups[i]!, '-i', '0'],
      (output) => output.includes('SEND_OK'),
    );
  }
}

interface Send {
  readonly event: string;
  readonly id: string;
  readonly brokerName?: string;
}

/** A producer with the client's defaults: it refreshes its routes every 30 s, and tries each send three times. */
export async function startProducer(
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
