import { ProcessExit } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { verifyConfinement } from '../machine/confinement.ts';
import { awaitGroupExit, signalProcessGroup } from '../machine/process-group.ts';
import { lastLinesOfFile } from '../machine/processes.ts';
import type { LocalProcess } from './state.ts';
import { fetchServerStatuses } from './status.ts';
import { isStillAlive } from './stop-processes.ts';

/**
 * Resolves when a process of a local cluster is ready. Throws `ProcessExit` if it exits, and `SetupError` after killing
 * it if it is open to the network.
 */
export async function awaitReady(
  process: LocalProcess,
  deadlineMs: number,
  isServing: () => Promise<boolean> = () => answersProbes(process),
): Promise<void> {
  const { name, pid, logFile, confinement } = process;
  const server = { name, pid, isGroup: true, isServing, kill: () => killLocalProcess(process) };
  const poll = async () => {
    if (!isStillAlive(process)) throw new ProcessExit(`${name} exited unexpectedly.\n${lastLinesOfFile(logFile)}`);
    if (!(await isServing())) return false;
    return !confinement || (await verifyConfinement(server, confinement));
  };
  await until(`${name} is ready`, poll, (ready) => ready, { deadlineMs });
}

export async function killLocalProcess({ pid }: LocalProcess): Promise<void> {
  signalProcessGroup(pid, 'SIGKILL');
  await awaitGroupExit(pid);
}

async function answersProbes(process: LocalProcess): Promise<boolean> {
  const servers = await fetchServerStatuses({ processes: [process] });
  return servers.every(({ ready }) => ready);
}
