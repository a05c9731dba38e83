import path from 'node:path';
import { type InstalledProxy, prepareProxy, proxyName } from '../cluster/apache-proxy.ts';
import type { ClusterPlan } from '../cluster/plan.ts';
import { type PortSource, wellKnownPorts } from '../machine/ports.ts';
import { jvmHostsFileText } from '../settings/hosts-text.ts';
import { launchDetached } from './launch.ts';
import type { ClusterName, StoredLaunchCommand, LocalProcess } from './state.ts';

export const proxyWarning =
  "The Proxy's two ports are open to your network: it listens on all addresses, and no setting changes that.";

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
): Promise<LocalProcess> {
  const home = path.join(folder, proxyName);
  // The unnamed cluster uses the default ports: 8080 for remoting and 8081 for gRPC.
  const portSource = name === null ? wellKnownPorts(8_080) : source;
  const ports = { remotingListenPort: await portSource.reserve(), grpcServerPort: await portSource.reserve() };
  const { configFile, ...commandLine } = prepareProxy({ installed, plan, ports, home, hosts: jvmHostsFileText({}) });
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
    servers: [{ name: proxyName, role: 'proxy', address: `127.0.0.1:${ports.grpcServerPort}`, group: null }],
    launch,
  };
}
