import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { featurePaths } from '../../conformance/selection/feature-paths.ts';
import { builtInScenarios, scenariosOfFile, scenariosWithId } from './scenario-ids.ts';

test('every built-in scenario and outline row has a unique, well-formed id', () => {
  const ids = builtInScenarios().map(({ id, uri, line }) => id ?? `${uri}:${line} has no @id: tag`);
  assert.deepEqual(
    ids.filter((id, i) => !/^[\w.-]+(\/[\w.-]+)?$/.test(id) || ids.indexOf(id) !== i),
    [],
  );
});

test('an id selects its scenario, a row, or all rows of an outline', () => {
  const rows = scenariosWithId('master-replaced');
  const places = rows.map(({ line }) => line);
  assert.equal(rows.length, 4);
  assert.deepEqual(featurePaths(['master-replaced', 'master-replaced/killed', 'master-rep']), [
    [rows[0]!.uri, ...places].join(':'),
    `${rows[0]!.uri}:${places[0]}`,
    'master-rep',
  ]);
});

test('the id of a merged scenario selects the scenario that now makes its checks', () => {
  assert.deepEqual(featurePaths(['learner-outside-set']), featurePaths(['learner-has-same-log']));
  assert.deepEqual(
    scenariosWithId('learner-outside-set').map(({ id }) => id),
    ['learner-has-same-log'],
  );
});

test('a row without an id column is identified by its number, and an untagged scenario has no id', async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'my.feature');
  const outline =
    '  @id:mine\n  Scenario Outline: <n>\n    Given <n>\n    Examples:\n      | n |\n      | 7 |\n      | 8 |';
  writeFileSync(file, `Feature: mine\n${outline}\n  Scenario: plain\n    Given nothing\n`);
  assert.deepEqual(
    scenariosOfFile(file).map(({ id }) => id),
    ['mine/1', 'mine/2', undefined],
  );
});
