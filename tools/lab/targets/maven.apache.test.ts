import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { fetchArtifactJars, isArtifactUnavailable } from './apache-library.ts';
import { runMaven } from './maven.ts';
import { pomText } from './pom.ts';

const skip = await skipWithout('java', 'mvn');

test('a missing or forbidden artifact counts as unavailable, and a server error does not', { skip }, async () => {
  await using folder = await temporaryFolder();
  process.env.XDG_CACHE_HOME = path.join(folder.path, 'cache');
  await using server = createServer(({ url }, response) => {
    const status = /status-(\d+)-1\.jar$/.exec(url!)?.[1] ?? 404;
    response.writeHead(Number(status)).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as { port: number };
  const repository = `<repository><id>refusing</id><url>http://127.0.0.1:${port}</url></repository>`;
  const pom = path.join(folder.path, 'pom.xml');
  const fetchJars = (...statuses: number[]) => {
    const dependencies = statuses.map((status) => ({ group: 'example', artifact: `status-${status}`, version: '1' }));
    const text = pomText('release', dependencies, folder.path);
    writeFileSync(pom, text.replace('<dependencies>', `<repositories>${repository}</repositories><dependencies>`));
    return runMaven(['--quiet', '--file', pom, 'dependency:copy-dependencies'], 300_000);
  };
  // The second 404 comes from Maven's cache, and has a different message.
  for (const status of [404, 404, 403]) assert.ok(isArtifactUnavailable(await fetchJars(status), '1'));
  const failed = await fetchJars(500, 404);
  assert.throws(() => isArtifactUnavailable(failed, '1'), /Maven could not fetch.*status-500/s);
});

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
