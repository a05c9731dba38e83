import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { resultsFolder } from '../../base/paths/user-folder.ts';
import { isRetryForbidden } from '../../base/retry-rule.ts';
import type { RunReport, ScenarioResult } from '../../suite/report/types.ts';
import { type TestJob, type JobResult, type JobVerdict, nodeOptions, type TestPart } from './part.ts';
import { jobWeights } from './weights.ts';

const conformance = [...nodeOptions, 'tools/cli/conformance.ts'];

/** Verdicts, indexed by the exit code of `conformance`. */
const verdicts: readonly JobVerdict[] = ['passed', 'failed', 'inconclusive'];

interface ScenarioPartOptions
  extends Pick<TestPart, 'name' | 'title' | 'needs' | 'items'>,
    Pick<TestJob, 'weight' | 'minutes'> {
  /** Further options of `conformance`. */
  readonly options?: readonly string[];
  /** The known issue that a scenario must detect, by the scenario's id. The part fails if such a scenario passes. */
  readonly detects?: Detections;
}

type Detections = ReadonlyMap<string | null | undefined, string>;

/** A `conformance` run whose results go to `test-results/test-<name>`. Its items are features or scenario ids. */
export function scenarioPart({
  weight,
  minutes,
  options = [],
  detects = new Map(),
  ...part
}: ScenarioPartOptions): TestPart {
  const jobOf = (items: readonly string[]): TestJob => {
    // A rerun gets its own folder, so that it does not overwrite the first run's evidence.
    const run = `test-${part.name}${items === part.items ? '' : '-rerun'}`;
    const parallel = Number.isFinite(weight) ? ['--parallel', String(weight / jobWeights.cluster)] : [];
    return {
      title: part.title,
      items,
      // A run on an Apache release depends on the measurements, because it is compared with that release's published
      // results.
      reads: part.needs === undefined ? [] : ['measurements'],
      weight,
      minutes,
      command: process.execPath,
      args: () => [...conformance, ...items, ...parallel, ...options, '--name', run],
      evaluate: (exitCode, _, startedMs) => resultOf(exitCode, run, startedMs, detects),
    };
  };
  return { ...part, jobs: (items) => [jobOf(items)] };
}

const reportFile = (run: string) => path.join(resultsFolder(), run, 'report.json');

/**
 * Returns the report that the job wrote, or null if it wrote none. After a crash, the folder may still have the report
 * of an earlier run, which is ignored.
 */
function reportSince(run: string, startedMs: number): RunReport | null {
  if (!existsSync(reportFile(run))) return null;
  const report = JSON.parse(readFileSync(reportFile(run), 'utf8')) as RunReport;
  return report.startedMs >= startedMs ? report : null;
}

function resultOf(runExitCode: number, run: string, startedMs: number, detects: Detections): JobResult {
  const report = reportSince(run, startedMs);
  if (report === null) return { verdict: runExitCode === 3 ? 'not set up' : 'failed' };
  const { scenarios, left = 0 } = report;
  if (left > 0) return { verdict: 'failed' };

  const having = (...wanted: string[]) => scenarios.filter((scenario) => wanted.includes(scenario.verdict));
  const isDetection = ({ id, verdict, knownIssues = [] }: ScenarioResult) =>
    verdict === 'deviates' && knownIssues.join() === detects.get(id);
  const failed = [
    ...having('fail', 'deviates').filter((scenario) => !isDetection(scenario)),
    ...having('pass').filter(({ id }) => detects.has(id)),
  ];
  const open = having('inconclusive');
  let exitCode = runExitCode;
  if (failed.length > 0) exitCode = 1;
  // A detection makes the run exit with 1, which hides the result of the other scenarios.
  else if (runExitCode === 1 && scenarios.some(isDetection)) exitCode = open.length > 0 ? 2 : 0;
  return {
    verdict: exitCode === 2 && isRetryForbidden(report) ? 'failed' : (verdicts[exitCode] ?? 'failed'),
    unpassed: [...failed, ...open].map(({ id, uri, line }) => id ?? `${uri}:${line}`),
    skipped: having('unsupported').map(
      () =>
        `not supported by this target or machine; the reasons are in ${path.relative(process.cwd(), reportFile(run))}`,
    ),
  };
}

/** Returns a job that passes if the scenarios assigned to a defect in `matrix/planted` detect it. */
export function plantedDefectJob(defect: string): TestJob {
  return {
    title: `planted defect ${defect}`,
    items: [defect],
    weight: jobWeights.cluster,
    command: process.execPath,
    args: () => [...conformance, '--planted', defect, '--parallel', '1'],
    evaluate: (exitCode) => ({ verdict: verdicts[exitCode] ?? 'failed' }),
  };
}

/** Returns a job that passes if the scenario fails in the expected step on a server with this `--lab-defect`. */
export function labDefectJob(defect: string, { scenario, step }: ExpectedStepFailure): TestJob {
  const run = `test-defect-${defect}`;
  const options = ['--lab-defect', defect, '--parallel', '1', '--no-confirm', '--name', run];
  return {
    title: `lab defect ${defect}`,
    items: [defect],
    weight: jobWeights.cluster,
    command: process.execPath,
    args: () => [...conformance, scenario, ...options],
    // Hide GitHub's variables, or the expected failures would be shown as errors of the CI job.
    env: { GITHUB_ACTIONS: undefined, GITHUB_STEP_SUMMARY: undefined },
    evaluate: (exitCode, _, startedMs) => {
      const report = reportSince(run, startedMs);
      if (report === null) return { verdict: 'failed' };
      if (exitCode === 2) return { verdict: 'inconclusive' };
      const steps = exitCode === 1 ? report.scenarios.flatMap((scenario) => scenario.steps) : [];
      const isDetected = steps.some(({ text, verdict }) => text === step && verdict === 'fail');
      return { verdict: isDetected ? 'passed' : 'failed' };
    },
  };
}

export interface ExpectedStepFailure {
  readonly scenario: string;
  readonly step: string;
}
