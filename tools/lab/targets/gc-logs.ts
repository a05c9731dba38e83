// Apache's start scripts make each JVM log its garbage collections to a new file in /dev/shm, which uses memory until
// the machine restarts. The scripts have no setting for that folder.
import { readdirSync, readFileSync, readlinkSync, rmSync } from 'node:fs';
import path from 'node:path';

/** Matches the name of a GC log and captures the pid. Java 8 writes `pid123` where later versions write `123`. */
const gcLogName = /^rmq_\w+?_gc_(?:pid)?(\d+)_/;

/**
 * Unlinks the GC log that the server with this configuration file has open. The kernel frees it when the server exits,
 * even if the lab is killed. Logs of other servers stay.
 */
export function unlinkGcLog(configFile: string, folder = '/dev/shm'): void {
  for (const name of ifPossible(() => readdirSync(folder)) ?? []) {
    const pid = gcLogName.exec(name)?.[1];
    const file = path.join(folder, name);
    if (pid !== undefined && hasArgument(pid, configFile) && hasOpen(pid, file)) ifPossible(() => rmSync(file));
  }
}

function hasArgument(pid: string, argument: string): boolean {
  return (ifPossible(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8')) ?? '').split('\0').includes(argument);
}

function hasOpen(pid: string, file: string): boolean {
  const descriptors = ifPossible(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return descriptors.some((fd) => ifPossible(() => readlinkSync(`/proc/${pid}/fd/${fd}`)) === file);
}

function ifPossible<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch {
    return undefined; // the process has exited or belongs to another user, or the system is not Linux
  }
}
