import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { selectScenarios } from './select-scenarios.ts';

test("an invalid tag expression is rejected with the parser's message", async () => {
  const isRefused = (thrown: unknown) =>
    thrown instanceof SetupError && /"@a and".*Expected operand/.test(thrown.message);
  await assert.rejects(selectScenarios(['features/compatibility/table.feature'], '@a and'), isRefused);
});

test('a feature file in UTF-16 is rejected with a message about its encoding', async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'wide.feature');
  writeFileSync(file, '\ufeffFeature: wide\n', 'utf16le');
  await assert.rejects(selectScenarios([file], null), /wide\.feature is in UTF-16: save it as UTF-8\.$/);
});
