import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withEnv } from '../../base/with-env.fixture.ts';
import { cachedTools } from './cached-tools.ts';

// No other test would fail, because the commands would run from the sources.
test('the tools can be bundled', () =>
  withEnv({ NODE_V8_COVERAGE: undefined }, async () => {
    assert.notEqual(await cachedTools(), null);
  }));
