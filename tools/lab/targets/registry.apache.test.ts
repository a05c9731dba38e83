import assert from 'node:assert/strict';
import { test } from 'node:test';
import { skipWithout } from '../machine/needs.fixture.ts';
import { queryRegistry } from './registry.ts';

test('queryRegistry gets a repository id and the list of releases from the installed Maven', {
  skip: await skipWithout('java', 'mvn'),
}, async () => {
  const { id, releases } = await queryRegistry();
  assert.match(id, /^[\da-f]{16}$/);
  assert.ok(releases.includes('5.3.3'), releases.join(' '));
});
