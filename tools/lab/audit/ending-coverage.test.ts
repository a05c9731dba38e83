import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { claimEnding } from './ending-coverage.ts';

test('an ending runs again only for a scenario with a trait that it has not run with', async () => {
  await using run = await temporaryFolder();
  assert.equal(claimEnding(run.path, 'killed', ['pair', 'master killed']), true);
  assert.equal(claimEnding(run.path, 'killed', ['master killed', 'pair']), false);
  assert.equal(claimEnding(run.path, 'killed', ['pair', 'master paused', 'SYNC_FLUSH']), true);
  assert.equal(claimEnding(run.path, 'killed', ['SYNC_FLUSH']), false);
  assert.equal(claimEnding(run.path, 'planned', ['pair']), true);
});
