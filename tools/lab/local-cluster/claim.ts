import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { folderLockHolder, lockFolder } from '../../../reference-impl/base/folder-lock.ts';
import { killMarkedProcesses } from '../machine/marked-processes.ts';
import { emptyOwned } from '../machine/ownership.ts';
import { SetupError } from '../../base/errors.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { until } from '../../base/waiting/until.ts';
import { clusterProcessMark } from './launch.ts';
import { type ClusterName, clusterNameOption, readLocalCluster, type LocalCluster, clusterFolder } from './state.ts';

// `cluster up` locks the cluster's folder while it works. A cluster that is marked as starting but is not locked was
// left by an `up` that was killed.

const killedDeadlineMs = 10_000;

export interface UnfinishedStart {
  /** True if `cluster up` is still running, and false if it was killed. */
  readonly inProgress: boolean;
  readonly missing: readonly string[];
}

/**
 * Creates a cluster's empty folder and locks it until disposal. Servers and files left by a killed `up` are removed.
 * Throws `SetupError` if a cluster of that name is running or starting.
 */
export async function claimClusterFolder(name: ClusterName, say: (line: string) => void): Promise<AsyncDisposable> {
  const folder = clusterFolder(name);
  mkdirSync(path.dirname(folder), { recursive: true });
  // Mode 0700, because with access control the folder contains secrets.
  const isNew = mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined;
  const lock = await lockFolder(folder).catch((thrown: unknown) => {
    throw thrown instanceof SwitchlabError && thrown.code === 'STORE_LOCKED' ? alreadyRunningError(name) : thrown;
  });
  try {
    if (readLocalCluster(name)!.starting === undefined) throw alreadyRunningError(name);
    if (!isNew) {
      say('An earlier start of this cluster did not finish. Replacing its leftovers.');
      await killServersOf(name);
      emptyOwned(folder, 'private', ['lock']);
    }
  } catch (thrown) {
    await lock.release();
    throw thrown;
  }
  return { [Symbol.asyncDispose]: () => lock.release() };
}

/** Returns the state of a cluster whose `cluster up` has not finished, or null if it has finished. */
export async function unfinishedStart(name: ClusterName, cluster: LocalCluster): Promise<UnfinishedStart | null> {
  if (cluster.starting === undefined) return null;
  const missing = cluster.starting.filter((planned) => !cluster.processes.some((member) => member.name === planned));
  return { inProgress: (await folderLockHolder(clusterFolder(name))) !== null, missing };
}

/** Kills a cluster's servers, including any that its state file does not list, and returns their number. */
export async function killServersOf(name: ClusterName): Promise<number> {
  const found = killMarkedProcesses(clusterProcessMark(name));
  const left = () => killMarkedProcesses(clusterProcessMark(name));
  await until('its servers have exited', left, (count) => count === 0, { deadlineMs: killedDeadlineMs });
  return found;
}

function alreadyRunningError(name: ClusterName): SetupError {
  const [status, down] = ['status', 'down'].map((verb) =>
    switchlabCommand('cluster', `${verb}${clusterNameOption(name)}`),
  );
  const which = name === null ? 'A cluster' : `A cluster named ${name}`;
  const beside = name === null ? ' `--name <name>` starts a second cluster.' : '';
  return new SetupError(`${which} is already running: \`${status}\` shows it, and \`${down}\` stops it.${beside}`);
}
