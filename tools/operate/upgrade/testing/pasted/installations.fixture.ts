// Installs releases on hosts that are loopback addresses. Maven has Apache's jars but not its `bin` folder, so the
// launchers there are written here. Each launcher records its process id.
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { shellQuoted } from '../../../../base/text/own-command.ts';
import { javaArguments } from '../../../../lab/stock-clients/java-client.ts';
import { installApache } from '../../../../lab/targets/apache-installation.ts';
import { archiveWithAgentOptions } from '../../../../lab/targets/class-data-archives.ts';
import { moduleAccessOptions } from '../../../../lab/targets/java.ts';
import { listenAgentOption } from '../../../../lab/targets/listen-agent.ts';
import { writeFiles } from '../containers.fixture.ts';

const mainClasses = {
  mqnamesrv: 'org.apache.rocketmq.namesrv.NamesrvStartup',
  mqcontroller: 'org.apache.rocketmq.controller.ControllerStartup',
  mqbroker: 'org.apache.rocketmq.broker.BrokerStartup',
  mqadmin: 'org.apache.rocketmq.tools.command.MQAdminStartup',
};

export interface InstallationPlace {
  readonly host: string;
  /** The folder in which `rocketmq-VERSION` is created. */
  readonly home: string;
  readonly pidFile: string;
  /** Receives the request with which a program without -n asks a web server for the NameServers. */
  readonly unusedPort: number;
}

export type Installer = (version: string, place: InstallationPlace) => Promise<void> | void;

const seriesOf = (version: string) => (version.startsWith('4.') ? 'old' : 'new');

export const installReferenceOn: Installer = (version, { home, pidFile }) => {
  const folder = path.join(home, `rocketmq-${version}`);
  writeFiles(folder, { 'conf/logback_tools.xml': '<configuration/>', 'bin/runbroker.sh': '', 'bin/runserver.sh': '' });
  for (const program of Object.keys(mainClasses)) {
    const script = path.join(projectRoot, 'reference-impl/bin', `${program}.ts`);
    const words = [process.execPath, '--disable-warning=ExperimentalWarning', script, '--release', seriesOf(version)];
    const line = words.map((word) => shellQuoted(word)).join(' ');
    writeFiles(folder, { [`bin/${program}`]: `#!/bin/sh\necho $$ >> ${pidFile}\nHOME=${home} exec ${line} "$@"\n` });
  }
};

export const installApacheOn: Installer = async (version, { host, home, pidFile, unusedPort }) => {
  const release = seriesOf(version);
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
};

/** A pid can have been reused, so a process is killed only if its command line names the test's folder. */
export async function killAll(pidFile: string, root: string): Promise<void> {
  for (const pid of readFileSync(pidFile, 'utf8').split('\n').filter(Boolean)) {
    const commandLine = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
    if (commandLine.includes(root)) process.kill(Number(pid), 'SIGKILL');
  }
}
