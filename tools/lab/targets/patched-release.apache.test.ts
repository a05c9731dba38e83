import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { patchBaseRelease, selectPatches, seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { installApache } from './apache-installation.ts';
import { readPatchMarkers } from './patched-jars.ts';

const skip = await skipWithout('java', 'javac', 'mvn');

test('patch.sh compiles the same selection of patches that results are named after', { skip }, async () => {
  await using folder = await temporaryFolder();
  const { lib } = await installApache(patchBaseRelease, 'new');
  const issues = ['truncated-messages-come-back', 'queue-rebuild-covers-ten-files', 'learner-becomes-master'];
  const built = path.join(folder.path, 'lib');
  await execa('sh', [path.join(projectRoot, 'matrix/fixes/patch.sh'), '--jars', lib, built, ...issues]);
  assert.equal(readPatchMarkers(built).series, seriesDigest(selectPatches(issues)));
});

test('patch.sh selects patches by number, and lists only the issues that they fix completely', { skip }, async () => {
  await using folder = await temporaryFolder();
  const { lib } = await installApache(patchBaseRelease, 'new');
  const built = path.join(folder.path, 'lib');
  const build = (...numbers: string[]) =>
    execa('sh', [path.join(projectRoot, 'matrix/fixes/patch.sh'), '--jars', lib, built, ...numbers]);
  await assert.rejects(build('1', '99'), /There is no patch 99/);
  await build('1', '2', '4');
  const { series, patches } = readPatchMarkers(built);
  assert.equal(series, seriesDigest(sourcePatches().filter(({ number }) => [1, 2, 4].includes(number))));
  assert.ok(patches!.includes('lone-master-acknowledges'));
  // Patch 24 is the other half of this fix.
  assert.ok(!patches!.includes('restart-skips-first-unconfirmed-message'));
});
