import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { stateRoot } from '../../base/paths/own-folders.ts';
import { removeOwned } from '../machine/ownership.ts';
import { writeToolsAccount } from '../access/tools-account.ts';
import { startWaves } from '../cluster/start-order.ts';
import { planCluster, type PlannedProcess } from '../cluster/plan.ts';
import { plannedAddress } from '../cluster/plan-servers.ts';
import { clusterPorts, wellKnownPorts } from '../machine/ports.ts';
import { PreparedProcess } from '../cluster/prepared-process.ts';
import { lastLinesOfFile } from '../machine/processes.ts';
import { ProcessExit } from '../../base/errors.ts';
import { within } from '../../base/waiting/within.ts';
import type { Profile } from '../settings/profile.ts';
import type { Targets } from '../targets/targets.ts';
import { readTopology } from '../settings/topology.ts';
import { until } from '../../base/waiting/until.ts';
import { awaitReady } from './await-ready.ts';
import { stopProcesses } from './stop-processes.ts';
import { launchDetached } from './launch.ts';
import {
  clusterFolder,
  type ClusterName,
  removeClusterFolder,
  type LocalCluster,
  type LocalProcess,
  type LocalServer,
  writeLocalCluster,
} from './state.ts';
import { type InstalledProxy, proxyName } from '../cluster/apache-proxy.ts';
import { launchProxy } from './proxy.ts';
import { fetchGroupStates } from './status.ts';
import { isGroupHealthy } from '../cluster/group-state.ts';
import type { FailpointSupport } from '../host/real/install-failpoints.ts';
import { claimClusterFolder } from './claim.ts';
import { realLauncher } from '../host/real/real-host.ts';

export interface ClusterUpOptions {
  /**
   * The cluster's name. A named cluster gets free ports, and the unnamed cluster gets Apache RocketMQ's default ports.
   */
  readonly name: ClusterName;
  /** The topology files below `configs/topologies`. Each describes a part of the cluster, or all of it. */
  readonly topology: readonly string[];
  /** The target in command-line syntax. */
  readonly target: string;
  /** The targets to run, which must already be installed. */
  readonly targets: Targets;
  readonly profile: Profile;
  readonly failpoints?: FailpointSupport;
  /** The installed Proxy to start, or null to start none. */
  readonly proxy: InstalledProxy | null;
  /** The address on which the servers listen. */
  readonly listen: string;
  readonly interrupted: AbortSignal;
  readonly say: (line: string) => void;
}

/**
 * How long the Proxy may take to become ready. This does not depend on the profile, because the Proxy always has to
 * boot a JVM and query the brokers.
 */
const proxyReadyMs = 60_000;
const noLinks = 'a cluster started with `cluster up` has no proxies on its links.';

/**
 * Starts a cluster that outlives this process, and resolves when every process is ready and every group is complete. If
 * interrupted or failed, it stops the processes and removes their files, except the logs of a failure. Throws
 * `SetupError` if the cluster already exists, or `ProcessExit` or `ConditionFailure`.
 */
