import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { copyToProject, installPackage } from './installed.fixture.ts';

test('the JUnit example passes with the installed package', { skip: await skipWithout('java', 'mvn') }, async () => {
  await using user = await installPackage();
  copyToProject(user, 'examples/junit', 'junit');
  const cwd = path.join(user.folder, 'junit');
  const { code, all } = await user.run('mvn', ['--batch-mode', '--quiet', 'test'], { cwd });
  assert.equal(code, 0, all);
});
