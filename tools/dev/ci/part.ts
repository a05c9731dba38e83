import type { Tool } from '../../lab/machine/tool-remedies.ts';

/** A group of tests that can be selected by name. */
export interface TestPart {
  readonly name: string;
  readonly title: string;
  /** The part is skipped if one of these is not installed. */
  readonly needs?: readonly Tool[];
  /** What the part runs: test files, features or scenario ids. A rerun passes only some of them to `jobs`. */
  readonly items: readonly string[];
  readonly jobs: (items: readonly string[]) => readonly Job[];
}

/** One child process of a part. */
export interface Job {
  readonly title: string;
  readonly items: readonly string[];
  readonly command: string;
  /** @param resultFile a path at which the job may store details for `evaluate` */
  readonly args: (resultFile: string) => readonly string[];
  /** Added to the environment. `undefined` removes a variable. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** How much of the cluster budget the job uses; `Infinity` runs it alone. A job that starts no cluster counts as 1. */
  readonly clusters: number;
  /** Timeout after which the job is killed. Default: 15. */
  readonly minutes?: number;
  /** Derives the job's result. By default, exit code 0 passes and any other fails. */
  readonly evaluate?: (exitCode: number, resultFile: string) => JobResult;
}

export type JobVerdict = 'passed' | 'inconclusive' | 'failed' | 'timed out' | 'interrupted';

export interface JobResult {
  readonly verdict: JobVerdict;
  /** The items that did not pass. Default: all of the job's items. */
  readonly unpassed?: readonly string[];
  /** The reason of each skipped test. */
  readonly skipped?: readonly string[];
}

export const nodeOptions = ['--disable-warning=ExperimentalWarning'];

/** A part that is a single command. */
export function commandPart(name: string, title: string, job: Omit<Job, 'title' | 'items'>): TestPart {
  return { name, title, items: [name], jobs: (items) => [{ title, items, ...job }] };
}
