import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { resultsFolder } from '../../base/paths/user-folder.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { type Job, type JobResult, type JobVerdict, nodeOptions, type TestPart } from './part.ts';

const conformance = [...nodeOptions, 'tools/cli/conformance.ts'];

/** Verdicts, indexed by the exit code of `conformance`. */
const verdicts: readonly JobVerdict[] = ['passed', 'failed', 'inconclusive'];

interface ScenarioPartOptions
  extends Pick<TestPart, 'name' | 'title' | 'needs' | 'items'>,
    Pick<Job, 'clusters' | 'minutes'> {
  /** Further options of `conformance`. */
  readonly options?: readonly string[];
}

/** A `conformance` run whose results go to `test-results/test-<name>`. Its items are features or scenario ids. */
export function scenarioPart({ clusters, minutes, options = [], ...part }: ScenarioPartOptions): TestPart {
  const jobOf = (items: readonly string[]): Job => {
    // A rerun gets its own folder, so that it does not overwrite the first run's evidence.
    const run = `test-${part.name}${items === part.items ? '' : '-rerun'}`;
    const parallel = Number.isFinite(clusters) ? ['--parallel', String(clusters)] : [];
    return {
      title: part.title,
      items,
      clusters,
      minutes,
      command: process.execPath,
      args: () => [...conformance, ...items, ...parallel, ...options, '--name', run],
      evaluate: (exitCode) => resultOf(exitCode, path.join(resultsFolder(), run, 'report.json')),
    };
  };
  return { ...part, jobs: (items) => [jobOf(items)] };
}

function resultOf(exitCode: number, reportFile: string): JobResult {
  const verdict = verdicts[exitCode];
  if (verdict === undefined || !existsSync(reportFile)) return { verdict: 'failed' };
  const { scenarios } = JSON.parse(readFileSync(reportFile, 'utf8')) as RunReport;
  const having = (...wanted: string[]) => scenarios.filter((scenario) => wanted.includes(scenario.verdict));
  return {
    verdict,
    unpassed: having('fail', 'inconclusive').map(({ id, uri, line }) => id ?? `${uri}:${line}`),
    skipped: having('unsupported').map(
      () => `not supported by this target or machine; the reasons are in ${path.relative(process.cwd(), reportFile)}`,
    ),
  };
}

/** Returns a job that passes if the scenarios assigned to a defect in `matrix/planted` detect it. */
export function plantedJob(defect: string): Job {
  return {
    title: `planted defect ${defect}`,
    items: [defect],
    clusters: 1,
    command: process.execPath,
    args: () => [...conformance, '--planted', defect, '--parallel', '1'],
  };
}

/** Returns a job that passes if the scenario fails in the expected step on a server with this `--lab-defect`. */
export function labDefectJob(defect: string, { scenario, step }: LabDefectProof): Job {
  const run = `test-defect-${defect}`;
  const options = ['--lab-defect', defect, '--parallel', '1', '--no-confirm', '--name', run];
  let startedMs = 0;
  return {
    title: `lab defect ${defect}`,
    items: [defect],
    clusters: 1,
    command: process.execPath,
    args: () => {
      startedMs = Date.now();
      return [...conformance, scenario, ...options];
    },
    // GitHub would show the expected failures as errors of the job.
    env: { GITHUB_ACTIONS: undefined, GITHUB_STEP_SUMMARY: undefined },
    evaluate: (exitCode) => {
      if (exitCode === 2) return { verdict: 'inconclusive' };
      // Node also exits with 1 when the program crashes, and the folder may then have the report of an earlier run.
      const file = path.join(resultsFolder(), run, 'report.json');
      const report = exitCode === 1 && existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as RunReport) : null;
      const steps =
        report !== null && report.startedMs >= startedMs ? report.scenarios.flatMap((one) => one.steps) : [];
      const isDetected = steps.some(({ text, verdict }) => text === step && verdict === 'fail');
      return { verdict: isDetected ? 'passed' : 'failed' };
    },
  };
}

export interface LabDefectProof {
  readonly scenario: string;
  readonly step: string;
}
