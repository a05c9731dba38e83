import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { everyPsStat, psPidsWithVariable, type ProcessStat, psStat } from './ps.ts';

/** Linux counts CPU time for user space in hundredths of a second (USER_HZ), whatever the kernel's own tick is. */
const ticksPerSecond = 100;

/** macOS has no /proc, so `ps` is used there. SWITCHLAB_PROC=ps selects `ps` on Linux too. */
export const hasProc: boolean = process.env.SWITCHLAB_PROC !== 'ps' && existsSync('/proc/self/stat');

export function processStat(pid: number | string): ProcessStat | null {
  if (!hasProc) return psStat(Number(pid));
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  } catch {
    return null; // ENOENT, ESRCH: the process has exited
  }
  // The second field is the command in brackets and may contain spaces; the third follows the last bracket.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const field = (number: number) => fields[number - 3]!;
  return {
    state: field(3),
    isMultithreaded: Number(field(20)) > 1,
    group: Number(field(5)),
    start: field(22),
    cpuSeconds: (Number(field(14)) + Number(field(15))) / ticksPerSecond,
  };
}

/**
 * Whether a process has completely exited. Linux reports a zombie once the main thread has exited, but the process
 * keeps its locks and ports until its last thread has exited.
 */
export function hasExited({ state, isMultithreaded }: ProcessStat): boolean {
  return (state === 'Z' || state === 'X') && !isMultithreaded;
}

export function everyProcessStat(): ProcessStat[] {
  return hasProc ? pids().flatMap((pid) => processStat(pid) ?? []) : everyPsStat();
}

/**
 * Returns the CPU time of a running server. If the process leads a process group, the whole group is counted, because a
 * start script leaves the work to a JVM in its group.
 */
export function serverCpuSeconds(pid: number): number {
  const rootStat = processStat(pid)!;
  const processes = rootStat.group === pid ? everyProcessStat().filter(({ group }) => group === pid) : [rootStat];
  return processes.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
}

/** Needs /proc. */
export function pidsOfGroup(group: number): number[] {
  return pids().filter((pid) => processStat(pid)?.group === group);
}

export function pidsWithVariable(name: string, value: string): number[] {
  if (!hasProc) return psPidsWithVariable(name, value);
  return pids().filter((pid) => {
    try {
      return readFileSync(`/proc/${pid}/environ`, 'latin1').split('\0').includes(`${name}=${value}`);
    } catch {
      return false; // EACCES: another user's process. ENOENT: the process has exited
    }
  });
}

function pids(): number[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number);
}
