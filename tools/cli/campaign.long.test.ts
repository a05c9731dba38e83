import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { Notebook } from '../campaign/notebook.ts';
import { runFolderOf } from '../conformance/finish.ts';
import { projectRoot } from '../lab/run/project-root.ts';
import { bundleAltered } from '../lab/targets/bundle.ts';
import { programsVariable, referenceCache } from '../lab/targets/reference-programs.ts';
import { altered, plantedDefects } from '../planted/planted-defect.ts';

async function campaign(t: TestContext, options: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const name = `test-campaign-${process.pid}`;
  const folder = runFolderOf(name);
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const typed = ['run', '-s', 'campaign', '--', ...options, '--name', name];
  const { exitCode, all } = await execa('npm', typed, { cwd: projectRoot, env, reject: false, all: true });
  return { exitCode, said: all, notebook: new Notebook(folder) };
}

test('a campaign that is told nothing finds a planted mistake, and writes a scenario that shows it', async (t) => {
  const [defect] = plantedDefects(['lost-member-not-waited-for']);
  const programs = await bundleAltered(referenceCache, (file, text) => altered(defect!, file, text));
  const { exitCode, said, notebook } = await campaign(t, ['--for', '6m'], { [programsVariable]: programs });
  assert.equal(exitCode, 1, said);
  const shown = notebook.findings.find((finding) => finding.shown > 2);
  assert.ok(shown !== undefined, said);
  for (const file of ['scenario.feature', 'report.md'])
    assert.ok(existsSync(path.join(notebook.folder, shown.folder, file)));
});

test('the command of the manual takes clusters from one release of Apache to the next among their faults', async (t) => {
  const manual = readFileSync(path.join(projectRoot, 'docs/campaigns.md'), 'utf8');
  const [, printed, from] = /^npm run campaign -- (--from (\S+) .*)$/m.exec(manual)!;
  // The later time counts.
  const { exitCode, said, notebook } = await campaign(t, [...printed!.split(' '), '--for', '6m']);
  assert.ok(exitCode === 0 || exitCode === 1, said);
  assert.deepEqual(new Set(notebook.played.map(({ schedule }) => schedule.from)), new Set([from]));
  const isSound = notebook.played.some(({ verdict, cause }) => verdict === 'pass' || cause?.isKnown);
  assert.ok(isSound, said);
});
