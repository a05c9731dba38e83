import path from 'node:path';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { harms, inapplicable } from './table.fixture.ts';
import { harmfulServers, independentHarmfulServers } from './defects.fixture.ts';
import { changedFiles } from '../source-changes.ts';
import { type RunnerName, harmed, runners } from './runners.fixture.ts';
import { readRun, type HealthyRun } from './recordings.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { switchlabCommands } from '../../../cli/commands.ts';
import { onlyInFullRun } from '../../../../reference-impl/base/full-run.fixture.ts';

const scratch = await temporaryFolder();
after(() => scratch[Symbol.asyncDispose]());

const names = new Set(Object.values(runners).flatMap(({ recordings }) => recordings));
const recorded = new Map(Array.from(names, (name) => [name, readRun(name, scratch.path)]));

for (const [i, [column, runner]] of Object.entries(runners).entries()) {
  const runs = runner.recordings.map((name) => recorded.get(name)!);
  const cells = Object.entries(harms).map(([row, [harm, ...checks]]) => ({
    row,
    checks,
    run: runs.reduce<HealthyRun | null>((found, run) => found ?? harmed(runner, run, harm), null),
  }));

  test(`${column}: each harm shows in its history, or has a reason why it does not apply`, () => {
    const unseen = cells.filter(({ run }) => run === null).map(({ row }) => row);
    assert.deepEqual(new Set(unseen), new Set(Object.keys(inapplicable[column as RunnerName])));
  });

  test(`${column}: its unharmed runs pass`, () => {
    for (const run of runs)
      assert.deepEqual(runner.conclude(run, path.join(scratch.path, column)), {
        verdict: 'pass',
        exitCode: 0,
        failed: [],
      });
  });

  for (const [j, { row, checks, run }] of cells.entries()) {
    if (run === null) continue;
    // A quick run judges every third cell, which still has every harm and every runner.
    test(`${column}: ${row}`, (i + j) % 3 === 0 ? {} : onlyInFullRun, () => {
      const { verdict, exitCode, failed } = runner.conclude(run, path.join(scratch.path, `${column} ${row}`));
      assert.deepEqual([verdict, exitCode], ['fail', 1]);
      assert.ok(
        checks.some((check) => failed.includes(check)),
        `The failed checks are ${failed.join(', ')}.`,
      );
    });
  }
}

test('each harm is also a defect that applies to the source of the server', () => {
  const servers = harmfulServers();
  assert.deepEqual(new Set(servers.map(({ name }) => name)), new Set(Object.keys(harms)));
  for (const server of [...servers, ...independentHarmfulServers()]) assert.ok(changedFiles(server).size > 0);
});

test('every command has its runners in the table, or a reason to have none', () => {
  const withRunners: Record<string, readonly RunnerName[]> = {
    conformance: ['scenario', '--cluster', '--program'],
    bisect: ['scenario'],
    matrix: ['matrix cell'],
    rehearse: ['rehearsal', 'trial election and rollback', '--cluster'],
    campaign: ['search', 'simulated search'],
  };
  const startNoCluster = 'doctor releases follow watch explain convert report requirements list mqadmin simulate';
  const giveNoVerdict = 'cluster mqnamesrv mqcontroller mqbroker bench';
  // These two judge only the messages of their own clients.
  const areNarrow = 'drill clients';
  assert.deepEqual(
    new Set(switchlabCommands.map(({ name }) => name)),
    new Set([
      ...Object.keys(withRunners),
      ...[startNoCluster, giveNoVerdict, areNarrow].flatMap((list) => list.split(' ')),
    ]),
  );
  assert.deepEqual(new Set(Object.values(withRunners).flat()), new Set(Object.keys(runners)));
});
