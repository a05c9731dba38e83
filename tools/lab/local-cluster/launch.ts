import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import path from 'node:path';
import { runVariable } from '../machine/marked-processes.ts';
import { signalGroup } from '../machine/process-group.ts';
import { startTimeOf } from '../machine/process-registry.ts';
import { SetupError } from '../../base/errors.ts';
import { type ClusterName, type StoredLaunch, clusterFolder, type LocalProcess } from './state.ts';

/** The environment mark that identifies a local cluster's processes, even if its state file does not list them. */
export function processMarkOf(name: ClusterName): string {
  return clusterFolder(name);
}

/** Starts a process in its own session with its own log, so that it outlives this one. Throws `SetupError`. */
export function launchDetached(
  { name, logFile, launch }: Pick<LocalProcess, 'name' | 'logFile'> & { readonly launch: StoredLaunch },
  cluster: ClusterName,
): Pick<LocalProcess, 'pid' | 'start'> {
  mkdirSync(path.dirname(logFile), { recursive: true });
  const log = openSync(logFile, 'a');
  const child = spawn(launch.command, launch.args, {
    cwd: launch.workingFolder,
    env: { ...process.env, ...launch.env, [runVariable]: processMarkOf(cluster) },
    detached: true,
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  // A spawn failure is detected below, by the missing pid.
  child.on('error', () => undefined);
  child.unref();
  const start = child.pid === undefined ? null : startTimeOf(child.pid);
  if (child.pid === undefined || start === null) {
    // Kill the process group, since nothing would record its remaining members.
    if (child.pid !== undefined) signalGroup(child.pid, 'SIGKILL');
    throw new SetupError(`${name}: ${launch.command} could not be started, or exited immediately.`);
  }
  return { pid: child.pid, start };
}
