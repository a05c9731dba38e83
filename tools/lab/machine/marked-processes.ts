import { pidsWithVariable } from './process-stat.ts';

/**
 * The environment variable that identifies the run to which a process belongs. All descendants of the process inherit
 * it.
 */
export const runMarkEnvVariable = 'SWITCHLAB_RUN';

export function killMarkedProcesses(run: string): number {
  const marked = pidsWithVariable(runMarkEnvVariable, run);
  for (const pid of marked) kill(pid);
  return marked.length;
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // ESRCH: the process exited after the scan.
  }
}
