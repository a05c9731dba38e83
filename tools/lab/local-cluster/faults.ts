import { findClosestWord } from '../../../reference-impl/config/nearest.ts';
import { type FaultName, faults, clearAllFaults } from '../faults/faults.ts';
import type { FaultyServer } from '../faults/faulty-server.ts';
import { withLock } from '../machine/lock.ts';
import { signalProcessGroup } from '../machine/process-group.ts';
import { SetupError } from '../../base/errors.ts';
import { awaitReady, killLocalProcess } from './await-ready.ts';
import { launchDetached } from './launch.ts';
import { stopProcesses, isStillAlive } from './stop-processes.ts';
import {
  type ClusterName,
  readLocalCluster,
  type LocalCluster,
  clusterFolder,
  type LocalProcess,
  writeLocalCluster,
} from './state.ts';
import { fetchGroupStates } from './status.ts';
import { realInternals } from '../host/real/internals.ts';

/**
 * Injects a fault into a server of a local cluster. Throws `SetupError` if it is not running, and `Unsupported` if it
 * cannot have the fault.
 */
export async function injectServerFault(name: ClusterName, process: LocalProcess, fault: FaultName): Promise<void> {
  if (!isStillAlive(process)) {
    if (fault === 'killed') return;
    throw new SetupError(`${process.name} is not running.`);
  }
  await faults[fault].inject(faultyServer(name, process));
}

export async function clearServerFaults(name: ClusterName, server: string, deadlineMs: number): Promise<void> {
  await clearAllFaults(faultyServer(name, processOf(readLocalCluster(name)!, server), deadlineMs));
}

/**
 * Adapts a local cluster's process so that faults can be injected into it. A local cluster's connections are direct, so
 * the server has no links to break.
 */
function faultyServer(name: ClusterName, process: LocalProcess, readyMs = 0): FaultyServer {
  const { stopMs } = readLocalCluster(name)!;
  const kill = () => killLocalProcess(process);
  return {
    name: process.name,
    internals: realInternals({ name: process.name, logFile: process.logFile, env: process.launch?.env ?? {} }),
    links: [],
    process: {
      kill,
      // Kill the process instead of silencing it, because a later command could not distinguish a silenced process from
      // a paused one, and would resume it.
      silence: kill,
      stop: async () => void (await stopProcesses([process], stopMs)),
      pause: () => signalProcessGroup(process.pid, 'SIGSTOP'),
      resume: () => signalProcessGroup(process.pid, 'SIGCONT'),
      start: () => startServer(name, process.servers[0]!.name, readyMs),
    },
  };
}

/** Resumes a paused process, or restarts a stopped one with its data. Resolves when it is ready. */
async function startServer(name: ClusterName, server: string, deadlineMs: number): Promise<void> {
  const started = await withLock(clusterFolder(name), async () => {
    const cluster = readLocalCluster(name)!;
    const process = processOf(cluster, server);
    if (isStillAlive(process)) {
      signalProcessGroup(process.pid, 'SIGCONT');
      return process;
    }
    const again = { ...process, ...launchDetached(process, name) };
    writeLocalCluster(name, {
      ...cluster,
      processes: cluster.processes.map((member) => (member === process ? again : member)),
    });
    return again;
  });
  await awaitReady(started, deadlineMs);
}

/**
 * Finds a server's process by the server's name or by `master`. Otherwise throws a `SetupError` that lists the names.
 * @param group selects the master if there are several groups
 */
export async function findServerProcess(cluster: LocalCluster, server: string, group?: string): Promise<LocalProcess> {
  if (server !== 'master') return processOf(cluster, server);
  const groups = await fetchGroupStates(cluster);
  const names = groups.map((group) => group.group).join(', ');
  if (group === undefined && groups.length > 1)
    throw new SetupError(`Each of the groups ${names} has a master: choose one with \`--group\`.`);
  const found = groups.find((brokerGroup) => group === undefined || brokerGroup.group === group);
  if (found === undefined) throw new SetupError(`This cluster has no group ${group}: it has ${names || 'no broker'}.`);
  if (found.master === null) throw new SetupError(`${found.group} has no master now.`);
  return processOf(cluster, found.master);
}

function processOf({ processes }: LocalCluster, server: string): LocalProcess {
  const found = processes.find(({ servers }) => servers.some(({ name }) => name === server));
  if (found !== undefined) return found;
  const names = processes.flatMap(({ servers }) => servers.map(({ name }) => name));
  const near = findClosestWord(server, [...names, 'master']);
  const hint = near === undefined ? '' : ` Did you mean ${near}?`;
  throw new SetupError(`This cluster has no server "${server}": it has ${names.join(', ') || 'none'}.${hint}`);
}
