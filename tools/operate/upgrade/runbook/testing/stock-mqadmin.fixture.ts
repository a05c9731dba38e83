import { existsSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { writeToolsAccount } from '../../../../lab/access/tools-account.ts';
import type { Cluster } from '../../../../lab/cluster/cluster.ts';
import { clusterPorts } from '../../../../lab/machine/ports.ts';
import { hostsOf } from '../../../../lab/stock-clients/hosts.ts';
import { javaArguments } from '../../../../lab/stock-clients/java-client.ts';
import { withoutVerification } from '../../../../lab/targets/apache-archives.ts';
import { installApache } from '../../../../lab/targets/apache-installation.ts';

export interface Output {
  readonly stdout: string;
  /** The exception that ended the command; null if none did. The exit code is 0 either way. */
  readonly error: string | null;
}

export type Mqadmin = (args: readonly string[]) => Promise<Output>;

const mainClass = 'org.apache.rocketmq.tools.command.MQAdminStartup';
const deadlineMs = 120_000;
/** mqadmin gives up on a request after 3 s, which a busy machine can exceed. */
const attemptsMax = 3;

/** Apache's mqadmin of one release, with the account and host names of a cluster. */
export async function stockMqadmin(version: string, cluster: Cluster, scratch: string): Promise<Mqadmin> {
  const isOld = version.startsWith('4.');
  const installation = await installApache(version, isOld ? 'old' : 'new');
  const home = mkdtempSync(path.join(scratch, 'home-'));
  if (cluster.plan.account !== null) writeToolsAccount(cluster.plan.account, home);
  const archive = installation.archiveOf('broker');
  const options = [
    ...withoutVerification,
    ...(existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`] : []),
    // Without -n, mqadmin asks a web server for the NameServers. This keeps that request on an unused local port.
    `-Drocketmq.namesrv.domain=127.0.0.1:${await clusterPorts().reserve()}`,
  ];
  return async (args) => {
    for (let attempt = 1; ; attempt++) {
      const folder = mkdtempSync(path.join(home, 'run-'));
      const run = { mainClass, args, folder, hosts: hostsOf(cluster) };
      const line = await javaArguments(isOld ? '4.9.7' : '5.3.3', [path.join(installation.lib, '*')], run);
      const { stdout, stderr } = await execa('java', [...options, ...line], {
        cwd: folder,
        env: { ROCKETMQ_HOME: home },
        stdin: 'ignore',
        timeout: deadlineMs,
      });
      if (!stderr.includes('RemotingTimeoutException') || attempt === attemptsMax)
        return { stdout, error: stderr.includes('SubCommandException') ? stderr : null };
    }
  };
}
