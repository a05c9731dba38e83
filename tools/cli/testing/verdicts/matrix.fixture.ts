import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { buildMatrixLineUp, type CellState, lineUpRunReport } from '../../../suite/matrix/assemble.ts';
import { plan, sample, scenarioResult } from '../../../suite/matrix/fixture/sample.ts';
import { referenceLineUp } from '../../../suite/matrix/line-up.ts';
import { readMatrix, writeMatrix } from '../../../suite/matrix/write.ts';
import type { RunReport, ScenarioResult } from '../../../suite/report/types.ts';
import { runInProcess } from '../in-process.fixture.ts';
import type { Outputs, VerdictCase } from './case.fixture.ts';
import { casesOf, inChild } from './outputs.fixture.ts';
import { scriptedTarget } from './target.fixture.ts';

function filesOf(run: string): Pick<Outputs, 'json' | 'page'> {
  return {
    json: readMatrix(run) ?? assert.fail(`no matrix in ${run}`),
    page: readFileSync(`${run}/matrix.html`, 'utf8'),
  };
}

/** The last shard has no walk, but a few short cells. Only one cell of the table has no new server. */
const fewCells = ['--shard', '12/12'];

/** Runs a matrix whose new servers start after the shell commands `before`. */
async function runMatrix(folder: string, before: string, ...more: string[]): Promise<Outputs> {
  const selection = ['--new', scriptedTarget(folder, before), '--no-clients', '--no-reference'];
  const outputs = await inChild(folder, ['matrix', ...selection, '--output', 'out', '--name', 'cell', ...more]);
  return { ...outputs, ...filesOf(path.join(folder, 'out/cell')) };
}

const runCases = casesOf('matrix', [
  {
    when: 'the server behaves as documented',
    outcome: 'passed',
    says: /combinations behave as documented\./,
    isSlow: true,
    run: (folder) => runMatrix(folder, '', ...fewCells),
  },
  {
    when: "the server's program no longer starts, after a run that passed",
    outcome: 'failed',
    says: /The servers did not start in \d of \d combinations\./,
    isSlow: true,
    async run(folder) {
      assert.equal((await runMatrix(folder, '', ...fewCells)).exitCode, 0);
      return await runMatrix(folder, 'exit 1', ...fewCells);
    },
  },
  {
    when: 'the budget is too short for any cell',
    outcome: 'undecided',
    says: /No result for .*Raise --budget\./,
    isSlow: true,
    run: (folder) => runMatrix(folder, '', '--budget', '1s'),
  },
]);

/** Merges a matrix whose only shard has this result in its first cell, and passes in the others. */
async function merged(
  folder: string,
  first: Partial<ScenarioResult>,
  knownFailing?: RunReport['knownFailing'],
): Promise<Outputs> {
  const planned = plan(referenceLineUp);
  const states = new Map(
    planned.work.map(({ key, cell }, i): [string, CellState] => {
      const result = { ...scenarioResult(cell.requirement, 'pass', []), ...(i === 0 && first) };
      return [key, { source: 'played', tested: { result, folder } }];
    }),
  );
  const report = lineUpRunReport(planned, states, { run: 'shard', seed: 1, feature: 'f', knownFailing });
  const lineUps = [buildMatrixLineUp(planned, states, report, report, '1-reference')];
  writeMatrix({ ...sample(), shard: { index: 1, of: 1 }, budget: null, lineUps }, folder);
  const name = `test-merged-matrix-${process.pid}`;
  const { exitCode, stdout, stderr } = await runInProcess('report.ts', ['merge', folder, '--name', name], folder);
  const run = /^Report: (.*)\/matrix\.html$/m.exec(stdout)?.[1] ?? assert.fail(stderr);
  const files = filesOf(path.resolve(folder, run));
  rmSync(path.resolve(folder, run), { recursive: true });
  return { exitCode, terminal: stdout, ...files };
}

const issue = 'lone-master-acknowledges';
const known = { verdict: 'deviates', deviation: issue, knownIssues: [issue] } as const;

const mergeCases = casesOf('report merge of a matrix', [
  {
    when: 'the user has excused a known issue',
    outcome: 'passed',
    says: /apart from 1 with a known issue that --known-failing excuses\./,
    run: (folder) => merged(folder, known, { file: 'known-failing.txt', lines: { [issue]: 1 } }),
  },
  {
    when: 'a known issue explains a failure',
    outcome: 'failed',
    says: /1 of 12 combinations failed with a known issue: lone-master-acknowledges\./,
    run: (folder) => merged(folder, known),
  },
  {
    when: 'a cell differs from the documentation',
    outcome: 'failed',
    says: /1 of 12 combinations does not behave as documented\./,
    run: (folder) => merged(folder, { verdict: 'fail', failure: 'the slave took over' }),
  },
  {
    when: 'a cell was inconclusive',
    outcome: 'undecided',
    says: /1 of 12 combinations could not be completed\./,
    run: (folder) => merged(folder, { verdict: 'inconclusive', failure: 'the machine was busy' }),
  },
]);

export const matrixCases: readonly VerdictCase[] = [...runCases, ...mergeCases];
