import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { SetupError } from '../../base/errors.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import type { Role } from '../settings/role.ts';
import type { Confinement } from '../machine/confinement.ts';
import type { StopSignals } from '../machine/processes.ts';
import { removeOwned } from '../machine/ownership.ts';
import { stateRoot } from '../../base/paths/own-folders.ts';
import type { ServerIdentity } from '../../model/cluster/server.ts';

export interface LocalServer extends ServerIdentity<Role | 'proxy'> {
  readonly name: string;
  readonly role: Role | 'proxy';
  /** `host:port`. */
  readonly address: string;
  readonly group: { readonly name: string; readonly elected: boolean } | null;
}

export interface LocalProcess {
  readonly name: string;
  /** The pid of the leader of the process's own process group. */
  readonly pid: number;
  /** The start time, which together with the pid identifies the process uniquely. See `process-registry.ts`. */
  readonly start: string;
  /** The signals that stop the process. If null, SIGTERM is sent to the leader of its process group. */
  readonly signals: StopSignals | null;
  readonly logFile: string;
  readonly configFile: string;
  /** How to check that the process is ready: by a request, or only by connecting. */
  readonly probe: 'answer' | 'connect';
  readonly servers: readonly LocalServer[];
  /** The command for a restart. */
  readonly launch: StoredLaunchCommand;
  /** Absent if the target file lets the server listen anywhere. */
  readonly confinement?: Confinement;
}

export interface StoredLaunchCommand {
  readonly command: string;
  readonly args: readonly string[];
  /** The variables that are added to the process's environment. */
  readonly env: Readonly<Record<string, string>>;
  readonly workingFolder: string;
}

/** A cluster that outlives the command that started it. */
export interface LocalCluster {
  readonly topology: readonly string[];
  readonly target: string;
  readonly profile: string;
  /** The start time, in ISO 8601. */
  readonly since: string;
  readonly stopMs: number;
  /** The processes started so far. */
  readonly processes: readonly LocalProcess[];
  /** Present until `up` has finished: the names of all processes that it plans to start. */
  readonly starting?: readonly string[];
}

/** The name of a local cluster, or null for the unnamed default cluster. */
export type ClusterName = string | null;

const nameForm = /^[A-Za-z0-9][\w.-]{0,63}$/;

/** The folder of one of the user's local clusters, with its state, logs and the processes' working folders. */
export function clusterFolder(name: ClusterName = null): string {
  if (name === null) return path.join(stateRoot(), 'cluster');
  if (!nameForm.test(name))
    throw new SetupError(`"${name}" is not a valid cluster name: use up to 64 letters, digits, dots, _ and -.`);
  return path.join(stateRoot(), 'clusters', name);
}

const stateFile = (name: ClusterName) => path.join(clusterFolder(name), 'cluster.json');

export function clusterNameOption(name: ClusterName): string {
  return name === null ? '' : ` --name ${name}`;
}

export function localClusterNames(): ClusterName[] {
  const named = existsSync(path.join(stateRoot(), 'clusters')) ? readdirSync(path.join(stateRoot(), 'clusters')) : [];
  return [...(existsSync(clusterFolder(null)) ? [null] : []), ...named.sort()];
}

/**
 * Reads a local cluster's state file. Returns null if no cluster has that name. Throws `SetupError` if the file cannot
 * be read.
 */
export function readLocalCluster(name: ClusterName = null): LocalCluster | null {
  if (!existsSync(clusterFolder(name))) return null;
  const file = stateFile(name);
  // `up` may have been killed after it created the folder and before it wrote the file.
  if (!existsSync(file))
    return {
      topology: [],
      target: '',
      profile: '',
      since: new Date(0).toISOString(),
      stopMs: 0,
      processes: [],
      starting: [],
    };
  try {
    const cluster = JSON.parse(readFileSync(file, 'utf8')) as Partial<LocalCluster> | null;
    if (!Array.isArray(cluster?.processes)) throw new Error('it lists no processes');
    return cluster as LocalCluster;
  } catch (thrown) {
    const down = switchlabCommand('cluster', `down${clusterNameOption(name)}`);
    throw new SetupError(`${file} is damaged: ${errorText(thrown)}. \`${down}\` stops the cluster.`, { cause: thrown });
  }
}

export function writeLocalCluster(name: ClusterName, cluster: LocalCluster): void {
  const scratch = `${stateFile(name)}.new`;
  writeFileSync(scratch, `${JSON.stringify(cluster, null, 1)}\n`);
  renameSync(scratch, stateFile(name));
}

export function removeClusterFolder(name: ClusterName): void {
  removeOwned(clusterFolder(name), 'private');
}
