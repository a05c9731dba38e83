import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { sourcePatches } from '../../model/known-issues/patches.ts';
import { junitSources } from './patch-tests.fixture.ts';

test('every patch has a JUnit class that is named after it', () => {
  const classes = junitSources('*').map((file) => path.parse(file).name);
  for (const { file } of sourcePatches()) {
    const name = path.parse(file).name.replaceAll(/\d*-(.)/g, (_, initial: string) => initial.toUpperCase());
    assert.ok(classes.includes(`${name}Test`), `${file} needs ${name}Test.java in matrix/fixes/tests`);
  }
});
