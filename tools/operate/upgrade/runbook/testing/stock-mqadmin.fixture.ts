import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { writeToolsAccount } from '../../../../lab/access/tools-account.ts';
import type { Cluster } from '../../../../lab/cluster/cluster.ts';
import { clusterPorts } from '../../../../lab/machine/ports.ts';
import { clusterHostsFileText } from '../../../../lab/stock-clients/hosts.ts';
import { javaArguments } from '../../../../lab/stock-clients/java-client.ts';
import { skipVerificationOption } from '../../../../lab/targets/class-data-archives.ts';
import { installApache } from '../../../../lab/targets/apache-installation.ts';
import { archiveWithAgentOptions } from '../../../../lab/targets/class-data-archives.ts';

export interface MqadminOutput {
  readonly stdout: string;
  /** The exception that ended the command; null if none did. The exit code is 0 either way. */
  readonly error: string | null;
  /** Every attempt ran into mqadmin's request timeout. */
  readonly hasTimedOut?: boolean;
}

export interface StockMqadmin extends AsyncDisposable {
  /** The number of commands that are queued or running. */
  readonly waiting: number;
  /** Commands run one after another. */
  run(args: readonly string[]): Promise<MqadminOutput>;
}

/** Timed-out commands are retried, because mqadmin's 3 s request timeout can expire on a busy machine. */
const attemptsMax = 3;

export async function stockMqadmin(version: string, cluster: Cluster, scratch: string): Promise<StockMqadmin> {
  const isOld = version.startsWith('4.');
  const installation = await installApache(version, isOld ? 'old' : 'new');
  const home = mkdtempSync(path.join(scratch, 'home-'));
  mkdirSync(path.join(home, 'conf'));
  // 4.x runs no command without this file.
  writeFileSync(path.join(home, 'conf', 'logback_tools.xml'), '<configuration/>');
  if (cluster.plan.account !== null) writeToolsAccount(cluster.plan.account, home);
  const hosts = clusterHostsFileText(cluster);
  const archive = installation.archiveOf('broker');
  const options = [
    '-XX:+UnlockDiagnosticVMOptions',
    skipVerificationOption,
    ...(existsSync(archive)
      ? [...archiveWithAgentOptions, '-XX:-PrintWarnings', `-XX:SharedArchiveFile=${archive}`]
      : []),
    // Without -n, mqadmin asks a web server for the NameServers. This keeps that request on an unused local port.
    `-Drocketmq.namesrv.domain=127.0.0.1:${await clusterPorts().reserve()}`,
  ];
  const run = { mainClass: path.join(import.meta.dirname, 'MqadminLoop.java'), args: [], folder: home, hosts };
  const line = await javaArguments(isOld ? '4.9.7' : '5.3.3', [path.join(installation.lib, '*')], run);
  const java = execa('java', [...options, ...line], { cwd: home, env: { ROCKETMQ_HOME: home }, reject: false });
  const lines = createInterface({ input: java.stdout })[Symbol.asyncIterator]();
  const once = async (args: readonly string[]): Promise<string[]> => {
    java.stdin.write(`${args.join(' ')}\n`);
    for (let next = await lines.next(); next.done !== true; next = await lines.next()) {
      const [mark, ...outputs] = next.value.split(' ');
      if (mark === 'answer') return outputs.map((text) => Buffer.from(text, 'base64').toString());
    }
    throw new Error(`mqadmin ${version} has exited: ${(await java).stderr}`);
  };
  const withRetries = async (args: readonly string[]): Promise<MqadminOutput> => {
    for (let attempt = 1; ; attempt++) {
      const [stdout = '', stderr = ''] = await once(args);
      // Without -n, the output begins with a long stack trace that has nothing to do with the command.
      const start = stderr.search(/\S*SubCommandException/);
      const error = start === -1 ? null : stderr.slice(start);
      if (!stderr.includes('RemotingTimeoutException')) return { stdout, error };
      if (attempt === attemptsMax) return { stdout, error, hasTimedOut: true };
    }
  };
  let last: Promise<unknown> = Promise.resolve();
  let waiting = 0;
  return {
    get waiting() {
      return waiting;
    },
    run(args) {
      waiting++;
      const output = last.then(() => withRetries(args)).finally(() => waiting--);
      last = output;
      return output;
    },
    async [Symbol.asyncDispose]() {
      java.kill('SIGKILL');
      await java;
    },
  };
}
