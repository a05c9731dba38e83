// Configures and starts Apache RocketMQ's Proxy in front of a trial's cluster.
import path from 'node:path';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { installProxy, prepareProxy } from '../../cluster/apache-proxy.ts';
import { reservePort } from '../../machine/ports.ts';
import type { AddressMap } from '../../network/address-rewrite.ts';
import type { Trial } from '../../trial/trial.ts';
import { clusterHostsFileText } from '../hosts.ts';
import { javaTools } from '../java-client.ts';
import { prepareIfToolsInstalled } from '../stock-client.ts';
import { type IsolatedServerOptions, startWithRetry } from './namespace.ts';

/**
 * Installs and configures the Proxy, and returns the options with which to start it.
 * @param detours addresses that the Proxy connects to instead of the brokers' announced addresses
 */
export async function prepareTrialProxy(
  { cluster, options, replicas }: Trial,
  detours: AddressMap = {},
): Promise<IsolatedServerOptions> {
  const { isReference, rocketmq } = replicas[0]!.target;
  const install = () => installProxy(isReference ? undefined : (rocketmq ?? undefined));
  const installed = await prepareIfToolsInstalled('The Proxy', javaTools, install);
  const ports = { remotingListenPort: await reservePort(), grpcServerPort: await reservePort() };
  const home = path.join(options.evidenceFolder, 'proxy');
  const { command, args, env } = prepareProxy({
    installed,
    plan: cluster.plan,
    ports,
    home,
    hosts: clusterHostsFileText(cluster),
    settings: options.topology?.proxy?.config,
  });
  const portOf = (address: string) => parseAddress(address).port;
  const servers = cluster.plan.servers.filter(({ role }) => role !== 'controller');
  const exits = new Map(
    servers.map(({ ports: [{ announced, listens }] }) => [portOf(announced), portOf(detours[announced] ?? listens)]),
  );
  options.observe('proxy', installed.version, `the Proxy is that of Apache RocketMQ ${installed.version}`);
  const logFile = path.join(options.evidenceFolder, 'proxy.log');
  return {
    title: 'the Proxy',
    command,
    args,
    env,
    folder: home,
    logFile,
    port: ports.grpcServerPort,
    otherPorts: [ports.remotingListenPort],
    exits,
  };
}

/**
 * Starts the Proxy with one retry, because it exits if a broker is slow to create its system topic, as happens on a
 * busy machine.
 */
export async function startProxy(trial: Trial, run: IsolatedServerOptions): Promise<AsyncDisposable> {
  const text = `the Proxy exited during startup and is started again: see ${path.basename(run.logFile)}`;
  return await startWithRetry(run, () => trial.observe('restarted', true, text));
}
