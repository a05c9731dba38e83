import { setTimeout as delay } from 'node:timers/promises';
import { everyProcessStat } from './process-stat.ts';

const pollMs = 20;

/** Sends a signal to every process of a group; nothing when none is left. */
export function signalGroup(group: number, name: NodeJS.Signals): void {
  try {
    process.kill(-group, name);
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code !== 'ESRCH') throw thrown; // ESRCH: all of them have ended
  }
}

/** Resolves when no process of the group runs any more. Unbounded: the caller has a deadline, and SIGKILL ends them. */
export async function groupEnd(group: number): Promise<void> {
  while (isGroupRunning(group)) await delay(pollMs);
}

/** Whether a process of the group runs. */
export function isGroupRunning(group: number): boolean {
  try {
    process.kill(-group, 0);
  } catch {
    return false; // ESRCH: all of them have ended
  }
  return !onlyDead(group);
}

/** A dead process that nobody has waited for still counts as a member. */
function onlyDead(group: number): boolean {
  const members = everyProcessStat().filter((stat) => stat.group === group);
  return members.length > 0 && members.every(({ state }) => state === 'Z' || state === 'X');
}
