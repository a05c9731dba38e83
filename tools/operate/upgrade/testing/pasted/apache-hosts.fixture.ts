// Two hosts on loopback addresses, each with a NameServer, a master and the other group's slave, and with start scripts
// as operators write them.
import path from 'node:path';
import { writeFileSync } from 'node:fs';
import type { Settings } from '../../../../base/input/settings-file.ts';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { clusterPorts } from '../../../../lab/machine/ports.ts';
import { writeFiles } from '../containers.fixture.ts';
import { installApacheOn, killAll } from './installations.fixture.ts';

export const releases = { from: '4.9.7', to: '5.5.1' } as const;
export const groups = ['broker-a', 'broker-b'] as const;
const hosts = ['127.0.0.21', '127.0.0.22'];

export interface LoopbackHosts extends AsyncDisposable {
  /** One folder for each host, with its configurations and start scripts. */
  readonly folders: readonly string[];
  readonly namesrvAddr: string;
  /** In the order in which the servers start. */
  readonly startScripts: readonly string[];
  readonly masters: readonly { readonly address: string; readonly commitLog: string }[];
}

/**
 * Installs both releases on each host, and starts nothing. Disposal kills the servers that the launchers have started.
 */
export async function apacheHosts(root: string): Promise<LoopbackHosts> {
  const ports = clusterPorts();
  const pidFile = path.join(root, 'pids');
  writeFileSync(pidFile, '');
  const folders = hosts.map((_, i) => path.join(root, 'files', `mq${i + 1}`));
  const homeOf = (host: number) => path.join(root, `mq${host + 1}`);
  const writeServer = (host: number, name: string, program: string, settings: Settings) => {
    const folder = folders[host]!;
    const script = `#!/bin/bash
export ROCKETMQ_HOME=${homeOf(host)}/rocketmq-${releases.from}
nohup sh $ROCKETMQ_HOME/bin/${program} -c ${folder}/${name}.properties >> ${homeOf(host)}/${name}.out 2>&1 &
`;
    writeFiles(folder, { [`${name}.properties`]: propertiesText(settings), [`start-${name}.sh`]: script });
    return path.join(folder, `start-${name}.sh`);
  };
  const startScripts: string[] = [];
  const namesrvs: string[] = [];
  for (const [i, host] of hosts.entries()) {
    for (const version of Object.values(releases))
      await installApacheOn(version, { host, home: homeOf(i), pidFile, unusedPort: await ports.reserve() });
    const listenPort = await ports.reserve();
    namesrvs.push(`${host}:${listenPort}`);
    startScripts.push(writeServer(i, 'namesrv', 'mqnamesrv', { listenPort }));
  }
  const masters: LoopbackHosts['masters'][number][] = [];
  for (const brokerId of [0, 1])
    for (const [i, brokerName] of groups.entries()) {
      const host = (i + brokerId) % hosts.length;
      const name = brokerId === 0 ? brokerName : `${brokerName}-s`;
      const store = path.join(homeOf(host), 'data', name);
      const listenPort = await ports.reserveBroker();
      const settings = {
        brokerName,
        brokerId,
        brokerRole: brokerId === 0 ? 'SYNC_MASTER' : 'SLAVE',
        brokerIP1: hosts[host]!,
        brokerIP2: hosts[host]!,
        listenPort,
        namesrvAddr: namesrvs.join(';'),
        autoCreateTopicEnable: false,
        storePathRootDir: store,
        storePathCommitLog: `${store}/commitlog`,
        mappedFileSizeCommitLog: 32 * 1024 * 1024,
        // The other servers start on the same cores, which would make a broker reject sends as busy.
        waitTimeMillsInSendQueue: 2000,
      };
      startScripts.push(writeServer(host, name, 'mqbroker', settings));
      if (brokerId === 0)
        masters.push({ address: `${hosts[host]}:${listenPort}`, commitLog: settings.storePathCommitLog });
    }
  return {
    folders,
    namesrvAddr: namesrvs.join(';'),
    startScripts,
    masters,
    [Symbol.asyncDispose]: () => killAll(pidFile, root),
  };
}
