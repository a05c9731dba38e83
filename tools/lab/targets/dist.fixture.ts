import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Cluster } from '../cluster/cluster.ts';
import { readProfile } from '../settings/profile.ts';
import type { Topology } from '../settings/topology.ts';
import { parseTargets } from './targets.ts';

// These scripts imitate a distribution's: each role's script calls `runserver.sh`, which starts the server and waits
// for it.
const roleScript = (main: string) => `sh "$ROCKETMQ_HOME/bin/runserver.sh" -Drole=1 ${main} $@\n`;
/** Like the scripts of 5.3.3 on Linux, this ignores `JAVA_HOME`, and takes the Java beside the first `javac`. */
export const findJavaScript = `JAVA="$(dirname "$(readlink -f "$(which javac)")")/java"\n`;
export const javaRunserverScript = `${findJavaScript}JAVA_OPT="\${JAVA_OPT} -server -Xms4g -Xmx4g -XX:+UseG1GC -XX:G1HeapRegionSize=16m -XX:+AlwaysPreTouch \${JAVA_OPT_EXT}"
"$JAVA" \${JAVA_OPT} -cp "$ROCKETMQ_HOME/lib/*" $@
`;
/** A `runserver.sh` that prints its JVM options, and starts a Node.js echo server instead of Java. */
export const nodeRunserverScript = `echo "options \${JAVA_OPT_EXT}"
"${process.execPath}" "$ROCKETMQ_HOME/server.mjs" "$4"
`;
const server = `
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
const port = Number(/listenPort=(\\d+)/.exec(readFileSync(process.argv[2], 'utf8'))[1]);
createServer((socket) => socket.on('error', () => {}).on('data', (bytes) => socket.write(bytes)))
  .listen(port, '127.0.0.1', () => console.log('pid ' + process.pid));
process.on('SIGTERM', () => setTimeout(() => { console.log('closed cleanly'); process.exit(0); }, 300));
`;

export interface FakeDistribution {
  readonly version: string;
  readonly roles: readonly string[];
  readonly runserver: string;
}

export function writeDistribution(parent: string, { version, roles, runserver }: FakeDistribution): string {
  const home = mkdtempSync(path.join(parent, 'rocketmq-'));
  for (const name of ['bin', 'lib']) mkdirSync(path.join(home, name), { recursive: true });
  const main = (role: string) => `${role}.${role[0]!.toUpperCase()}${role.slice(1)}Startup`;
  for (const role of roles)
    writeFileSync(path.join(home, 'bin', `mq${role}`), roleScript(`org.apache.rocketmq.${main(role)}`));
  writeFileSync(path.join(home, 'bin', 'runserver.sh'), runserver);
  writeFileSync(path.join(home, 'server.mjs'), server);
  if (version !== '') writeFileSync(path.join(home, 'lib', `rocketmq-broker-${version}.jar`), '');
  return home;
}

export const everyRole = ['namesrv', 'controller', 'broker'];
export const singleNamesrvTopology: Topology = {
  namesrvs: [{ release: 'new', controller: false, guest: false, config: {} }],
  controllers: [],
  brokers: [],
};

/** @param choosesJava prepares the target, as a run does, which needs Java */
export async function startDistribution(
  home: string,
  topology = singleNamesrvTopology,
  choosesJava = false,
): Promise<Cluster> {
  const targets = parseTargets(`dist:${home}`);
  if (choosesJava) await targets.new.prepare();
  const evidenceFolder = path.join(home, 'evidence');
  return await Cluster.start(topology, {
    targets,
    profile: readProfile(targets.defaultProfile),
    seed: 1,
    evidenceFolder,
  });
}

export const namesrvLogOf = (cluster: Cluster) => readFileSync(cluster.process('namesrv-0').logFile, 'utf8');
