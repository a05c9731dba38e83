import { startCleanupProcess } from '../../lab/machine/watcher.ts';
import { missingToolsAdvice } from '../../lab/machine/tool-remedies.ts';
import type { JobAttemptStore } from './job-record.ts';
import type { TestJob, TestPart } from './part.ts';
import { type FinishedJob, runJob } from './run-job.ts';

export interface PartResult {
  readonly name: string;
  /** What to install, if the whole part was skipped. */
  readonly skipped: string | null;
  /** For each job, the attempt that determines its verdict. */
  readonly jobs: readonly FinishedJob[];
  /** The attempts that neither passed nor failed, and were therefore followed by another attempt. */
  readonly replaced: readonly FinishedJob[];
}

export interface SchedulerOptions {
  /** The maximum sum of the weights of concurrent jobs. */
  readonly clusters: number;
  readonly interrupted: AbortSignal;
  /** Where attempts are recorded and looked up. If null, every job runs and nothing is recorded. */
  readonly record: JobAttemptStore | null;
  /**
   * Called with the result of each job.
   * @param isRecorded true if the result was recorded by an earlier run of the command
   */
  readonly onFinished: (job: FinishedJob, isRecorded: boolean) => void;
}

interface QueuedJob {
  readonly part: TestPart;
  readonly job: TestJob;
  readonly attempts: FinishedJob[];
}

/**
 * Runs the jobs that have no recorded attempt. They start in order, each as soon as the budget has room for its weight,
 * and a failure does not stop the others. Jobs that neither passed nor failed get one more attempt at the end, one at a
 * time. A failed job is never retried.
 */
export async function runParts(parts: readonly TestPart[], options: SchedulerOptions): Promise<PartResult[]> {
  const { clusters, interrupted, record, onFinished } = options;
  // The watcher kills leftover processes: if a tool is a wrapper script, its child would survive the signal.
  await using _watcher = startCleanupProcess([]);
  const missing = await Promise.all(parts.map(({ needs = [] }) => missingToolsAdvice(needs)));
  const queue = parts
    .filter((_, i) => missing[i] === null)
    .flatMap((part) =>
      part.jobs(part.items).map((job) => ({ part, job, attempts: record?.attemptsOf(part, job) ?? [] })),
    );
  for (const { attempts } of queue) if (attempts.some(isDecided)) onFinished(decidingAttempt(attempts), true);

  const run = async ({ part, job, attempts }: QueuedJob) => {
    const last = attempts.at(-1);
    const next = last === undefined ? job : part.jobs(last.unpassed)[0]!;
    const finished = interrupted.aborted ? notStarted(next) : await runJob(next, interrupted);
    attempts.push(finished);
    // Do not record an interrupted attempt. Ctrl-C also reaches the job's processes, so a failure at that time says
    // nothing about the code.
    if (interrupted.aborted) return;
    await record?.add(part, job, finished);
    onFinished(finished, false);
  };
  await runWithinBudget(
    queue.filter(({ attempts }) => attempts.length === 0),
    clusters,
    run,
  );
  for (const queued of queue) if (!interrupted.aborted && !queued.attempts.some(isDecided)) await run(queued);

  return parts.map((part, i) => {
    const attemptsByJob = queue.filter((queued) => queued.part === part).map(({ attempts }) => attempts);
    const jobs = attemptsByJob.map(decidingAttempt);
    const replaced = attemptsByJob.flat().filter((attempt) => !isDecided(attempt) && !jobs.includes(attempt));
    return { name: part.name, skipped: missing[i] ?? null, jobs, replaced };
  });
}

/**
 * Returns true if the job failed or timed out. A timeout counts as a failure, because the job may have hung, or failed
 * an assertion earlier.
 */
const hasFailed = ({ verdict }: FinishedJob) => verdict === 'failed' || verdict === 'timed out';

const isDecided = (attempt: FinishedJob) => attempt.verdict === 'passed' || hasFailed(attempt);

const decidingAttempt = (attempts: readonly FinishedJob[]) =>
  attempts.find(hasFailed) ?? attempts.find(isDecided) ?? attempts.at(-1)!;

async function runWithinBudget(
  queue: readonly QueuedJob[],
  budget: number,
  run: (queued: QueuedJob) => Promise<void>,
): Promise<void> {
  const running = new Map<Promise<void>, number>();
  const free = () => [...running.values()].reduce((left, share) => left - share, budget);
  for (const queued of queue) {
    const share = Math.min(queued.job.weight, budget);
    const fits = () => share <= free();
    while (!fits()) await Promise.race(running.keys());
    const finished: Promise<void> = run(queued).finally(() => running.delete(finished));
    running.set(finished, share);
  }
  await Promise.all(running.keys());
}

function notStarted({ title, items }: TestJob): FinishedJob {
  return { title, verdict: 'interrupted', unpassed: items, skipped: [], seconds: 0, output: '' };
}
