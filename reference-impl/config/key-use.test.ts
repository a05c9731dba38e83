import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { brokerFileKeys } from './broker.ts';
import { type KeySpec, releaseHasKey } from './key-table.ts';
import { listedKeyUses, keyUseOf } from './key-use.ts';
import { isVersionInRanges, resolveReleaseVersion } from './releases.ts';

const root = new URL('..', import.meta.url).pathname;
/** Files that do not count as uses: other roles, tests, the key tables, and code that only reports settings. */
const others =
  /^(namesrv|controller|admin|client|bin)\/|\.(test|fixture)\.ts$|^config\/|(runtime-info|cold-data|secrets)\.ts$/;

/** Collects the identifiers in the broker's source code, ignoring comments. */
function wordsOfCode(): Set<string> {
  const files = globSync('**/*.ts', { cwd: root }).filter((file) => !others.test(file));
  assert.ok(files.length > 100);
  const words = files.flatMap((file) => {
    const code = readFileSync(`${root}/${file}`, 'utf8').replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, '');
    return code.match(/\b[a-z]\w{5,}\b/g) ?? [];
  });
  return new Set(words);
}

/** Returns the keys that a release both accepts and reads. */
const read = (release: string) =>
  Object.entries<KeySpec<unknown>>(brokerFileKeys).flatMap(([key, spec]) => {
    const isRead = spec.unread === undefined || !isVersionInRanges(spec.unread, resolveReleaseVersion(release));
    return releaseHasKey(spec, release) && isRead ? [key] : [];
  });

test('every key that a release reads is listed exactly once', () => {
  const keys = listedKeyUses.map(([key]) => key);
  assert.deepEqual(
    keys.filter((key, i) => keys.indexOf(key) !== i),
    [],
  );
  assert.deepEqual(
    keys.filter((key) => !Object.hasOwn(brokerFileKeys, key)),
    [],
  );
  for (const release of ['old', 'new'])
    assert.deepEqual(
      read(release).filter((key) => !keys.includes(key)),
      [],
      release,
    );
});

test('a key is listed as used exactly if the broker code reads it', () => {
  const words = wordsOfCode();
  const isUsed = (key: string) => ['live', 'start'].includes(keyUseOf(key) as string);
  const inConfig = ['brokerConfigPath', 'clusterName'];
  const unread = listedKeyUses.filter(([key]) => isUsed(key) && !words.has(key) && !inConfig.includes(key));
  assert.deepEqual(unread, [], 'listed as used, and no code reads them');
  const unlisted = Object.keys(brokerFileKeys).filter((key) => words.has(key) && !isUsed(key));
  assert.deepEqual(unlisted, [], 'read by code, and not listed as used');
});
