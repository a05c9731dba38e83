import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { holdRunFolder } from '../suite/conformance/finish.ts';
import { temporaryFolder } from '../lab/machine/folders.ts';
import { projectRoot } from '../base/paths/project-root.ts';
import type { RunReport } from '../suite/report/types.ts';
import { onlyInFullRun } from '../../reference-impl/base/full-run.fixture.ts';

const conformance = (t: TestContext, name: string, ...steps: readonly string[]) =>
  conformanceUntil(t, name, steps, null);

/** Like `conformance`, but sends SIGTERM as soon as an output line contains `text`. */
async function conformanceUntil(t: TestContext, name: string, steps: readonly string[], text: string | null) {
  await using folder = await temporaryFolder();
  const feature = path.join(folder.path, 'own.feature');
  writeFileSync(feature, ['Feature: F', '  Scenario: S', ...steps.map((step) => `    ${step}`), ''].join('\n'));
  t.after(() => rmSync(path.join(projectRoot, 'test-results', name), { recursive: true, force: true }));
  const args = ['tools/cli/conformance.ts', feature, '--name', name];
  const run = execa(process.execPath, args, { cwd: projectRoot, reject: false });
  createInterface({ input: run.stdout }).on('line', (line) => {
    if (text !== null && line.includes(text)) run.kill('SIGTERM');
  });
  return await run;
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

test(
  'a step with an unmet precondition is reported as an error in the feature, not in the target',
  onlyInFullRun,
  async (t) => {
    const name = `test-mistake-${process.pid}`;
    const { exitCode, stdout } = await conformance(t, name, 'When the master is killed');
    assert.equal(exitCode, 3, stdout);
    const file = path.join(projectRoot, 'test-results', name, 'report.json');
    const { scenarios } = JSON.parse(readFileSync(file, 'utf8')) as RunReport;
    assert.deepEqual(
      scenarios.map(({ verdict, failure }) => [verdict, failure]),
      [['inconclusive', 'The feature is wrong: This step needs a running group, but no earlier step starts one.']],
    );
  },
);

test(
  'an interrupted run reports the finished scenarios, and prints the command to run the rest',
  onlyInFullRun,
  async (t) => {
    const name = `test-rest-${process.pid}`;
    // Each of these scenarios finishes immediately, without starting a server.
    const rows = Array.from({ length: 1_000 }, (_, i) => `| ${i} |`);
    const steps = ['When the master is killed', 'Examples:', '| n |', ...rows];
    const { exitCode, stdout, stderr } = await conformanceUntil(t, name, steps, 'own.feature:7');
    assert.equal(exitCode, 143, stderr);
    const folder = path.join(projectRoot, 'test-results', name);
    const { scenarios, left = 0 } = JSON.parse(readFileSync(path.join(folder, 'report.json'), 'utf8')) as RunReport;
    assert.ok(scenarios.length > 0 && left > 0, `${scenarios.length} ended, ${left} left`);
    assert.equal(scenarios.length + left, rows.length);
    for (const file of ['report.html', 'junit.xml']) assert.ok(existsSync(path.join(folder, file)), file);
    assert.match(stdout, new RegExp(`^Interrupted after ${scenarios.length} of 1,000 scenarios\\. `, 'm'));
    assert.match(
      stderr,
      /all started processes have been stopped\. To run the rest:\n.* conformance .*own\.feature(:\d+)+$/,
    );
  },
);

test("a run whose name is in use fails, and leaves the other run's folder untouched", async (t) => {
  const name = `test-held-${process.pid}`;
  await using held = await holdRunFolder(name);
  const file = path.join(held.path, 'report.json');
  writeFileSync(file, '');
  const { exitCode, stderr } = await conformance(t, name, 'When the master is killed');
  assert.equal(exitCode, 3, stderr);
  assert.match(stderr, new RegExp(`${name} is in use by process ${process.pid}\\. Wait for it to finish, or choose`));
  assert.ok(existsSync(file));
});
