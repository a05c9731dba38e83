import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import path from 'node:path';
import { runMarkEnvVariable } from '../machine/marked-processes.ts';
import { signalProcessGroup } from '../machine/process-group.ts';
import { startTimeOf } from '../machine/process-registry.ts';
import { SetupError } from '../../base/errors.ts';
import { type ClusterName, type StoredLaunchCommand, clusterFolder, type LocalProcess } from './state.ts';

/**
 * Returns the value of the environment variable that identifies a local cluster's processes, even if its state file
 * does not list them.
 */
export function clusterProcessMark(name: ClusterName): string {
  return clusterFolder(name);
}

/** Starts a process in its own session with its own log, so that it outlives this one. Throws `SetupError`. */
export function launchDetached(
  { name, logFile, launch }: Pick<LocalProcess, 'name' | 'logFile'> & { readonly launch: StoredLaunchCommand },
  cluster: ClusterName,
): Pick<LocalProcess, 'pid' | 'start'> {
  mkdirSync(path.dirname(logFile), { recursive: true });
  const log = openSync(logFile, 'a');
  const child = spawn(launch.command, launch.args, {
    cwd: launch.workingFolder,
    env: { ...process.env, ...launch.env, [runMarkEnvVariable]: clusterProcessMark(cluster) },
    detached: true,
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  // A spawn failure is detected below, by the missing pid.
  child.on('error', () => undefined);
  child.unref();
  const start = child.pid === undefined ? null : startTimeOf(child.pid);
  if (child.pid === undefined || start === null) {
    // Kill any remaining members of the process group, because they would not be recorded anywhere.
    if (child.pid !== undefined) signalProcessGroup(child.pid, 'SIGKILL');
    throw new SetupError(`${name}: ${launch.command} could not be started, or exited immediately.`);
  }
  return { pid: child.pid, start };
}