export async function startLocalCluster(options: ClusterUpOptions): Promise<LocalCluster> {
  const { name, topology, target, targets, profile, proxy, listen, interrupted } = options;
  const parts = readTopology(...topology);
  const folder = clusterFolder(name);
  await using _claim = await claimClusterFolder(name, options.say);
  let cluster: LocalCluster = {
    topology,
    target,
    profile: profile.name,
    since: new Date().toISOString(),
    stopMs: profile.deadlines.stop,
    processes: [],
    starting: [],
  };
  const record = (started: LocalProcess) => {
    cluster = { ...cluster, processes: [...cluster.processes, started] };
    writeLocalCluster(name, cluster);
  };
  const ports = name === null ? wellKnownPorts() : clusterPorts();
  try {
    writeLocalCluster(name, cluster);
    const plan = await planCluster({
      topology: parts,
      targets,
      profile,
      config: {},
      configOf: {},
      folder,
      ports,
      noToxiproxy: noLinks,
      mayEnter: false,
      listen,
    });
    const planned = plan.processes.map((process) => process.name);
    cluster = { ...cluster, starting: proxy === null ? planned : [...planned, proxyName] };
    writeLocalCluster(name, cluster);
    if (plan.account !== null) writeToolsAccount(plan.account, folder);
    for (const wave of startWaves(plan.processes)) await startWave(wave, folder, options, record);
    const poll = () => fetchGroupStates(cluster);
    const { online } = profile.deadlines;
    const whole = until('every group is fully online', poll, (groups) => groups.every(isGroupHealthy), {
      deadlineMs: online,
    });
    await within(whole, Number.POSITIVE_INFINITY, interrupted);
    if (proxy !== null) {
      const started = await launchProxy(name, proxy, folder, plan, ports, listen);
      record(started);
      await within(awaitReady(started, proxyReadyMs), Number.POSITIVE_INFINITY, interrupted);
      options.say(`${started.name} is ready`);
    }
    const { starting: _, ...finished } = cluster;
    writeLocalCluster(name, finished);
    return finished;
  } catch (thrown) {
    await stopProcesses(cluster.processes, profile.deadlines.stop);
    if (!interrupted.aborted && cluster.processes.length > 0 && thrown instanceof Error)
      thrown.message += keepLogs(name, cluster.processes, !(thrown instanceof ProcessExit));
    removeClusterFolder(name);
    throw thrown;
  }
}

/**
 * Saves the logs of a failed start, replacing those of the previous failed start. Returns the text to append to the
 * error message.
 */
function keepLogs(name: ClusterUpOptions['name'], processes: readonly LocalProcess[], quotes: boolean): string {
  const kept = path.join(stateRoot(), 'failed-starts', name ?? '_default');
  removeOwned(kept, 'private');
  mkdirSync(kept, { recursive: true, mode: 0o700 });
  const logged = processes.filter(({ logFile }) => existsSync(logFile));
  for (const { logFile } of logged) copyFileSync(logFile, path.join(kept, path.basename(logFile)));
  const ends = logged.map((server) => `\n${server.name}: ${lastLinesOfFile(server.logFile).split('\n').at(-1)}`);
  return `${quotes ? `\nThe last line of each log:${ends.join('')}` : ''}\nThe logs are in ${kept}.`;
}

async function startWave(
  wave: readonly PlannedProcess[],
  folder: string,
  options: ClusterUpOptions,
  record: (started: LocalProcess) => void,
): Promise<void> {
  const { name, profile, interrupted, say } = options;
  const started = wave.map((planned) => {
    interrupted.throwIfAborted();
    const prepared = prepare(planned, folder, options);
    const process = launchPlanned(name, prepared, planned);
    record(process);
    return { prepared, process };
  });
  const serving = started.map(async ({ prepared, process }) => {
    await awaitReady(process, profile.deadlines.ready, () => prepared.isReady());
    say(`${process.name} is ready`);
  });
  await within(Promise.all(serving), Number.POSITIVE_INFINITY, interrupted);
}

function prepare(planned: PlannedProcess, folder: string, { profile, failpoints }: ClusterUpOptions): PreparedProcess {
  return new PreparedProcess({
    ...planned,
    serves: planned.servers.map(({ role, ports: [{ listens }] }) => ({ role, listens })),
    evidenceFolder: path.join(folder, 'logs'),
    environment: profile.environment,
    launcher: realLauncher(failpoints),
    note: () => undefined,
  });
}

function launchPlanned(name: ClusterName, prepared: PreparedProcess, planned: PlannedProcess): LocalProcess {
  const { name: process, command, args, env, workingFolder, logFile, signals = null } = prepared.spec;
  const servers = planned.servers.map((server): LocalServer => {
    const group = server.member && {
      name: server.member.group.group,
      elected: server.member.group.roles === 'elected',
    };
    return { name: server.name, role: server.role, address: plannedAddress(server), group };
  });
  const { configFile, readiness, confinement } = prepared;
  const launch = { command, args, env, workingFolder };
  return {
    name: process,
    ...launchDetached({ name: process, logFile, launch }, name),
    signals,
    logFile,
    configFile,
    probe: readiness.probe,
    servers,
    launch,
    confinement: confinement ?? undefined,
  };
}
