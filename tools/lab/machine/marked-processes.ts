import { pidsWithVariable } from './process-stat.ts';

/** The environment variable that marks a process with its run. All descendants inherit it. */
export const runVariable = 'SWITCHLAB_RUN';

export function killMarked(run: string): number {
  const marked = pidsWithVariable(runVariable, run);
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
