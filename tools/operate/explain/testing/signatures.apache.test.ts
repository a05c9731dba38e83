import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { satisfies } from 'semver';
import { installApache } from '../../../lab/targets/apache-installation.ts';
import { fetchArtifactJars } from '../../../lab/targets/apache-library.ts';
import { checkedReleases } from '../diagnosis/coverage.ts';
import { marks, signatures } from '../diagnosis/signatures.ts';
import { zipMembers } from '../input/archives.ts';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';

/** The releases that the ranges in `matrix/signatures` were verified with. */
const verified = [checkedReleases.oldest, '4.9.7', '5.1.4', '5.3.3', '5.5.0', checkedReleases.newest];
/** The only release whose proxy is checked. */
const withProxy = '5.3.3';

/**
 * Reads the class files of the named classes and their inner classes. String constants are contiguous there, so a byte
 * search finds them.
 */
async function classFiles(jars: readonly string[], names: ReadonlySet<string>): Promise<Map<string, Buffer[]>> {
  const found = new Map<string, Buffer[]>();
  for (const jar of jars)
    for await (const { name, bytes } of zipMembers(jar)) {
      const outer = /(\w+)(\$[\w$]*)?\.class$/.exec(name)?.[1] ?? '';
      if (names.has(outer)) found.set(outer, [...(found.get(outer) ?? []), await buffer(bytes())]);
    }
  return found;
}

const skip = await skipWithout('java', 'mvn');

for (const version of verified) {
  test(`each log signature fragment is a string constant of its class in ${version}`, { skip }, async (t) => {
    const { lib, missing } = await installApache(version, version.startsWith('4.') ? 'old' : 'new');
    if (missing.length > 0) return t.skip(`give Maven a repository that has all of ${version}`);
    const jars = globSync([`rocketmq-*-${version}.jar`, 'dledger*.jar'].map((name) => path.join(lib, name)));
    if (version === withProxy)
      jars.push(
        path.join(await fetchArtifactJars({ artifact: 'rocketmq-proxy', version }), `rocketmq-proxy-${version}.jar`),
      );
    const fragments = [...signatures(), ...marks()]
      .flatMap((signature) => signature.fragments)
      .filter(({ releases }) => releases !== undefined && satisfies(version, releases));
    const files = await classFiles(jars, new Set(fragments.flatMap((fragment) => fragment.class!)));
    const isIn = (name: string, text: string) => {
      // For a stack frame (`Class.method`), search for the method name alone.
      const constant = text.startsWith(`${name}.`) ? text.slice(name.length + 1) : text;
      return files.get(name)?.some((bytes) => bytes.includes(constant)) ?? false;
    };
    assert.ok(fragments.length > 100);
    assert.deepEqual(
      fragments.filter(({ text, class: names }) => !names!.some((name) => isIn(name, text))),
      [],
    );
  });
}
