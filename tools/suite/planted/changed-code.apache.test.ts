import assert from 'node:assert/strict';
import { readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { installApache } from '../../lab/targets/apache-installation.ts';
import { everyRole, javaRunserverScript, writeDistribution } from '../../lab/targets/dist.fixture.ts';
import { runInChild } from '../conformance/child-run.ts';
import { plantedDefects } from './planted-defect.ts';
import { runPlantedDefect } from './run-planted.ts';

const skip = await skipWithout('java', 'mvn');

test('a regression that is planted in the controller of 5.5.1 is detected', { skip }, async ({ signal }) => {
  const [defect] = plantedDefects(['election-ignores-sync-state-set'], 'apache');
  const selection = { features: [], tags: null, seed: 1, parallel: null, skipsEndings: true };
  const { outcome, reason } = await runPlantedDefect(defect!, { ...selection, target: 'apache:5.5.1', stop: signal });
  assert.equal(outcome, 'noticed', reason ?? '');
});

test('a fix cures the scenario of its issue in a distribution of 5.5.1', { skip }, async ({ signal }) => {
  await using folder = await temporaryFolder();
  const home = writeDistribution(folder.path, { version: '', roles: everyRole, runserver: javaRunserverScript });
  const { lib } = await installApache('5.5.1', 'new');
  for (const jar of readdirSync(lib)) symlinkSync(path.join(lib, jar), path.join(home, 'lib', jar));
  const fix = 'replaced-master-skips-its-slaves';
  const args = ['replaced-while-storing', '--target', `dist:${home}`, '--no-endings', '--fixes', fix];
  const { report } = await runInChild('fixed-distribution', args, signal);
  assert.deepEqual([report.fixes, report.scenarios.map(({ verdict }) => verdict)], [[fix], ['pass']]);
});
