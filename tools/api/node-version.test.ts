import assert from 'node:assert/strict';
import { test } from 'node:test';
import manifest from '../../package.json' with { type: 'json' };
import { assertNodeVersion, minNodeVersion } from './node-version.ts';

test('the API rejects the versions of Node that package.json excludes', () => {
  assert.equal(manifest.engines.node, `>=${minNodeVersion}`);
  for (const old of ['22.12.0', '24.21.0']) assert.throws(() => assertNodeVersion(old), /needs Node 26 or newer/);
  for (const supported of ['26.0.0', '100.0.0']) assertNodeVersion(supported);
});
