import { appendFileSync, existsSync, globSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { readInputText } from '../../../base/input/input-file.ts';
import { observeCell, readCompatibilityTable } from '../compatibility.ts';
import { renderAnnotations, renderStepSummary } from './github.ts';
import { renderHtml } from '../html/page.ts';
import { migrateReport } from '../migration/results.ts';
import { renderJUnit } from './junit.ts';
import { reportName } from '../text/report-name.ts';
import { readRequirements } from '../scenarios/requirements.ts';
import { withStatements } from '../statements/of-run.ts';
import { runVerdict } from '../run-verdict.ts';
import { renderSarif } from './sarif.ts';
import { reportSchemaVersion, type RunReport } from '../types.ts';

/**
 * Writes a run's JSON, HTML, JUnit and SARIF reports. Each file is replaced atomically, because the reports of a run in
 * progress may be read at any time.
 */
export function writeReports(report: RunReport, others: readonly RunReport[], runFolder: string): void {
  const write = (file: string, text: string) => {
    writeFileSync(path.join(runFolder, 'report.new'), text);
    renameSync(path.join(runFolder, 'report.new'), path.join(runFolder, file));
  };
  write('report.json', `${JSON.stringify(withConclusions(report), null, 1)}\n`);
  write('report.html', renderHtml(report, others, runFolder));
  write('junit.xml', renderJUnit(report));
  write('report.sarif', renderSarif(report, readRequirements()));
}

/** The report as its JSON has it: with the outcome of the run, and the verdicts of the statements. */
export function withConclusions(report: RunReport): RunReport {
  return { ...withStatements(report), outcome: runVerdict(report).outcome };
}

export function reportToGitHub(
  report: RunReport,
  env: Readonly<Record<string, string | undefined>>,
  print: (line: string) => void,
): void {
  if (env.GITHUB_STEP_SUMMARY) appendFileSync(env.GITHUB_STEP_SUMMARY, renderStepSummary(report));
  if (env.GITHUB_ACTIONS === 'true') for (const line of renderAnnotations(report)) print(line);
}

/**
 * Reads a report, given a run folder or the path of its `report.json`. Throws `SetupError` if there is no report that
 * this version can read.
 */
export function readReport(place: string): { readonly report: RunReport; readonly folder: string } {
  const file = place.endsWith('.json') ? place : path.join(place, 'report.json');
  if (!existsSync(file))
    throw new SetupError(`${place} has no report.json. For a matrix, specify one of its subfolders.`);
  const text = readInputText(file, Infinity);
  if (typeof text !== 'string') throw new SetupError(`Cannot read ${file}: ${text.why}.`);
  const report = parseReport(text);
  if (report?.schema !== reportSchemaVersion) {
    const found =
      report === null
        ? 'is not a report'
        : `was written by another version of Switchlab (schema ${String(report.schema)})`;
    throw new SetupError(`${file} ${found}. Run the scenarios again to get a new one.`);
  }
  return { report: migrateReport(report), folder: path.dirname(file) };
}

function parseReport(text: string): RunReport | null {
  try {
    const report = JSON.parse(text) as Partial<RunReport> | null;
    return Array.isArray(report?.scenarios) ? (report as RunReport) : null;
  } catch {
    return null;
  }
}

/**
 * Finds earlier runs to compare with: for each other target, the run that tested the most cells of the compatibility
 * table, preferring the newest. Shards, simulations and runs with an injected defect are skipped.
 */
export function readOtherReports(folder: string, report: RunReport): RunReport[] {
  const best = new Map<string, { readonly other: RunReport; readonly cells: number }>();
  for (const file of globSync('*/report.json', { cwd: folder })) {
    if (path.dirname(file) === report.run) continue;
    const text = readInputText(path.join(folder, file), Infinity);
    const other = typeof text === 'string' ? parseReport(text) : null;
    if (
      other?.schema !== reportSchemaVersion ||
      other.shard !== null ||
      (other.simulated ?? other.labDefect ?? other.fixes) !== undefined
    )
      continue;
    const name = reportName(other);
    const cells = readCompatibilityTable().cells.filter((cell) => observeCell(cell, other).verdict !== null).length;
    const known = best.get(name);
    const isBetter =
      known === undefined || cells > known.cells || (cells === known.cells && isNewer(other, known.other));
    if (name !== reportName(report) && cells > 0 && isBetter) best.set(name, { other: migrateReport(other), cells });
  }
  return [...best.values()].map(({ other }) => other);
}

function isNewer(report: RunReport, than: RunReport): boolean {
  return report.startedMs > than.startedMs;
}
