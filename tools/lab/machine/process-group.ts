import { setTimeout as delay } from 'node:timers/promises';
import { everyProcessStat, hasExited } from './process-stat.ts';

const pollMs = 20;

export function signalProcessGroup(group: number, name: NodeJS.Signals): void {
  try {
    process.kill(-group, name);
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code !== 'ESRCH') throw thrown; // ESRCH: every process of the group has exited
  }
}

/**
 * Resolves when every process of the group has exited. There is no timeout: the caller has a deadline and then sends
 * SIGKILL.
 */
export async function awaitGroupExit(group: number): Promise<void> {
  while (isGroupRunning(group)) await delay(pollMs);
}

export function isGroupRunning(group: number): boolean {
  if (!groupExists(group)) return false;
  const members = everyProcessStat().filter((stat) => stat.group === group);
  // If no member is listed, check again whether the group exists. Either the members are hidden from this user, or the
  // last one was reaped while the list was read.
  return members.length === 0 ? groupExists(group) : !members.every(hasExited);
}

/** Whether the group has any member, including zombies. */
function groupExists(group: number): boolean {
  try {
    return process.kill(-group, 0);
  } catch {
    return false; // ESRCH: every process of the group has exited
  }
}
