import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { scenariosFor } from './summary.ts';

const publish = (...args: string[]) => startCommand(['tools/suite/published/publish.ts', ...args]);

test('--lacking prints every scenario for a release without results, and needs a release', async () => {
  const [listed, refused] = await Promise.all([publish('--lacking', '5.2.0'), publish('--lacking', 'newest')]);
  assert.deepEqual(
    listed.stdout.trim().split('\n'),
    scenariosFor('5.2.0').map(({ id }) => id),
  );
  assert.equal(refused.exitCode, 3);
});
