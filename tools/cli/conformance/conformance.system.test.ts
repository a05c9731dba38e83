import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { lockAndEmptyRunFolder } from '../../suite/conformance/finish.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { until } from '../../base/waiting/until.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { onlyInFullRun } from '../../../reference-impl/base/full-run.fixture.ts';

async function conformance(t: TestContext, name: string, ...steps: readonly string[]) {
  await using folder = await temporaryFolder();
  const feature = path.join(folder.path, 'own.feature');
  writeFileSync(feature, ['Feature: F', '  Scenario: S', ...steps.map((step) => `    ${step}`), ''].join('\n'));
  t.after(() => rmSync(path.join(projectRoot, 'test-results', name), { recursive: true, force: true }));
  const args = ['tools/cli/conformance.ts', feature, '--name', name];
  return await startCommand(args);
}

test('a misspelt step makes the run exit with 3 before any server starts', async (t) => {
  const name = `test-typo-${process.pid}`;
  const { exitCode, stderr } = await conformance(t, name, 'Given a group under one controller, with trafic');
  assert.equal(exitCode, 3, stderr);
  const near =
    /own\.feature:3: there is no step .* with trafic".*\n {2}a group under one controller, with traffic {2}\(steps\//;
  assert.match(stderr, near);
  assert.equal(existsSync(path.join(projectRoot, 'test-results', name, 'scenarios')), false);
});

test('a step that does not fit its place makes the run exit with 3 before any server starts', async (t) => {
  const name = `test-misfit-${process.pid}`;
  const { exitCode, stderr } = await conformance(
    t,
    name,
    'Given a group under one controller',
    'Then sends are acknowledged',
  );
  assert.equal(exitCode, 3, stderr);
  assert.match(stderr, /own\.feature:4: in the step "sends are acknowledged": .* producers and consumers work/);
  assert.equal(existsSync(path.join(projectRoot, 'test-results', name, 'scenarios')), false);
});

test(
  'a mistake that a step finds is reported as an error in the feature, not in the target',
  onlyInFullRun,
  async (t) => {
    const name = `test-mistake-${process.pid}`;
    const { exitCode, stdout } = await conformance(t, name, 'Given the topology "missing"');
    assert.equal(exitCode, 3, stdout);
    const file = path.join(projectRoot, 'test-results', name, 'report.json');
    const { scenarios } = JSON.parse(readFileSync(file, 'utf8')) as RunReport;
    assert.deepEqual(
      scenarios.map(({ verdict }) => verdict),
      ['inconclusive'],
    );
    assert.match(scenarios[0]!.failure!, /^The feature is wrong: .*missing/);
  },
);

/** Runs scenarios that finish immediately, without a server, and sends a signal when the report has a result. */
async function interruptThenResume(t: TestContext, signal: NodeJS.Signals) {
  await using folder = await temporaryFolder();
  const feature = path.join(folder.path, 'own.feature');
  const rows = Array.from({ length: scenarioCount }, (_, i) => `| ${i} |`);
  writeFileSync(
    feature,
    ['Feature: F', 'Scenario: S', 'Given the topology "missing"', 'Examples:', '| n |', ...rows].join('\n'),
  );
  const name = `test-rest-${signal}-${process.pid}`;
  const runFolder = path.join(projectRoot, 'test-results', name);
  t.after(() => rmSync(runFolder, { recursive: true, force: true }));
  const start = (...args: string[]) => startCommand(['tools/cli/conformance.ts', ...args]);
  const report = () => JSON.parse(readFileSync(path.join(runFolder, 'report.json'), 'utf8')) as RunReport;
  const run = start(feature, '--name', name, '--parallel', '1', '--no-confirm');
  const hasReport = async () => existsSync(path.join(runFolder, 'report.sarif'));
  await until('the run in progress has a report', hasReport, Boolean, { deadlineMs: 120_000 });
  run.kill(signal);
  const interrupted = await run;
  const partial = report();
  assert.ok(
    partial.scenarios.length > 0 && partial.left! > 0,
    `${partial.scenarios.length} ended, ${partial.left} left`,
  );
  assert.equal(partial.scenarios.length + partial.left!, scenarioCount);

  assert.match((await start('--resume', name, '--seed', '2')).stderr, /remove --seed/);
  const resumed = await start('--resume', name, '--parallel', '2');
  const { scenarios, left, startedMs } = report();
  assert.deepEqual([scenarios.length, left, startedMs], [scenarioCount, undefined, partial.startedMs], resumed.stderr);
  assert.deepEqual(scenarios.slice(0, partial.scenarios.length), partial.scenarios);
  return { interrupted, name };
}

