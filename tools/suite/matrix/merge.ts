import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { cellName } from '../report/compatibility.ts';
import { assertAllShards } from '../report/merge.ts';
import { byFileAndLine } from '../report/scenarios/scenario-names.ts';
import type { RunReport } from '../report/types.ts';
import { readReport } from '../report/outputs/write.ts';
import { findReferenceLineUp } from './line-up.ts';
import type { Matrix, MatrixEntry, MatrixLineUp } from './result.ts';
import { withOutcome } from './verdict.ts';
import { writeLineUpReport, writeMatrix } from './write.ts';

export interface MatrixWithFolder {
  readonly matrix: Matrix;
  readonly folder: string;
}

const shared = ['seed', 'judge', 'lineUps'] as const;

/** Merges the shards of a matrix. Throws `SetupError` unless every shard of the same matrix is given exactly once. */
export function mergeMatrices(found: readonly MatrixWithFolder[], run: string): Matrix {
  const matrices = found.map(({ matrix }) => matrix);
  const [first, ...others] = matrices;
  if (first === undefined) throw new SetupError('Specify the runs to merge.');
  assertAllShards(matrices);
  const other = others.find((matrix) => shared.some((key) => identity(matrix)[key] !== identity(first)[key]));
  if (other)
    throw new SetupError(
      `${first.run} and ${other.run} belong to different matrices: their seed, targets, profile or project sources differ.`,
    );
  const lineUps = first.lineUps.map((lineUp, i): MatrixLineUp => {
    const ofShards = matrices.map((matrix) => matrix.lineUps[i]!);
    const cells = lineUp.cells.map((_, c) =>
      fromItsShard(
        ofShards.map((shard) => shard.cells[c]!),
        lineUp,
      ),
    );
    const walks = lineUp.walks?.map((_, w) =>
      fromItsShard(
        ofShards.map((shard) => shard.walks![w]!),
        lineUp,
      ),
    );
    return Object.assign({}, lineUp, { cells }, walks && { walks });
  });
  return withOutcome({
    ...first,
    run,
    shard: null,
    startedMs: Math.min(...matrices.map(({ startedMs }) => startedMs)),
    durationMs: matrices.reduce((sum, { durationMs }) => sum + durationMs, 0),
    budget: mergedBudget(matrices),
    lineUps: lineUps.map((lineUp) => {
      const beside = findReferenceLineUp(lineUps, lineUp)?.cells;
      const cells = lineUp.cells.map((cell, c) =>
        Object.assign({}, cell, { reference: beside?.[c]!.observed ?? null }),
      );
      return Object.assign({}, lineUp, { cells });
    }),
  });
}

/** @param entries the same entry, as each shard has it */
function fromItsShard<Entry extends MatrixEntry>(entries: readonly Entry[], lineUp: MatrixLineUp): Entry {
  const [only, twice] = entries.filter(({ source }) => source !== 'other shard');
  if (only !== undefined && twice === undefined) return only;
  throw new SetupError(
    `${cellName(entries[0]!)} of ${lineUp.name} is in ${only ? 'two' : 'none'} of these shards: run them again.`,
  );
}

function mergeLineUp(reports: readonly RunReport[], run: string): RunReport {
  return {
    ...reports[0]!,
    run,
    startedMs: Math.min(...reports.map(({ startedMs }) => startedMs)),
    durationMs: reports.reduce((sum, { durationMs }) => sum + durationMs, 0),
    scenarios: reports.flatMap(({ scenarios }) => scenarios).sort(byFileAndLine),
  };
}

/** Writes a merged matrix, with each line-up's report and the evidence copied from the shards' folders. */
export function writeMergedMatrix(matrix: Matrix, found: readonly MatrixWithFolder[], folder: string): void {
  const reports = matrix.lineUps.map((lineUp) => {
    const lineUpFolder = path.join(folder, lineUp.folder);
    const parts = found
      .map((shard) => path.join(shard.folder, lineUp.folder))
      .filter((part) => existsSync(path.join(part, 'report.json')));
    for (const part of parts) {
      const evidence = path.join(part, 'scenarios');
      if (existsSync(evidence)) cpSync(evidence, path.join(lineUpFolder, 'scenarios'), { recursive: true });
    }
    return parts.length === 0
      ? null
      : mergeLineUp(
          parts.map((part) => readReport(part).report),
          `${matrix.run}/${lineUp.folder}`,
        );
  });
  const { lineUps } = matrix;
  for (const [i, report] of reports.entries()) {
    const reference = reports.find((_, r) => lineUps[r] === findReferenceLineUp(lineUps, lineUps[i]!));
    if (report) writeLineUpReport(report, reference ?? report, path.join(folder, lineUps[i]!.folder));
  }
  writeMatrix(matrix, folder);
}

function identity({ seed, judge, lineUps }: Matrix): Record<(typeof shared)[number], string> {
  const parts = lineUps.map(({ target, guest, roles, client, profile, versions }) => ({
    target,
    guest,
    roles,
    client,
    profile,
    versions,
  }));
  return { seed: String(seed), judge, lineUps: JSON.stringify(parts) };
}

/** Sums the time budgets of the shards. A coverage goal counts as uncovered only if no shard covers it. */
function mergedBudget(matrices: readonly Matrix[]): Matrix['budget'] {
  const budgets = matrices.flatMap(({ budget }) => budget ?? []);
  if (budgets.length === 0) return null;
  const [firstBudget, ...rest] = budgets;
  const uncovered = firstBudget!.uncovered.filter((facet) => rest.every((other) => other.uncovered.includes(facet)));
  return { seconds: budgets.reduce((sum, { seconds }) => sum + seconds, 0), uncovered };
}
