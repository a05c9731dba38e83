import { existsSync, globSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { type LockedResultFolder, lockResultFolder } from '../../lab/machine/held-folder.ts';
import { resolveUserPath, resultsFolder } from '../../base/paths/user-folder.ts';
import type { ConsoleRunOptions } from '../report/outputs/console.ts';
import type { RunReport } from '../report/types.ts';
import { readOtherReports, reportToGitHub, writeReports } from '../report/outputs/write.ts';
import { runExitCode, runVerdict } from '../report/run-verdict.ts';
import { knownFailingFile } from '../../model/known-issues/known-failing.ts';
import { knownFailingText } from './verdict/expected-failures.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { resultText } from '../../base/text/result.ts';
import { conformanceResult } from './output/result.ts';

/** The folder of a named run. Rejects names that could lead outside `test-results`. */
export function runFolderOf(name: string): string {
  if (/^\w[\w.-]*(\/\w[\w.-]*)*$/.test(name)) return path.join(resultsFolder(), name);
  throw new SetupError(
    `--name "${name}": a run name may contain letters, digits, ".", "-" and "_". Use "/" to nest it under another run.`,
  );
}

/**
 * Empties a run's folder and locks it until disposal. Throws `SetupError` if a run of that name is in progress, or if
 * the folder holds anything but results.
 * @param inputs the absolute paths that the command reads
 */
export async function lockAndEmptyRunFolder(name: string, inputs: readonly string[] = []): Promise<LockedResultFolder> {
  await using resources = new AsyncDisposableStack();
  const held = resources.use(await lockResultFolder(runFolderOf(name), inputs));
  held.empty();
  resources.move();
  return held;
}

/**
 * Resolves a run given as a name, or as a folder or report file relative to the current folder or the project. If there
 * is none, throws a `SetupError` that lists the newest runs.
 */
export function findRun(typed: string): string {
  const places = [resolveUserPath(typed), path.resolve(projectRoot, typed), path.join(resultsFolder(), typed)];
  const isRun = (place: string) =>
    place.endsWith('.json')
      ? existsSync(place)
      : ['report.json', 'matrix.json'].some((file) => existsSync(path.join(place, file)));
  const found = places.find(isRun);
  if (found !== undefined) return found;
  const runs = newestRuns();
  const hint = didYouMean(typed, runs);
  throw new SetupError(
    runs.length === 0
      ? `There is no run "${typed}", and no other run exists. Start one with ${switchlabCommand('conformance')}.`
      : `There is no run "${typed}".${hint} Most recent runs: ${runs.slice(0, newestMax).join(', ')}.`,
  );
}

const newestMax = 5;

function newestRuns(): string[] {
  const reports = globSync('*/{report,matrix}.json', { cwd: resultsFolder() });
  const timed = reports.map(
    (file) => [path.dirname(file), statSync(path.join(resultsFolder(), file)).mtimeMs] as const,
  );
  return [...new Set(timed.sort(([, a], [, b]) => b - a).map(([name]) => name))];
}

interface Finish extends Pick<ConsoleRunOptions, 'table' | 'isVerbose'> {
  readonly output?: NodeJS.WriteStream;
}

/** Writes every report of a run, prints its result and returns its exit code. */
export function finishRun(
  report: RunReport,
  runFolder: string,
  { output = process.stdout, ...view }: Finish = {},
): number {
  const print = (text: string) => void output.write(`${text}\n`);
  const others = readOtherReports(resultsFolder(), report);
  writeReports(report, others, runFolder);
  if (report.buildIssues !== undefined) writeFileSync(path.join(runFolder, knownFailingFile), knownFailingText(report));
  reportToGitHub(report, process.env, print);
  print(`\n${resultText(conformanceResult(report, runFolder, { ...view, others }), output)}`);
  return runExitCode(runVerdict(report));
}
