import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { secretFile } from '../access/home-files.ts';
import type { ClusterPlan, PlannedProcess } from '../cluster/plan.ts';
import { addressOf } from '../cluster/plan-servers.ts';
import { type PortSource, wellKnownPorts } from '../machine/ports.ts';
import { SetupError } from '../../base/errors.ts';
import { hostsText } from '../settings/hosts-text.ts';
import { consoleLogback } from '../targets/apache-installation.ts';
import { jarsOfArtifact } from '../targets/apache-library.ts';
import { requireJava } from '../targets/java.ts';
import { launchDetached } from './launch.ts';
import type { ClusterName, StoredLaunch, LocalProcess } from './state.ts';

export const proxyName = 'proxy-0';

const version = '5.3.3';

export const proxyWarning =
  "The Proxy's two ports are open to your network: it listens on all addresses, and no setting changes that.";

const javaOptions = [
  '-Xms64m',
  '-Xmx384m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Xshare:auto',
  // Java 8 does not know the module options below.
  '-XX:+IgnoreUnrecognizedVMOptions',
  '--add-opens=java.base/java.lang=ALL-UNNAMED',
  // The Proxy needs this to generate a self-signed certificate for TLS clients.
  '--add-exports=java.base/sun.security.x509=ALL-UNNAMED',
];

/** Fetches the Proxy of Apache RocketMQ. Throws `SetupError` without Java or Maven. */
export async function installProxy(): Promise<string> {
  await requireJava();
  return await jarsOfArtifact({ artifact: 'rocketmq-proxy', version });
}

/**
 * Starts the Proxy in front of running brokers.
 * @param lib the result of `installProxy`
 * @param folder the cluster's folder
 */
export async function launchProxy(
  name: ClusterName,
  lib: string,
  folder: string,
  { processes, account }: Pick<ClusterPlan, 'processes' | 'account'>,
  ports: PortSource,
): Promise<LocalProcess> {
  const process = proxyName;
  const home = path.join(folder, process);
  const logs = path.join(folder, 'logs');
  const [configFile, hosts, logback] = [`${process}.json`, 'hosts', 'logback.xml'].map((file) => path.join(home, file));
  // The unnamed cluster uses the default ports: 8080 for remoting and 8081 for gRPC.
  const own = name === null ? wellKnownPorts(8_080) : ports;
  const [remotingListenPort, grpcServerPort] = [await own.reserve(), await own.reserve()];
  mkdirSync(home, { recursive: true });
  const config = proxyConfig(processes, account, { remotingListenPort, grpcServerPort });
  writeFileSync(configFile!, config, secretFile);
  writeFileSync(hosts!, hostsText({}));
  writeFileSync(logback!, consoleLogback(version));
  const launch: StoredLaunch = {
    command: 'java',
    args: [
      ...javaOptions,
      `-Duser.home=${home}`,
      `-Djdk.net.hosts.file=${hosts}`,
      `-Drmq.logback.configurationFile=${logback}`,
      '-cp',
      path.join(lib, '*'),
      'org.apache.rocketmq.proxy.ProxyStartup',
      '-pc',
      configFile!,
    ],
    env: { ROCKETMQ_HOME: home, RMQ_PROXY_HOME: home },
    workingFolder: home,
  };
  const logFile = path.join(logs, `${process}.log`);
  return {
    name: process,
    ...launchDetached({ name: process, logFile, launch }, name),
    // The Proxy is stateless, and a clean shutdown would take half a minute.
    signals: { stop: 'SIGKILL', stopReaches: 'first' },
    logFile,
    configFile: configFile!,
    probe: 'answer',
    servers: [{ name: process, role: 'proxy', address: `127.0.0.1:${grpcServerPort}`, group: null }],
    launch,
  };
}

interface ProxyPorts {
  readonly remotingListenPort: number;
  readonly grpcServerPort: number;
}

/** The Proxy's configuration. Its cluster name must be that of the brokers, or it exits at once. */
function proxyConfig(processes: readonly PlannedProcess[], account: Account | null, ports: ProxyPorts): string {
  const broker = processes.find(({ role }) => role === 'broker');
  if (broker === undefined) throw new SetupError('--proxy needs a cluster with brokers.');
  const rocketMQClusterName = broker.config.brokerClusterName;
  const namesrvs = processes.flatMap(({ servers }) => servers).filter(({ role }) => role === 'namesrv');
  const config = {
    rocketMQClusterName,
    proxyClusterName: rocketMQClusterName,
    proxyName,
    proxyMode: 'CLUSTER',
    namesrvAddr: namesrvs.map(addressOf).join(';'),
    localServeAddr: '127.0.0.1',
    rocketmqMQClientNum: 1,
    // Refresh routes every second instead of every 20 s, so that clients find a new master quickly.
    topicRouteServiceCacheRefreshSeconds: 1,
    ...ports,
    ...(account === null ? {} : { innerClientAuthenticationCredentials: JSON.stringify(account) }),
  };
  return `${JSON.stringify(config, null, 1)}\n`;
}
