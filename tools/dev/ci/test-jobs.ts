import { existsSync, readFileSync } from 'node:fs';
import { inputKindsReadBy } from './inputs.ts';
import { type TestJob, type JobResult, worstVerdict } from './part.ts';
import { nodeTestArgs } from './test-files.ts';
import type { TestRecord } from './test-reporter.ts';
import { testFileWeight, jobWeights } from './weights.ts';

const reporter = new URL('test-reporter.ts', import.meta.url).href;

interface TestJobOptions {
  readonly weight?: number;
  readonly minutes?: number;
  /** Runs all files in one process, which loads their common modules only once. */
  readonly sharesProcess?: boolean;
}

/**
 * Returns a job that runs test files sequentially. The job is inconclusive if every failed test threw `Inconclusive`.
 */
export function createTestFilesJob(title: string, files: readonly string[], options: TestJobOptions = {}): TestJob {
  const { weight = jobWeights.cluster, minutes, sharesProcess = false } = options;
  return {
    title,
    items: files,
    weight,
    minutes,
    reads: [...new Set(files.flatMap((file) => inputKindsReadBy(file, sharesProcess)))],
    command: process.execPath,
    args: (resultFile) =>
      nodeTestArgs(
        sharesProcess ? '--test-isolation=none' : '--test-concurrency=1',
        `--test-reporter=${reporter}`,
        `--test-reporter-destination=${resultFile}`,
        ...files,
      ),
    evaluate: (exitCode, resultFile) => resultOf(exitCode, readRecords(resultFile), files),
  };
}

export function oneJobPerFile(files: readonly string[], options: TestJobOptions = {}): TestJob[] {
  return files.map((file) => createTestFilesJob(file, [file], { weight: testFileWeight(file), ...options }));
}

function readRecords(file: string): TestRecord[] {
  // The last element is empty, or a line that a crash has cut off.
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line) as TestRecord);
}

function resultOf(exitCode: number, records: readonly TestRecord[], files: readonly string[]): JobResult {
  const skipped = records.filter((record) => 'skipped' in record).map((record) => record.skipped);
  if (exitCode === 0) return { verdict: 'passed', skipped };
  const failures = records.filter((record) => 'file' in record);
  // Node attributes a failure to the file that called `test`. If that is a fixture, the test file is unknown, so all
  // count as failed.
  const areAllKnown = failures.every(({ file }) => file !== null && files.includes(file));
  const unpassed = areAllKnown ? [...new Set(failures.map(({ file }) => file!))] : files;
  return { verdict: worstVerdict(failures) ?? 'failed', unpassed, skipped };
}
