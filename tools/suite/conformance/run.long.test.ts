import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { RunReport } from '../report/types.ts';
import { Inconclusive } from '../../base/errors.ts';

test('a scenario whose server exited stays failed when its retry passes, and the report has both runs with their evidence', async (t) => {
  await using folder = await temporaryFolder();
  const target = path.join(folder.path, 'once.yaml');
  const wrapped = readFileSync(path.join(projectRoot, 'configs/targets/wrapped-reference.yaml'), 'utf8');
  // This broker wrapper exits on its first start only.
  const marker = path.join(folder.path, 'was-started');
  writeFileSync(
    path.join(folder.path, 'broker.mjs'),
    `import fs from 'node:fs';
if (!fs.existsSync('${marker}')) { fs.writeFileSync('${marker}', ''); process.exit(7); }
process.argv.splice(1, 1);
await import(process.argv[1]);`,
  );
  const text = wrapped
    .replaceAll('{here}/../..', projectRoot)
    .replace(`'${projectRoot}/reference-impl/bin/mqbroker.ts'`, (quotedPath) => `'{here}/broker.mjs', ${quotedPath}`);
  writeFileSync(target, text.replace(/^name: .*\nversion: .*$/m, 'name: acme-mq\nversion: 1.4.2'));
  const title = 'acme-mq 1.4.2';
  const name = `test-unsteady-${process.pid}`;
  const run = path.join(projectRoot, 'test-results', name);
  t.after(() => rmSync(run, { recursive: true, force: true }));
  const args = ['features/compatibility/table.feature', '--tags', '@CTL-CMP-12', '--target', target, '--name', name];
  const { exitCode, stdout, stderr } = await startCommand(['tools/cli/conformance.ts', ...args]);
  const { scenarios, titles } = JSON.parse(readFileSync(path.join(run, 'report.json'), 'utf8')) as RunReport;
  assert.deepEqual(titles, { [target]: title });
  const [{ verdict, failure, failureDetails, runs = [] }] = scenarios as [RunReport['scenarios'][number]];
  // An overloaded machine can make the retry inconclusive, which the exit code does not show.
  if (runs.some((run) => run.verdict === 'inconclusive')) throw new Inconclusive(stdout);
  assert.equal(exitCode, 1, stdout + stderr);
  assert.match(stdout, /\nFAILED {2}.*CTL-CMP-12/);
  assert.equal(verdict, 'fail');
  assert.match(failure!, /exit code 7/);
  assert.deepEqual([failureDetails?.kind, failureDetails?.fields?.exit], ['process-exit', 'exit code 7']);
  assert.deepEqual(runs[0]?.failureDetails, failureDetails);
  assert.deepEqual(
    runs.map((run) => run.verdict),
    ['fail', 'pass'],
  );
  for (const { evidence } of runs) assert.ok(existsSync(path.join(run, evidence!, 'timeline.ndjson')), evidence!);
  const page = readFileSync(path.join(run, 'report.html'), 'utf8');
  assert.match(page, /It ran twice/);
  // Reports name the target by its title. Its file path may appear only in the commands for a rerun.
  const message = [
    stdout,
    page,
    ...['junit.xml', 'report.sarif'].map((file) => readFileSync(path.join(run, file), 'utf8')),
  ];
  for (const text of message) {
    assert.ok(text.includes(title));
    assert.ok(!text.replaceAll(`--target ${target}`, '').includes(target));
  }
});
