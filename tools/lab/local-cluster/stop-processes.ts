import { awaitGroupExit, isGroupRunning, signalProcessGroup } from '../machine/process-group.ts';
import { isAlive, startTimeOf } from '../machine/process-registry.ts';
import { within } from '../../base/waiting/within.ts';
import type { LocalProcess } from './state.ts';

/** Whether the recorded process, or any member of its process group, is still running. A reused pid does not count. */
export function isStillAlive(process: Pick<LocalProcess, 'pid' | 'start'>): boolean {
  // A pid is not reused while members of its process group are alive.
  return isAlive(process) || (startTimeOf(process.pid) === null && isGroupRunning(process.pid));
}

/**
 * Stops processes with their targets' stop signals, and kills those still running after `stopMs`. Returns the killed
 * ones.
 */
export async function stopProcesses(processes: readonly LocalProcess[], stopMs: number): Promise<LocalProcess[]> {
  const living = processes.filter(isStillAlive);
  for (const { pid, signals } of living) {
    if (signals?.stopReaches === 'all') signalProcessGroup(pid, signals.stop);
    else signalFirst(pid, signals?.stop ?? 'SIGTERM');
    // A paused process handles no other signal until it is resumed.
    signalProcessGroup(pid, 'SIGCONT');
  }
  // Ignore the timeout: the remaining processes are killed below.
  await within(Promise.all(living.map(({ pid }) => awaitGroupExit(pid))), stopMs).catch(() => undefined);
  const stubborn = living.filter(isStillAlive);
  for (const { pid } of stubborn) signalProcessGroup(pid, 'SIGKILL');
  await Promise.all(stubborn.map(({ pid }) => awaitGroupExit(pid)));
  return stubborn;
}

function signalFirst(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code !== 'ESRCH') throw thrown; // ESRCH: the process exited after the check
  }
}
