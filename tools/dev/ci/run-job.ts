import path from 'node:path';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { TestJob, JobResult } from './part.ts';

export interface FinishedJob extends Required<JobResult> {
  readonly title: string;
  readonly seconds: number;
  /** Standard output and standard error, interleaved. */
  readonly output: string;
}

export async function runJob(job: TestJob, interrupted: AbortSignal): Promise<FinishedJob> {
  const { title, items, env = {}, minutes = 15, evaluate = byExitCode } = job;
  const startedMs = Date.now();
  await using folder = await temporaryFolder();
  const resultFile = path.join(folder.path, 'result');
  const { all, exitCode, timedOut, isCanceled, shortMessage } = await execa(job.command, job.args(resultFile), {
    cwd: projectRoot,
    preferLocal: true,
    // Forbid the download of Toxiproxy: tests may download only packages and Maven artifacts.
    env: { TOXIPROXY_MIRROR: 'none', ...env },
    all: true,
    stdin: 'ignore',
    reject: false,
    timeout: minutes * 60_000,
    cancelSignal: interrupted,
  });
  const resultOf = (): JobResult => {
    if (isCanceled) return { verdict: 'interrupted' };
    if (timedOut) return { verdict: 'timed out' };
    return exitCode === undefined ? { verdict: 'failed' } : evaluate(exitCode, resultFile, startedMs);
  };
  const { verdict, unpassed = [], skipped = [] } = resultOf();
  return {
    title,
    verdict,
    unpassed: verdict === 'passed' ? [] : unpassed.length > 0 ? unpassed : items,
    skipped,
    seconds: (Date.now() - startedMs) / 1000,
    output: exitCode === undefined ? `${all}\n${shortMessage}` : all,
  };
}

function byExitCode(exitCode: number): JobResult {
  return { verdict: exitCode === 0 ? 'passed' : 'failed' };
}
