import { startWatcher } from '../../lab/machine/watcher.ts';
import { whatToInstall } from '../../lab/machine/tool-remedies.ts';
import type { Job, TestPart } from './part.ts';
import { type FinishedJob, runJob } from './run-job.ts';

export interface PartResult {
  readonly name: string;
  /** What to install, if the whole part was skipped. */
  readonly skipped: string | null;
  /** The final run of each job. */
  readonly jobs: readonly FinishedJob[];
  /** Inconclusive runs that a rerun has replaced. */
  readonly replaced: readonly FinishedJob[];
}

export interface SchedulerOptions {
  /** Maximum number of concurrent clusters, across all parts. */
  readonly clusters: number;
  readonly interrupted: AbortSignal;
  readonly onFinished: (job: FinishedJob) => void;
}

interface QueuedJob {
  readonly part: TestPart;
  readonly job: Job;
}

/**
 * Starts the jobs of all parts in order, each as soon as the cluster budget has room for it. A failure stops nothing. Inconclusive
 * jobs are rerun once at the end, one at a time; a failed job is never rerun.
 */
export async function runParts(parts: readonly TestPart[], options: SchedulerOptions): Promise<PartResult[]> {
  const { clusters, interrupted, onFinished } = options;
  // The watcher kills leftover processes: if a tool is a wrapper script, its child would survive the signal.
  await using _watcher = startWatcher([]);
  const results = new Map<TestPart, { skipped: string | null; jobs: FinishedJob[]; replaced: FinishedJob[] }>();
  for (const part of parts)
    results.set(part, { skipped: await whatToInstall(part.needs ?? []), jobs: [], replaced: [] });

  const run = async ({ part, job }: QueuedJob) => {
    const finished = interrupted.aborted ? notStarted(job) : await runJob(job, interrupted);
    results.get(part)!.jobs.push(finished);
    if (finished.verdict !== 'interrupted') onFinished(finished);
  };
  const queue = parts
    .filter((part) => results.get(part)!.skipped === null)
    .flatMap((part) => part.jobs(part.items).map((job) => ({ part, job })));
  await runWithinBudget(queue, clusters, run);

  for (const [part, result] of results) {
    result.replaced = result.jobs.filter(({ verdict }) => verdict === 'inconclusive');
    result.jobs = result.jobs.filter(({ verdict }) => verdict !== 'inconclusive');
    for (const job of result.replaced.flatMap(({ unpassed }) => part.jobs(unpassed))) await run({ part, job });
  }
  return Array.from(results, ([{ name }, result]) => ({ name, ...result }));
}

async function runWithinBudget(
  queue: readonly QueuedJob[],
  budget: number,
  run: (queued: QueuedJob) => Promise<void>,
): Promise<void> {
  const running = new Map<Promise<void>, number>();
  const free = () => [...running.values()].reduce((left, share) => left - share, budget);
  for (const queued of queue) {
    const share = Math.min(queued.job.clusters, budget);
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
