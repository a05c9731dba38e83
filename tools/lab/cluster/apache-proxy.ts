import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { SetupError } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { secretFileOptions } from '../access/home-files.ts';
import { loopbackHost } from '../machine/listening.ts';
import { consoleLogbackXml } from '../targets/apache-installation.ts';
import { fetchArtifactJars } from '../targets/apache-library.ts';
import { requireJava } from '../targets/java.ts';
import { listenAgentOption } from '../targets/listen-agent.ts';
import { plannedAddress } from './plan-servers.ts';
import type { ClusterPlan, PlannedProcess } from './plan.ts';

export const proxyName = 'proxy-0';

/** An installation of the Apache RocketMQ Proxy in the download cache. */
export interface InstalledProxy {
  readonly version: string;
  /** The folder that contains the Proxy's jars. */
  readonly lib: string;
}

export interface ProxySetup {
  readonly installed: InstalledProxy;
  readonly plan: Pick<ClusterPlan, 'processes' | 'account'>;
  readonly ports: ProxyPorts;
  /** The Proxy's own folder, created if missing. */
  readonly home: string;
  /** The content of the hosts file, which is the JVM's only resolver. */
  readonly hosts: string;
  readonly settings?: Settings;
  /** The address on which the Proxy listens. Default: loopback. */
  readonly listen?: string;
}

/** Refreshes routes every second instead of every 20 s, so that clients find a new master quickly. */
const quickSettings: Settings = { topicRouteServiceCacheRefreshSeconds: 1 };

const javaOptions = [
  '-Xms64m',
  '-Xmx384m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Xshare:auto',
  // The JVM names its performance counter file after the pid, which is not unique across pid namespaces.
  '-XX:-UsePerfData',
  // Java 8 does not know the module options below.
  '-XX:+IgnoreUnrecognizedVMOptions',
  '--add-opens=java.base/java.lang=ALL-UNNAMED',
  // The Proxy needs this to generate a self-signed certificate for TLS clients.
  '--add-exports=java.base/sun.security.x509=ALL-UNNAMED',
];

/** Fetches the Proxy. Throws `SetupError` without Java or Maven. */
export async function installProxy(version = '5.3.3'): Promise<InstalledProxy> {
  await requireJava();
  return { version, lib: await fetchArtifactJars({ artifact: 'rocketmq-proxy', version }) };
}

/**
 * Writes the Proxy's configuration files, and returns the command that starts it. The brokers must be running before
 * the Proxy starts.
 */
export function prepareProxy({
  installed: { version, lib },
  plan,
  ports,
  home,
  hosts,
  settings = quickSettings,
  listen = loopbackHost,
}: ProxySetup) {
  const [configFile, hostsFile, logback] = [`${proxyName}.json`, 'hosts', 'logback.xml'].map((file) =>
    path.join(home, file),
  );
  mkdirSync(home, { recursive: true });
  const config = proxyConfig(plan.processes, plan.account, { localServeAddr: listen, ...settings, ...ports });
  writeFileSync(configFile!, config, secretFileOptions);
  writeFileSync(hostsFile!, hosts);
  writeFileSync(logback!, consoleLogbackXml(version));
  const args = [
    listenAgentOption(listen),
    ...javaOptions,
    `-Duser.home=${home}`,
    `-Djdk.net.hosts.file=${hostsFile}`,
    `-Drmq.logback.configurationFile=${logback}`,
    '-cp',
    path.join(lib, '*'),
    'org.apache.rocketmq.proxy.ProxyStartup',
    '-pc',
    configFile!,
  ];
  return { configFile: configFile!, command: 'java', args, env: { ROCKETMQ_HOME: home, RMQ_PROXY_HOME: home } };
}

export interface ProxyPorts {
  readonly remotingListenPort: number;
  readonly grpcServerPort: number;
}

/** The Proxy's configuration. Its cluster name must be that of the brokers, or it exits at once. */
function proxyConfig(processes: readonly PlannedProcess[], account: Account | null, settings: Settings): string {
  const broker = processes.find(({ role }) => role === 'broker');
  if (broker === undefined) throw new SetupError('--proxy needs a cluster with brokers.');
  const rocketMQClusterName = broker.config.brokerClusterName;
  const namesrvs = processes.flatMap(({ servers }) => servers).filter(({ role }) => role === 'namesrv');
  const config = {
    rocketMQClusterName,
    proxyClusterName: rocketMQClusterName,
    proxyName,
    proxyMode: 'CLUSTER',
    namesrvAddr: namesrvs.map(plannedAddress).join(';'),
    rocketmqMQClientNum: 1,
    ...settings,
    ...(account === null ? {} : { innerClientAuthenticationCredentials: JSON.stringify(account) }),
  };
  return `${JSON.stringify(config, null, 1)}\n`;
}
