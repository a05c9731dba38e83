import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { parse } from 'yaml';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { walksFeature } from '../../../lab/upgrade/rollout/walks.ts';
import { builtInScenarios, scenariosOfFile, scenariosWithId } from '../scenarios/scenario-ids.ts';
import { migrateReport } from './results.ts';

test('scenarios in an old report get their ids, even if two had the same title', () => {
  const uri = 'features/replication/acknowledgement.feature';
  const old = [60, 45].map((line) => ({ uri, line, name: 'a slave freezes' }));
  const stored = { failure: null, deviation: null, steps: [], broken: [], observations: [] };
  const scenarios = [...old, { uri: 'my.feature', line: 3, name: 'mine' }].map((named) => Object.assign(named, stored));
  assert.deepEqual(
    migrateReport({ scenarios } as never).scenarios.map(({ id }) => id),
    ['all-ack-withholds-delivery', 'all-ack-waits-for-slave', undefined],
  );
});

test('the tables of former titles and of durations refer to ids that exist', () => {
  const ids = new Set([...builtInScenarios(), ...scenariosOfFile(walksFeature)].map(({ id }) => id));
  const tables = (file: string) =>
    Object.values(parse(readFileSync(path.join(projectRoot, 'matrix', file), 'utf8')) as Record<string, object>);
  const named = [
    // An earlier result keeps its id when its scenario is merged into another.
    ...tables('former-titles.yaml')
      .flatMap(Object.values)
      .filter((id: string) => scenariosWithId(id).length === 0),
    ...tables('durations.yaml').flatMap(Object.keys),
  ];
  assert.deepEqual(
    named.filter((id: string) => !ids.has(id)),
    [],
  );
});
