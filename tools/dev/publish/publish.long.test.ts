import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { suiteScenariosForRelease } from './summary.ts';

const publish = (...args: string[]) => startCommand(['tools/dev/publish/publish.ts', ...args]);

test('--lacking prints every scenario for a release without results, and needs a release', async () => {
  const [listed, refused] = await Promise.all([publish('--lacking', '5.2.0'), publish('--lacking', 'newest')]);
  assert.deepEqual(
    listed.stdout.trim().split('\n'),
    suiteScenariosForRelease('5.2.0').map(({ id }) => id),
  );
  assert.equal(refused.exitCode, 3);
});

test('--retract needs a reason, and --correct needs fields', async () => {
  const place = 'matrix/failovers.ndjson:1';
  const [retracted, corrected] = await Promise.all([publish('--retract', place), publish('--correct', place, 'why')]);
  assert.deepEqual([retracted.exitCode, corrected.exitCode], [3, 3]);
  assert.match(retracted.stderr, /reason/);
  assert.match(corrected.stderr, /fields/);
});
