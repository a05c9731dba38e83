import { setTimeout as delay } from 'node:timers/promises';
import { everyProcessStat } from './process-stat.ts';

const pollMs = 20;

export function signalGroup(group: number, name: NodeJS.Signals): void {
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
  try {
    process.kill(-group, 0);
  } catch {
    return false; // ESRCH: every process of the group has exited
  }
  return !onlyDead(group);
}

/** Whether the group holds only zombies, which `kill` still counts as members. */
function onlyDead(group: number): boolean {
  const members = everyProcessStat().filter((stat) => stat.group === group);
  return members.length > 0 && members.every(({ state }) => state === 'Z' || state === 'X');
}
