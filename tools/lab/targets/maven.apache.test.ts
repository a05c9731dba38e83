import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { fetchArtifactJars } from './apache-library.ts';

const skip = await skipWithout('java', 'mvn');

test('a build that the user has installed with Maven is not taken for the release', { skip }, async () => {
  await using folder = await temporaryFolder();
  process.env.XDG_CACHE_HOME = path.join(folder.path, 'cache');
  process.env.MAVEN_OPTS = `-Dmaven.repo.local=${path.join(folder.path, 'm2')}`;
  const dependency = { artifact: 'rocketmq-logging', version: '4.9.7' };
  writeFileSync(path.join(folder.path, 'build.jar'), 'a pull request');
  const coordinates = ['-DgroupId=org.apache.rocketmq', '-DartifactId=rocketmq-logging', '-Dversion=4.9.7'];
  const install = ['--batch-mode', 'install:install-file', '-Dfile=build.jar', '-Dpackaging=jar', ...coordinates];
  await execa('mvn', install, { cwd: folder.path });
  const jar = path.join(await fetchArtifactJars(dependency), 'rocketmq-logging-4.9.7.jar');
  assert.match(readFileSync(jar, 'latin1'), /org\/apache\/rocketmq\/logging\/InternalLogger\.class/);
});
