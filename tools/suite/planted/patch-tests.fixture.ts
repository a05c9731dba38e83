// Runs the JUnit classes in `matrix/fixes/tests`, which has the layout of Apache's repository.
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { type Folder, temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { jarsOfArtifact } from '../../lab/targets/apache-library.ts';
import { selectFixes } from '../../lab/targets/fixes.ts';
import { patchesIn } from '../../lab/targets/patched-jars.ts';
import { buildPatchedRelease } from '../../lab/targets/patched-release.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { fixedRelease, seriesDigest } from '../../model/known-issues/patches.ts';

const classMs = 300_000;

export const junitSources = (module: string): string[] =>
  globSync(`matrix/fixes/tests/${module}/**/*.java`, { cwd: projectRoot }).sort();

/** The classes mostly sleep, so several run at once. */
export async function describePatchTests(module: string): Promise<void> {
  const skip = await skipWithout('java', 'javac', 'mvn', 'unshare', 'ip');
  void describe(`the patches' JUnit tests in Apache's module "${module}"`, { skip, concurrency: 3 }, () =>
    defineTests(junitSources(module)),
  );
}

function defineTests(sources: readonly string[]): void {
  let folder: Folder;
  let jars: Record<'junit' | 'stock' | 'patched', string>;
  const classPath = (lib: string) => [folder.path, `${jars.junit}/*`, `${lib}/*`].join(path.delimiter);

  before(async () => {
    folder = await temporaryFolder();
    const target = parseTargets(`apache:${fixedRelease}`).new;
    await target.prepare();
    jars = {
      junit: await jarsOfArtifact({ group: 'junit', artifact: 'junit', version: '4.13.2' }),
      stock: target.jars!,
      patched: path.join(await buildPatchedRelease(target, selectFixes('patches', [target])), 'lib'),
    };
    assert.equal(patchesIn(jars.patched).series, seriesDigest());
    const options = ['--release=8', '-proc:none', '-cp', classPath(jars.stock), '-d', folder.path];
    await execa('javac', [...options, ...sources], { cwd: projectRoot });
  });
  after(() => folder[Symbol.asyncDispose]());

  async function junit(lib: string, name: string): Promise<string> {
    const options = [
      ...['java.nio', 'sun.nio.ch', 'jdk.internal.ref'].map((one) => `--add-opens=java.base/${one}=ALL-UNNAMED`),
      ...['user.home', 'java.io.tmpdir'].map((key) => `-D${key}=${folder.path}`),
      '-XX:TieredStopAtLevel=1',
    ];
    // RocketMQ listens for slaves on every interface, so it gets its own network namespace.
    const isolated = ['-rn', 'sh', '-c', 'ip link set lo up && exec java "$@"', 'sh'];
    const args = [...isolated, ...options, '-cp', classPath(lib), 'org.junit.runner.JUnitCore', name];
    return (await execa('unshare', args, { cwd: folder.path, reject: false, all: true, timeout: classMs })).all;
  }

  for (const file of sources.filter((one) => one.endsWith('Test.java')))
    void test(`${path.parse(file).name} passes with the series, and fails without it`, async () => {
      const name = /\/java\/(.+)\.java$/.exec(file)![1]!.replaceAll('/', '.');
      assert.match(await junit(jars.patched, name), /^OK \(\d+ tests?\)/m);
      assert.match(await junit(jars.stock, name), /^FAILURES!!!/m);
    });
}
