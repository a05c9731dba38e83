import assert from 'node:assert/strict';
import { test } from 'node:test';
import { skipWithout } from '../machine/needs.fixture.ts';
import { queryRegistry } from './registry.ts';

test('the installed Maven names its repository and releases', { skip: await skipWithout('java', 'mvn') }, async () => {
  const { id, releases } = await queryRegistry();
  assert.match(id, /^[\da-f]{16}$/);
  assert.ok(releases.includes('5.3.3'), releases.join(' '));
});
