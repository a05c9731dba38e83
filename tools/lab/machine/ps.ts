import { spawnSync } from 'node:child_process';

/** What the system tells of a process. */
export interface ProcessStat {
  /** One letter: `Z` has ended and was not waited for, `T` is stopped. */
  readonly state: string;
  /** Process group. */
  readonly group: number;
  /** When it started, as text without spaces or dashes: with it a pid names one process for ever. */
  readonly start: string;
  /** In user space and in the kernel, since its start. */
  readonly cpuSeconds: number;
}

// `ps` as macOS and Linux both have it. `lstart` is five words, such as `Sun Dec 20 22:17:20 2026`.
const columns = ['pgid=', 'stat=', 'lstart=', 'time='].flatMap((column) => ['-o', column]);

/** Null when there is no such process. */
export function psStat(pid: number): ProcessStat | null {
  return ps([...columns, '-p', String(pid)]).map(parse)[0] ?? null;
}

export function everyPsStat(): ProcessStat[] {
  return ps(['-A', ...columns]).map(parse);
}

/** Processes whose environment, which follows their command line, has this variable with this value. */
export function everyPsVariable(name: string, value: string): number[] {
  const withEnvironment = process.platform === 'darwin' ? ['-A', '-E', '-ww'] : ['axeww'];
  return ps([...withEnvironment, '-o', 'pid=', '-o', 'command='])
    .filter((line) => `${line} `.includes(` ${name}=${value} `))
    .map((line) => Number.parseInt(line, 10));
}

function ps(args: readonly string[]): string[] {
  // Words and times must not depend on where the user lives.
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
  return { state: state![0]!, group: Number(group), start: String(start), cpuSeconds: secondsOf(rest[5]!) };
}

/** `[[days-]hours:]minutes:seconds`, on macOS with hundredths. */
function secondsOf(time: string): number {
  const [clock, days = '0'] = time.split('-').reverse();
  return clock!.split(':').reduce((sum, part) => sum * 60 + Number(part), 0) + Number(days) * 86_400;
}
