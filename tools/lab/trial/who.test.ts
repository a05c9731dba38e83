import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FaultList } from '../cluster/fault-list.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ScenarioError } from '../../base/errors.ts';
import type { Trial } from './trial.ts';
import { serversOf } from './who.ts';

const [first, second, third] = [0, 1, 2].map((i) => ({ name: `broker-a-${i}`, role: 'broker' }) as PlannedServer) as [
  PlannedServer,
  PlannedServer,
  PlannedServer,
];

function trialWith(faults: FaultList): Trial {
  const replicas = [first, second, third];
  const slaves = () => Promise.resolve([second, third]);
  return { group: 'broker-a', faults, replicas, slaves, cluster: { plan: { servers: replicas } } } as unknown as Trial;
}

test('a count selects that many servers, and an ordinal selects the server at that position', async () => {
  const trial = trialWith(new FaultList());
  assert.deepEqual(await serversOf(trial, '1 slave'), [second]);
  assert.deepEqual(await serversOf(trial, '2 slaves'), [second, third]);
  assert.deepEqual(await serversOf(trial, 'the third replica'), [third]);
  await assert.rejects(serversOf(trial, '3 slaves'), ScenarioError);
  await assert.rejects(serversOf(trial, 'the third controller'), ScenarioError);
});

test('earlier faults determine what "it", "they", "the slave" and the old masters refer to', async () => {
  const faults = new FaultList();
  const trial = trialWith(faults);
  assert.deepEqual(await serversOf(trial, 'the slave'), [second]);
  await assert.rejects(serversOf(trial, 'they'), ScenarioError);
  await assert.rejects(serversOf(trial, 'the old master'), ScenarioError);
  for (const [server, wasMaster] of [
    [first, true],
    [third, false],
    [second, true],
  ] as const)
    faults.begin({ server, name: 'killed', wasMaster });
  assert.deepEqual(await serversOf(trial, 'it'), [second]);
  assert.deepEqual(await serversOf(trial, 'the slave'), [third]);
  assert.deepEqual(await serversOf(trial, 'the old master'), [second]);
  assert.deepEqual(await serversOf(trial, 'the master before it'), [first]);
  assert.deepEqual(faults.takeFaultsOf(first), ['killed']);
  assert.deepEqual(await serversOf(trial, 'they'), [third, second]);
});
