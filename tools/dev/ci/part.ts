import type { ExternalTool } from '../../lab/machine/tool-remedies.ts';
import type { InputKind } from './inputs.ts';

/** A group of tests that can be selected by name. */
export interface TestPart {
  readonly name: string;
  readonly title: string;
  /** The part is skipped if one of these is not installed. */
  readonly needs?: readonly ExternalTool[];
  /** If true, the part runs only when it is named on the command line, as the scheduled CI workflow does. */
  readonly isScheduled?: true;
  /** What the part runs: test files, features or scenario ids. A rerun passes only some of them to `jobs`. */
  readonly items: readonly string[];
  /**
   * Returns the jobs that run these items. Given items that all came from one job, as in a retry, it must return a
   * single job.
   */
  readonly jobs: (items: readonly string[]) => readonly TestJob[];
}

/** One child process of a part. */
export interface TestJob {
  readonly title: string;
  readonly items: readonly string[];
  readonly command: string;
  /**
   * Returns the command's arguments.
   * @param resultFile a path at which the job may store details for `evaluate`
   */
  readonly args: (resultFile: string) => readonly string[];
  /** Variables to add to the job's environment. `undefined` removes a variable. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The job's share of the machine, in the units of `jobWeights`. */
  readonly weight: number;
  /**
   * The kinds of files that the job reads besides the code and its items. A change to a file of any other kind does not
   * invalidate its recorded result.
   */
  readonly reads?: readonly InputKind[];
  /** Timeout after which the job is killed. Default: 15. */
  readonly minutes?: number;
  /** Derives the job's result. By default, exit code 0 passes and any other fails. */
  readonly evaluate?: (exitCode: number, resultFile: string, startedMs: number) => JobResult;
}

/** The outcome of a job. `not set up` means that a tool or a download was missing, so the job tested nothing. */
export type JobVerdict = 'passed' | 'inconclusive' | 'not set up' | 'failed' | 'timed out' | 'interrupted';

export interface JobResult {
  readonly verdict: JobVerdict;
  /** The items that did not pass. Default: all of the job's items. */
  readonly unpassed?: readonly string[];
  /** The reason of each skipped test. */
  readonly skipped?: readonly string[];
}

export const nodeOptions = ['--disable-warning=ExperimentalWarning'];

/** A part that is a single command. */
export function commandPart(name: string, title: string, job: Omit<TestJob, 'title' | 'items'>): TestPart {
  return { name, title, items: [name], jobs: (items) => [{ title, items, ...job }] };
}

const worstFirst: readonly JobVerdict[] = [
  'failed',
  'timed out',
  'not set up',
  'inconclusive',
  'interrupted',
  'passed',
];

export function worstVerdict(results: readonly JobResult[]): JobVerdict | undefined {
  return worstFirst.find((candidate) => results.some(({ verdict }) => verdict === candidate));
}
