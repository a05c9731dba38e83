import { spawnSync } from 'node:child_process';

export interface ProcessStat {
  /** One letter, such as `Z` for a zombie or `T` for a stopped process. */
  readonly state: string;
  /** Always false on macOS, whose `ps` has no such flag. */
  readonly isMultithreaded: boolean;
  readonly group: number;
  /** The start time, as text without spaces or dashes. Together with the pid it identifies a process uniquely. */
  readonly start: string;
  /** User and system CPU time since the process started. */
  readonly cpuSeconds: number;
}

// These `ps` columns exist on both macOS and Linux. `lstart` is five words, such as `Sun Dec 20 22:17:20 2026`.
const columns = ['pgid=', 'stat=', 'lstart=', 'time='].flatMap((column) => ['-o', column]);

export function psStat(pid: number): ProcessStat | null {
  return ps([...columns, '-p', String(pid)]).map(parse)[0] ?? null;
}

export function everyPsStat(): ProcessStat[] {
  return ps(['-A', ...columns]).map(parse);
}

/**
 * Returns the pids of the processes that have this environment variable and value. `ps` prints the environment after
 * the command line.
 */
export function psPidsWithVariable(name: string, value: string): number[] {
  const withEnvironment = process.platform === 'darwin' ? ['-A', '-E', '-ww'] : ['axeww'];
  return ps([...withEnvironment, '-o', 'pid=', '-o', 'command='])
    .filter((line) => `${line} `.includes(` ${name}=${value} `))
    .map((line) => Number.parseInt(line, 10));
}

function ps(args: readonly string[]): string[] {
  // The output must not depend on the user's locale or time zone.
  const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' };
  const { stdout, error } = spawnSync('ps', args, { env, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });
  if (error) throw new Error(`ps cannot be started, and this system has no /proc: ${error.message}`, { cause: error });
  return stdout
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

function parse(line: string): ProcessStat {
  const [group, state, ...rest] = line.split(/\s+/);
  const start = Date.parse(`${rest.slice(0, 5).join(' ')} UTC`) / 1000;
  return {
    state: state![0]!,
    isMultithreaded: state!.includes('l'),
    group: Number(group),
    start: String(start),
    cpuSeconds: secondsOf(rest[5]!),
  };
}

/** Parses `[[days-]hours:]minutes:seconds`. On macOS the seconds have two decimals. */
function secondsOf(time: string): number {
  const [clock, days = '0'] = time.split('-').reverse();
  return clock!.split(':').reduce((sum, part) => sum * 60 + Number(part), 0) + Number(days) * 86_400;
}
