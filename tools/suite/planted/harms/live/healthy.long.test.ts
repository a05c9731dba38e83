import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { runCommand } from '../commands.fixture.ts';

test('a correct server is not blamed for the writes that an operator has forbidden', async () => {
  await using output = await temporaryFolder();
  const feature = path.join(import.meta.dirname, '../fixture/read-only.feature');
  const { exitCode, all } = await runCommand(['conformance', feature, '--no-confirm', '--no-endings'], output.path);
  assert.equal(exitCode, 0, all);
});
