import assert from 'node:assert/strict';
import { globSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { missingTools } from '../../../lab/machine/tools-present.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { explain } from '../explain.ts';
import { assertAsSeen } from './truth.fixture.ts';

const missing = await missingTools('java', 'mvn');
const skip = missing.length > 0 && `needs ${missing.join(', ')}`;

const file = 'features/election/losing-a-master.feature';
const rows = readFileSync(path.join(projectRoot, file), 'utf8').split('\n');
/** The examples of the file's first scenario. */
const lines = ['killed', 'terminated', 'paused', 'disconnected'].map(
  (fault) => rows.findIndex((row) => row.includes(`| is ${fault} `)) + 1,
);

test('the logs of a failover that nobody has seen before show what the lab saw', { skip }, async (t) => {
  const seed = Math.floor(Math.random() * 10_000);
  const feature = `${file}:${lines[seed % lines.length]}`;
  const name = `test-explain-${process.pid}`;
  const runFolder = path.join(projectRoot, 'test-results', name);
  t.after(() => rmSync(runFolder, { recursive: true, force: true }));
  t.diagnostic(`${feature}, seed ${seed}`);
  const options = ['--target', 'apache:5.3.3', '--seed', String(seed), '--name', name, '--no-confirm'];
  const script = ['--disable-warning=ExperimentalWarning', 'tools/cli/conformance.ts'];
  await execa(process.execPath, [...script, feature, ...options], { cwd: projectRoot, reject: false });
  const [folder] = globSync('scenarios/*', { cwd: runFolder });
  const evidence = path.join(runFolder, folder!);
  assert.ok(assertAsSeen(await explain([evidence]), evidence) > 0);
});
