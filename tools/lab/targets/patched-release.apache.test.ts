import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { fixedRelease, selectPatches, seriesDigest } from '../../model/known-issues/patches.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { installApache } from './apache-installation.ts';
import { patchesIn } from './patched-jars.ts';

const skip = await skipWithout('java', 'javac', 'mvn');

test('patch.sh compiles the same selection of patches that results are named after', { skip }, async () => {
  await using folder = await temporaryFolder();
  const { lib } = await installApache(fixedRelease, 'new');
  const issues = ['truncated-messages-come-back', 'queue-rebuild-covers-ten-files', 'learner-becomes-master'];
  const built = path.join(folder.path, 'lib');
  await execa('sh', [path.join(projectRoot, 'matrix/fixes/patch.sh'), '--jars', lib, built, ...issues]);
  assert.equal(patchesIn(built).series, seriesDigest(selectPatches(issues)));
});
