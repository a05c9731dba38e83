import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { assertSelectsScenarios } from '../conformance/selection/nothing-selected.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { apacheDefectNames } from '../../lab/targets/lab-defects.ts';
import { featurePaths } from '../conformance/selection/feature-paths.ts';
import { builtInScenarios } from '../report/scenarios/scenario-ids.ts';
import { plantedDefects } from './planted-defect.ts';
import { changedFiles } from './source-changes.ts';

test('each planted defect applies to the current sources and names existing scenarios', async () => {
  const names = globSync('matrix/planted/*.yaml', { cwd: projectRoot }).map((file) => path.parse(file).name);
  const defects = plantedDefects(names);
  assert.ok(defects.length > 0);
  for (const defect of defects) {
    for (const [file, changed] of changedFiles(defect))
      assert.notEqual(changed, readFileSync(path.join(projectRoot, file), 'utf8'), defect.name);
  }
  const references = [...new Set(defects.flatMap(({ noticedBy }) => noticedBy))];
  assert.deepEqual(
    references.filter((reference) => /:\d+$/.test(reference)),
    [],
  );
  const features = featurePaths(references);
  await assertSelectsScenarios({ features, typed: null, tags: null, leftOut: [] });
});

test('each defect of Apache RocketMQ has rules, and is detected by a scenario of the gate', () => {
  const defects = plantedDefects([], 'apache');
  assert.deepEqual(
    defects.map(({ name }) => name),
    apacheDefectNames,
  );
  const gate = builtInScenarios().flatMap(({ id, tags }) => (tags.includes('@gate') ? [id] : []));
  for (const { name, noticedBy } of defects) for (const id of noticedBy) assert.ok(gate.includes(id), `${name}: ${id}`);
});

test('the requirements that a planted defect proves are tags of the features that detect it', () => {
  for (const { name, noticedBy, proves } of plantedDefects()) {
    const files = featurePaths(noticedBy).map((place) => place.replace(/(:\d+)+$/, ''));
    const tags = builtInScenarios().flatMap((scenario) =>
      files.some((file) => scenario.uri.startsWith(file)) ? scenario.tags : [],
    );
    for (const id of proves) assert.ok(tags.includes(`@${id}`), `${name}: ${id}`);
  }
});

test('an unknown defect name is rejected with a suggestion', () => {
  const { name } = plantedDefects()[0]!;
  assert.throws(() => plantedDefects([`${name}x`]), new RegExp(`Did you mean.*${name}`));
});
