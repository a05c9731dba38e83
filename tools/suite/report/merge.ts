import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { rerunMessagesFile, cucumberMessagesFile } from './messages.ts';
import { byFileAndLine } from './scenarios/scenario-names.ts';
import type { RunReport } from './types.ts';

export interface ReportWithFolder {
  readonly report: RunReport;
  readonly folder: string;
}

const shared = [
  'schema',
  'target',
  'guest',
  'roles',
  'simulated',
  'labDefect',
  'fixes',
  'patches',
  'series',
  'knownFailing',
  'failOn',
  'ending',
  'profile',
  'seed',
  'selection',
  'versions',
] as const;

/**
 * Merges the reports of a run's shards. Throws `SetupError` unless every shard is given exactly once, because a report
 * with a missing shard would look complete.
 */
export function mergeReports(reports: readonly RunReport[], run: string): RunReport {
  const [first] = reports;
  if (first === undefined) throw new SetupError('Specify the runs to merge.');
  for (const report of reports) {
    const other = shared.find((key) => textOf(report, key) !== textOf(first, key));
    if (other === undefined) continue;
    const values = `${JSON.stringify(first[other])} and ${JSON.stringify(report[other])}`;
    throw new SetupError(`${first.run} and ${report.run} are not shards of the same run: ${other} is ${values}.`);
  }
  assertAllShards(reports);
  const scenarios = reports.flatMap((report) => report.scenarios).sort(byFileAndLine);
  const twice = scenarios.find((scenario, i) => i > 0 && byFileAndLine(scenario, scenarios[i - 1]!) === 0);
  if (twice !== undefined) throw new SetupError(`${twice.uri}:${twice.line} is in two of these runs.`);
  const links = [...new Set(reports.flatMap(({ versions }) => versions.links ?? []))].join(' and ');
  const hardware = [...new Set(reports.flatMap((report) => report.hardware ?? []))].join('; ');
  const left = reports.reduce((sum, report) => sum + (report.left ?? 0), 0);
  return {
    ...first,
    ...(left === 0 ? {} : { left }),
    ...(first.selected && { selected: reports.flatMap(({ selected = [] }) => selected) }),
    ...(hardware === '' ? {} : { hardware }),
    run,
    shard: null,
    versions: links === '' ? first.versions : { ...first.versions, links },
    startedMs: Math.min(...reports.map(({ startedMs }) => startedMs)),
    durationMs: reports.reduce((sum, { durationMs }) => sum + durationMs, 0),
    scenarios,
  };
}

/** A field's value for comparison. The link server is ignored, because it may differ between machines. */
function textOf(report: RunReport, key: (typeof shared)[number]): string | undefined {
  return JSON.stringify(key === 'versions' ? { ...report.versions, links: undefined } : report[key]);
}

export function assertAllShards(reports: readonly Pick<RunReport, 'run' | 'shard'>[]): void {
  const whole = reports.find(({ shard }) => shard === null);
  if (whole) throw new SetupError(`${whole.run} is not a shard: run it with --shard i/n, or pass only shards.`);
  const of = reports[0]!.shard!.of;
  const indexes = reports.map(({ shard }) => shard!.index);
  const wrong = reports.find(({ shard }) => shard!.of !== of);
  if (wrong)
    throw new SetupError(
      `${wrong.run} is shard ${wrong.shard!.index} of ${wrong.shard!.of}, but the others belong to a set of ${of}.`,
    );
  const missing = Array.from({ length: of }, (_, i) => i + 1).filter((index) => !indexes.includes(index));
  if (missing.length > 0) throw new SetupError(`Shard ${missing.join(', ')} of ${of} is missing.`);
  if (indexes.length > of) throw new SetupError(`A shard was given twice: ${indexes.join(', ')} of ${of}.`);
}

/** Copies the shards' evidence, messages and settings into the folder of the merged run. */
export function joinEvidence(runs: readonly ReportWithFolder[], runFolder: string): void {
  for (const { folder, report } of runs) {
    const evidence = path.join(folder, 'scenarios');
    if (existsSync(evidence)) cpSync(evidence, path.join(runFolder, 'scenarios'), { recursive: true });
    for (const file of [cucumberMessagesFile, rerunMessagesFile, 'settings.json']) {
      if (!existsSync(path.join(folder, file))) continue;
      const { name, ext } = path.parse(file);
      cpSync(path.join(folder, file), path.join(runFolder, `${name}-${report.shard!.index}${ext}`));
    }
  }
}
