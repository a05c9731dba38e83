import path from 'node:path';
import { type InstalledProxy, prepareProxy, proxyName } from '../cluster/apache-proxy.ts';
import type { ClusterPlan } from '../cluster/plan.ts';
import { type PortSource, wellKnownPorts } from '../machine/ports.ts';
import { jvmHostsFileText } from '../settings/hosts-text.ts';
import { launchDetached } from './launch.ts';
import type { ClusterName, StoredLaunchCommand, LocalProcess } from './state.ts';

/**
 * Starts the Proxy in front of running brokers.
 * @param folder the cluster's folder
 */
export async function launchProxy(
  name: ClusterName,
  installed: InstalledProxy,
  folder: string,
  plan: Pick<ClusterPlan, 'processes' | 'account'>,
  source: PortSource,
  listen: string,
): Promise<LocalProcess> {
  const home = path.join(folder, proxyName);
  // The unnamed cluster uses the default ports: 8080 for remoting and 8081 for gRPC.
  const portSource = name === null ? wellKnownPorts(8_080) : source;
  const ports = { remotingListenPort: await portSource.reserve(), grpcServerPort: await portSource.reserve() };
  const hosts = jvmHostsFileText({});
  const { configFile, ...commandLine } = prepareProxy({ installed, plan, ports, home, hosts, listen });
  const launch: StoredLaunchCommand = { ...commandLine, workingFolder: home };
  const logFile = path.join(folder, 'logs', `${proxyName}.log`);
  return {
    name: proxyName,
    ...launchDetached({ name: proxyName, logFile, launch }, name),
    // The Proxy is stateless, and a clean shutdown would take half a minute.
    signals: { stop: 'SIGKILL', stopReaches: 'first' },
    logFile,
    configFile,
    probe: 'answer',
    servers: [{ name: proxyName, role: 'proxy', address: `${listen}:${ports.grpcServerPort}`, group: null }],
    launch,
    confinement: { host: listen, isFromTargetFile: false },
  };
}
