import { startCleanupProcess } from '../../lab/machine/watcher.ts';
import { whatToInstall } from '../../lab/machine/tool-remedies.ts';
import type { JobRecord } from './job-record.ts';
import type { Job, TestPart } from './part.ts';
import { type FinishedJob, runJob } from './run-job.ts';

export interface PartResult {
  readonly name: string;
  /** What to install, if the whole part was skipped. */
  readonly skipped: string | null;
  /** The attempt that decides each job. */
  readonly jobs: readonly FinishedJob[];
  /** The attempts that decided nothing, and were followed by another. */
  readonly replaced: readonly FinishedJob[];
}

export interface SchedulerOptions {
  /** The maximum sum of the weights of concurrent jobs. */
  readonly clusters: number;
  readonly interrupted: AbortSignal;
  /** With null, every job runs and nothing is recorded. */
  readonly record: JobRecord | null;
  /** @param isRecorded whether the result is that of an earlier command */
  readonly onFinished: (job: FinishedJob, isRecorded: boolean) => void;
}

interface QueuedJob {
  readonly part: TestPart;
  readonly job: Job;
  readonly attempts: FinishedJob[];
}

/**
 * Starts the jobs without a recorded attempt in order, each as soon as the budget has room for its weight. A failure
 * stops nothing. Undecided jobs get one more attempt at the end, one at a time; a failed job never does.
 */
export async function runParts(parts: readonly TestPart[], options: SchedulerOptions): Promise<PartResult[]> {
  const { clusters, interrupted, record, onFinished } = options;
  // The watcher kills leftover processes: if a tool is a wrapper script, its child would survive the signal.
  await using _watcher = startCleanupProcess([]);
  const missing = await Promise.all(parts.map(({ needs = [] }) => whatToInstall(needs)));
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
    // Ctrl-C also reaches the job's processes, so a failure at that time says nothing about the tree.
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
    const attemptCounts = queue.filter((queued) => queued.part === part).map(({ attempts }) => attempts);
    const jobs = attemptCounts.map(decidingAttempt);
    const replaced = attemptCounts.flat().filter((attempt) => !isDecided(attempt) && !jobs.includes(attempt));
    return { name: part.name, skipped: missing[i] ?? null, jobs, replaced };
  });
}

/** A job that timed out counts as failed, because it may hang or have failed an assertion before. */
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

function notStarted({ title, items }: Job): FinishedJob {
  return { title, verdict: 'interrupted', unpassed: items, skipped: [], seconds: 0, output: '' };
}
