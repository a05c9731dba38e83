import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseMavenRepositories } from './maven-repositories.ts';

const central = { id: 'central', url: 'https://one.example/maven' };

test('release repositories are parsed from the output of old and new plugin versions, and snapshot ones are skipped', () => {
  const older = `[INFO] Repositories Used by this build:
[INFO]       id: central
      url: https://one.example/maven
   layout: default
snapshots: [enabled => false, update => daily]
 releases: [enabled => true, update => daily]
   blocked: false

[INFO]       id: nightly
      url: https://two.example/snapshots
   layout: default
snapshots: [enabled => true, update => daily]
 releases: [enabled => false, update => daily]
`;
  const newer = `[INFO] Project remote repositories used by this build:
 * central (https://one.example/maven, default, releases)
 * nightly (https://two.example/snapshots, default, snapshots)
`;
  assert.deepEqual(parseMavenRepositories(older), [central]);
  assert.deepEqual(parseMavenRepositories(newer), [central]);
  assert.deepEqual(parseMavenRepositories(newer.replace('default, releases', 'default, releases+snapshots')), [
    central,
  ]);
  assert.deepEqual(parseMavenRepositories('[INFO] BUILD SUCCESS'), []);
});

test('a mirror is reported instead of the repository that it mirrors', () => {
  const text =
    ' * central (https://one.example/maven, default, releases) mirrored by corp (http://mirror.example/m, default, releases)\n';
  assert.deepEqual(parseMavenRepositories(text), [{ id: 'corp', url: 'http://mirror.example/m' }]);
});
