// Two hosts on loopback addresses, each with a NameServer, a master and the other group's slave, and with start scripts
// as operators write them. Maven has Apache's jars but not its `bin` folder, so the launchers there are written here.
import path from 'node:path';
import { writeFileSync } from 'node:fs';
import { cpSync } from 'node:fs';
import { existsSync } from 'node:fs';
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Settings } from '../../../../base/input/settings-file.ts';
import { shellQuoted } from '../../../../base/text/own-command.ts';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { clusterPorts } from '../../../../lab/machine/ports.ts';
import { javaArguments } from '../../../../lab/stock-clients/java-client.ts';
import { installApache } from '../../../../lab/targets/apache-installation.ts';
import { moduleAccessOptions } from '../../../../lab/targets/java.ts';
import { archiveWithAgentOptions } from '../../../../lab/targets/class-data-archives.ts';
import { listenAgentOption } from '../../../../lab/targets/listen-agent.ts';
import { writeFiles } from '../containers.fixture.ts';

export const releases = { from: '4.9.7', to: '5.5.1' } as const;
export const groups = ['broker-a', 'broker-b'] as const;
const hosts = ['127.0.0.21', '127.0.0.22'];
const mainClasses = {
  mqnamesrv: 'org.apache.rocketmq.namesrv.NamesrvStartup',
  mqbroker: 'org.apache.rocketmq.broker.BrokerStartup',
  mqadmin: 'org.apache.rocketmq.tools.command.MQAdminStartup',
};

export interface ApacheHosts extends AsyncDisposable {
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
export async function apacheHosts(root: string): Promise<ApacheHosts> {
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
      await install(version, host, homeOf(i), pidFile, await ports.reserve());
    const listenPort = await ports.reserve();
    namesrvs.push(`${host}:${listenPort}`);
    startScripts.push(writeServer(i, 'namesrv', 'mqnamesrv', { listenPort }));
  }
  const masters: ApacheHosts['masters'][number][] = [];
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

/** @param unusedPort receives the request with which a program without -n asks a web server for the NameServers */
async function install(
  version: string,
  host: string,
  home: string,
  pidFile: string,
  unusedPort: number,
): Promise<void> {
  const release = version === releases.from ? 'old' : 'new';
  const installation = await installApache(version, release);
  const folder = path.join(home, `rocketmq-${version}`);
  cpSync(path.join(installation.home, 'conf'), path.join(folder, 'conf'), { recursive: true });
  writeFiles(folder, { 'conf/logback_tools.xml': '<configuration/>', 'bin/runbroker.sh': '', 'bin/runserver.sh': '' });
  const archive = installation.archiveOf('broker');
  for (const [program, mainClass] of Object.entries(mainClasses)) {
    const run = { mainClass, args: [], folder: path.join(home, `${program}-${version}`) };
    const args = [
      listenAgentOption(host),
      ...moduleAccessOptions(release, installation.java),
      ...(existsSync(archive)
        ? [...archiveWithAgentOptions, '-XX:-PrintWarnings', `-XX:SharedArchiveFile=${archive}`]
        : []),
      `-Djava.library.path=${installation.native}`,
      `-Drocketmq.namesrv.domain=127.0.0.1:${unusedPort}`,
      ...(await javaArguments(release === 'old' ? '4.9.7' : '5.3.3', [path.join(installation.lib, '*')], run)),
    ];
    const line = args.map((argument) => shellQuoted(argument === '-Xmx256m' ? '-Xmx512m' : argument)).join(' ');
    writeFiles(folder, { [`bin/${program}`]: `#!/bin/sh\necho $$ >> ${pidFile}\nexec java ${line} "$@"\n` });
  }
}

/** A pid can have been reused, so a process is killed only if its command line names the test's folder. */
async function killAll(pidFile: string, root: string): Promise<void> {
  for (const pid of readFileSync(pidFile, 'utf8').split('\n').filter(Boolean)) {
    const commandLine = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
    if (commandLine.includes(root)) process.kill(Number(pid), 'SIGKILL');
  }
}
