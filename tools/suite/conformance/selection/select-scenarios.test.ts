import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { SetupError } from '../../../base/errors.ts';
import { assertSelectsScenarios } from './nothing-selected.ts';
import { selectScenarios } from './select-scenarios.ts';

test("an invalid tag expression is rejected with the parser's message", async () => {
  const isRefused = (thrown: unknown) =>
    thrown instanceof SetupError && /"@a and".*Expected operand/.test(thrown.message);
  await assert.rejects(selectScenarios(['features/compatibility/table.feature'], '@a and'), isRefused);
});

test('a single scenario does not narrow its file or folder, if that is named too', async () => {
  await using folder = await temporaryFolder();
  const [first, second] = ['one', 'other'].map((name) => path.join(folder.path, `${name}.feature`)) as [string, string];
  for (const file of [first, second]) writeFileSync(file, 'Feature: x\nScenario: a\nScenario: b\n');
  const count = async (...paths: string[]) => (await selectScenarios(paths, null)).length;
  assert.equal(await count(`${first}:2`, first), 2);
  assert.equal(await count(folder.path, `${first}:2`), 4);
  assert.equal(await count(`${first}:2`, second), 3);
});

test('a feature that Cucumber would skip or misread is rejected, also in a folder', async () => {
  const text = 'Feature: x\nScenario: y\nWhen the master is killed\n';
  const cases = [
    ['x.FEATURE', text, /x\.FEATURE: rename the file/],
    ['x.feature', text.replaceAll('\n', '\r'), /x\.feature has CR line ends/],
    ['x.feature', Buffer.from(`\ufeff${text}`, 'utf16le'), /x\.feature: line 1 is in another encoding/],
    ['x.feature', Buffer.from(text.replace('y', '\xb2\xe2\xca\xd4'), 'latin1'), /GBK: save the file as UTF-8/],
    ['x.feature', text.replace('Scenario: ', 'Scenario：'), /x\.feature:2: the keyword ends in a full-width colon/],
    ['x.feature', text.replace('When ', 'When\u00a0'), /x\.feature:3: the step has a no-break/],
    ['x.feature', text.replace('is ', 'is\u3000'), /x\.feature:3: the step has a no-break/],
    ['x.feature', text + '#'.repeat(2 ** 20), /x\.feature: it is larger than the limit of 1 MiB/],
  ] as const;
  for (const [name, content, message] of cases) {
    await using folder = await temporaryFolder();
    writeFileSync(path.join(folder.path, 'good.feature'), text.replaceAll('\n', '\r\n'));
    const select = (place: string) =>
      assertSelectsScenarios({ features: [path.join(folder.path, place)], typed: null, tags: null, leftOut: [] });
    await select('.');
    writeFileSync(path.join(folder.path, name), content);
    for (const place of [name, '.']) await assert.rejects(select(place), message);
  }
});

test('the column "tags" gives each row of a table its own tags', async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'rows.feature');
  const rows = ['n | tags', '1 | @a', '2 | @a @b', '3 | TagA'].map((row) => `| ${row} |`);
  writeFileSync(file, ['Feature: x', '@all', 'Scenario Outline: <n>', 'Examples:', ...rows].join('\n'));
  const names = async (tags: string) => (await selectScenarios([file], tags)).map(({ name }) => name);
  assert.deepEqual(await names('@a'), ['1', '2']);
  assert.deepEqual(await names('@all and not @b'), ['1', '3']);
  assert.deepEqual((await selectScenarios([`${file}:8`], null))[0]!.tags, ['@all']);
});
