import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { sourcePatches } from '../../model/known-issues/patches.ts';
import { junitClassOf, junitSources, standalonePatches } from './patch-tests.fixture.ts';

test('every patch has a JUnit class that is named after it', () => {
  const classes = junitSources('*').map((file) => path.parse(file).name);
  for (const patch of sourcePatches()) {
    const name = junitClassOf(patch);
    assert.ok(classes.includes(name), `${patch.file} needs ${name}.java in matrix/fixes/tests`);
  }
});

test('the three patches that have a text for Apache are tested alone', () => {
  assert.deepEqual(standalonePatches().map(junitClassOf), [
    'ShrinkAfterCommitTest',
    'RecoverConfirmedTest',
    'MasterTermTest',
  ]);
});
