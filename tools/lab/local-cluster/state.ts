import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { SetupError } from '../../base/errors.ts';
import { ownCommand } from '../../base/text/own-command.ts';
import type { Role } from '../settings/role.ts';
import type { Signals } from '../machine/processes.ts';
import { removeOwned } from '../machine/ownership.ts';
import { stateRoot } from '../../base/paths/own-folders.ts';
import type { ServerIdentity } from '../../model/cluster/server.ts';

/** Something that a process of a local cluster serves. */
export interface LocalServer extends ServerIdentity<Role | 'proxy'> {
  readonly name: string;
  readonly role: Role | 'proxy';
  /** `host:port`, on loopback. */
  readonly address: string;
  /** Of a broker: the name of its group, and whether controllers elect its master. */
  readonly group: { readonly name: string; readonly elected: boolean } | null;
}

export interface LocalProcess {
  readonly name: string;
  /** Of the first process of a group of its own. */
  readonly pid: number;
  /** With the pid it names one process for ever: see `process-registry.ts`. */
  readonly start: string;
  /** Null: SIGTERM to the first. */
  readonly signals: Signals | null;
  readonly logFile: string;
  readonly configFile: string;
  /** Asked for a sign of life, in the way of its target. */
  readonly probe: 'answer' | 'connect';
  readonly servers: readonly LocalServer[];
  /** How it is started again; absent in what 61d322f wrote. */
  readonly launch?: Launch;
}

export interface Launch {
  readonly command: string;
  readonly args: readonly string[];
  /** Added to the environment. */
  readonly env: Readonly<Record<string, string>>;
  readonly workingFolder: string;
}

/** A cluster that outlives the command that started it. */
export interface LocalCluster {
  readonly topology: readonly string[];
  readonly target: string;
  readonly profile: string;
  /** When, as ISO text. */
  readonly since: string;
  /** How long a process may take to end, ms. */
  readonly stopMs: number;
  /** Those that were started so far. */
  readonly processes: readonly LocalProcess[];
  /** Present until `up` has finished: the names of all processes that it is to start, as far as it knows them. */
  readonly starting?: readonly string[];
}

/** Null: the one without a name. */
export type ClusterName = string | null;

const nameForm = /^[A-Za-z0-9][\w.-]{0,63}$/;

/** The folder of a local cluster of this user, with its state, its logs and the homes of its processes. */
export function clusterFolder(name: ClusterName = null): string {
  if (name === null) return path.join(stateRoot(), 'cluster');
  if (!nameForm.test(name))
    throw new SetupError(`"${name}" is not a valid cluster name: use up to 64 letters, digits, dots, _ and -.`);
  return path.join(stateRoot(), 'clusters', name);
}

const stateFile = (name: ClusterName) => path.join(clusterFolder(name), 'cluster.json');

/** What follows a command about that cluster. */
export function nameOption(name: ClusterName): string {
  return name === null ? '' : ` --name ${name}`;
}

/** Of all that stand, without a name first. */
export function localClusterNames(): ClusterName[] {
  const named = existsSync(path.join(stateRoot(), 'clusters')) ? readdirSync(path.join(stateRoot(), 'clusters')) : [];
  return [...(existsSync(clusterFolder(null)) ? [null] : []), ...named.sort()];
}

/** Null when no cluster of that name stands. Throws `SetupError` when its file cannot be read. */
export function readLocalCluster(name: ClusterName = null): LocalCluster | null {
  if (!existsSync(clusterFolder(name))) return null;
  const file = stateFile(name);
  // Whoever claimed the folder may have been killed before it started anything.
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
    const down = ownCommand('cluster', `down${nameOption(name)}`);
    throw new SetupError(`${file} is damaged: ${errorText(thrown)}. \`${down}\` stops the cluster.`, { cause: thrown });
  }
}

/** Complete or as before, whenever this process is killed. */
export function writeLocalCluster(name: ClusterName, cluster: LocalCluster): void {
  const scratch = `${stateFile(name)}.new`;
  writeFileSync(scratch, `${JSON.stringify(cluster, null, 1)}\n`);
  renameSync(scratch, stateFile(name));
}

export function removeClusterFolder(name: ClusterName): void {
  removeOwned(clusterFolder(name), 'private');
}
