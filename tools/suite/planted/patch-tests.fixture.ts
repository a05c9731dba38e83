// Runs the JUnit classes in `matrix/fixes/tests`, which has the layout of Apache's repository.
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { type DisposableFolder, temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { fetchArtifactJars } from '../../lab/targets/apache-library.ts';
import { selectFixes } from '../../lab/targets/fixes.ts';
import { readPatchMarkers } from '../../lab/targets/patched-jars.ts';
import { buildPatchedRelease } from '../../lab/targets/patched-release.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { patchBaseRelease, type SourcePatch, seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';

const classMs = 600_000;
const passed = /^OK \(\d+ tests?\)/m;

export const junitSources = (module: string): string[] =>
  globSync(`matrix/fixes/tests/${module}/**/*.java`, { cwd: projectRoot }).sort();

export const junitClassOf = ({ file }: SourcePatch): string =>
  `${path.parse(file).name.replaceAll(/\d*-(.)/g, (_, initial: string) => initial.toUpperCase())}Test`;

/** The patches that the README offers for filing on their own. */
export function standalonePatches(): SourcePatch[] {
  const readme = readFileSync(path.join(projectRoot, 'matrix/fixes/tests/README.md'), 'utf8');
  return sourcePatches().filter(({ file }) => readme.includes(`Patch: \`${path.parse(file).name}\``));
}

/** Returns the folder of the changed jars. */
async function buildAlone(patch: SourcePatch, stock: string, parent: string): Promise<string> {
  const lib = path.join(parent, patch.name);
  await execa('sh', [path.join(projectRoot, 'matrix/fixes/patch.sh'), '--jars', stock, lib, String(patch.number)]);
  assert.equal(readPatchMarkers(lib).series, seriesDigest([patch]));
  return lib;
}

/** The classes mostly sleep, so several run at once. */
export async function describePatchTests(module: string): Promise<void> {
  const skip = await skipWithout('java', 'javac', 'mvn', 'unshare', 'ip');
  void describe(`the patches' JUnit tests in Apache's module "${module}"`, { skip, concurrency: 3 }, () =>
    defineTests(junitSources(module)),
  );
}

function defineTests(sources: readonly string[]): void {
  let folder: DisposableFolder;
  let jars: Record<'junit' | 'stock' | 'patched', string>;
  const classPath = (lib: string) =>
    [folder.path, `${jars.junit}/*`, `${lib}/*`, `${jars.stock}/*`].join(path.delimiter);

  before(async () => {
    folder = await temporaryFolder();
    const target = parseTargets(`apache:${patchBaseRelease}`).new;
    await target.prepare();
    jars = {
      junit: await fetchArtifactJars({ group: 'junit', artifact: 'junit', version: '4.13.2' }),
      stock: target.jars!,
      patched: path.join(await buildPatchedRelease(target, selectFixes('patches', [target])), 'lib'),
    };
    assert.equal(readPatchMarkers(jars.patched).series, seriesDigest());
    const options = ['--release=8', '-proc:none', '-cp', classPath(jars.stock), '-d', folder.path];
    await execa('javac', [...options, ...sources], { cwd: projectRoot });
  });
  after(() => folder[Symbol.asyncDispose]());

  async function junit(lib: string, name: string): Promise<string> {
    const options = [
      ...['java.nio', 'sun.nio.ch', 'jdk.internal.ref'].map(
        (javaPackage) => `--add-opens=java.base/${javaPackage}=ALL-UNNAMED`,
      ),
      ...['user.home', 'java.io.tmpdir'].map((key) => `-D${key}=${folder.path}`),
      // Only long loops are optimized, such as the scan of the timer wheel that a broker repeats every second.
      '-XX:Tier4InvocationThreshold=300000',
      '-XX:Tier4MinInvocationThreshold=100000',
      '-XX:Tier4CompileThreshold=500000',
      // Otherwise each server generates an RSA key.
      '-Dtls.server.mode=disabled',
    ];
    // RocketMQ listens for slaves on every interface, so it gets its own network namespace.
    const isolated = ['-rn', 'sh', '-c', 'ip link set lo up && exec java "$@"', 'sh'];
    const args = [...isolated, ...options, '-cp', classPath(lib), 'org.junit.runner.JUnitCore', name];
    return (await execa('unshare', args, { cwd: folder.path, reject: false, all: true, timeout: classMs })).all;
  }

  for (const file of sources.filter((source) => source.endsWith('Test.java'))) {
    const title = path.parse(file).name;
    const name = /\/java\/(.+)\.java$/.exec(file)![1]!.replaceAll('/', '.');
    void test(`${title} passes with the series, and fails without it`, { timeout: 2 * classMs }, async () => {
      assert.match(await junit(jars.patched, name), passed);
      assert.match(await junit(jars.stock, name), /^FAILURES!!!/m);
    });
    for (const patch of standalonePatches().filter((patch) => junitClassOf(patch) === title))
      void test(`${title} passes with its patch alone`, async () => {
        assert.match(await junit(await buildAlone(patch, jars.stock, folder.path), name), passed);
      });
  }
}
