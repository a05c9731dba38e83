import assert from 'node:assert/strict';
import { globSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../../base/command.fixture.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { explain } from '../explain.ts';
import { assertMatchesLabTimeline } from './lab-timeline.fixture.ts';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';

const skip = await skipWithout('java', 'mvn');

test("explain's timeline from the logs of a real failover matches what the lab observed", { skip }, async (t) => {
  const name = `test-explain-${process.pid}`;
  const runFolder = path.join(projectRoot, 'test-results', name);
  t.after(() => rmSync(runFolder, { recursive: true, force: true }));
  const options = ['--target', 'apache:5.3.3', '--name', name, '--no-confirm'];
  const script = ['tools/cli/conformance.ts'];
  await startCommand([...script, 'master-replaced/paused', ...options]);
  const [folder] = globSync('scenarios/*', { cwd: runFolder });
  const evidence = path.join(runFolder, folder!);
  assert.ok(assertMatchesLabTimeline(await explain([evidence]), evidence) > 0);
});
