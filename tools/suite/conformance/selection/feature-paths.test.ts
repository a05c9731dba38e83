import assert from 'node:assert/strict';
import { test } from 'node:test';
import { featurePaths } from './feature-paths.ts';

test('the name of a setting selects its scenarios in every file', () => {
  const files = featurePaths(['syncFromLastFile']).map((place) => /^(.*\.feature)(:\d+)+$/.exec(place)?.[1]);
  assert.ok(files.includes('features/replication/last-file.feature'), files.join());
  assert.ok(files.includes('features/replication/defaults.feature'), files.join());
});

test('an unknown name is passed on, so that its error can suggest another', () => {
  assert.deepEqual(featurePaths(['syncFromLast']), ['syncFromLast']);
});