const scenarioCount = 1_000;

test('an interrupted run prints the command that resumes it, which keeps its results', onlyInFullRun, async (t) => {
  const { interrupted, name } = await interruptThenResume(t, 'SIGTERM');
  const { exitCode, stdout, stderr } = interrupted;
  assert.equal(exitCode, 143, stderr);
  assert.match(stdout, /^Result: Incomplete: \d+ of 1,000 scenarios finished\. /m);
  assert.match(stdout, new RegExp(`Run the rest:\\n.* conformance .*--resume ${name}\\n`));
});

test('a killed run has a report, and can be resumed', onlyInFullRun, async (t) => {
  assert.equal((await interruptThenResume(t, 'SIGKILL')).interrupted.signal, 'SIGKILL');
});

test("a run whose name is in use fails, and leaves the other run's folder untouched", async (t) => {
  const name = `test-held-${process.pid}`;
  await using held = await lockAndEmptyRunFolder(name);
  const file = path.join(held.path, 'report.json');
  writeFileSync(file, '');
  const { exitCode, stderr } = await conformance(t, name, 'When the master is killed');
  assert.equal(exitCode, 3, stderr);
  assert.match(stderr, new RegExp(`${name} is in use by process ${process.pid}\\. Wait for it to finish, or choose`));
  assert.ok(existsSync(file));
});

test('--fail-on needs known conditions, and new needs a baseline', async () => {
  const start = (...args: string[]) => startCommand(['tools/cli/conformance.ts', 'five-failovers', ...args]);
  const unknown = await start('--fail-on', 'worse');
  const alone = await start('--fail-on', 'new');
  assert.deepEqual([unknown.exitCode, alone.exitCode], [3, 3]);
  assert.match(unknown.stderr, /Use new, loss or new,loss/);
  assert.match(alone.stderr, /has no published results\. Name an earlier run with --baseline/);
});

test('--fail-on new fails for a loss that the baseline lacks, and --fail-on loss for any', onlyInFullRun, async () => {
  await using folder = await temporaryFolder();
  const env = { SWITCHLAB_OUTPUT: folder.path, GITHUB_ACTIONS: undefined, GITHUB_STEP_SUMMARY: undefined };
  const run = async (name: string, ...options: string[]) => {
    // The scenario has only one fault, so that the defect loses its messages at the same step in every run.
    const args = ['tools/cli/conformance.ts', 'master-replaced/killed', '--no-endings', '--no-confirm', '--name', name];
    const { stdout } = await startCommand([...args, ...options], { env });
    return stdout;
  };
  const defect = ['--lab-defect', 'DROPS_TAIL_AT_SWITCH'];
  assert.match(await run('good', '--fail-on', 'loss'), /--fail-on loss: passed\. Exit code 0/);
  assert.match(await run('bad', ...defect, '--fail-on', 'new', '--baseline', 'good'), /1 new failure[^]*Exit code 1/);
  assert.match(await run('same', ...defect, '--fail-on', 'new', '--baseline', 'bad'), /1 unchanged[^]*Exit code 0/);
  assert.match(await run('any', ...defect, '--fail-on', 'new,loss', '--baseline', 'bad'), /1 unchanged[^]*Exit code 1/);
});
