import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FaultList } from '../cluster/fault-list.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ScenarioError } from '../../base/errors.ts';
import type { Trial } from './trial.ts';
import { resolveServers } from './who.ts';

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
  assert.deepEqual(await resolveServers(trial, '1 slave'), [second]);
  assert.deepEqual(await resolveServers(trial, '2 slaves'), [second, third]);
  assert.deepEqual(await resolveServers(trial, 'the third replica'), [third]);
  await assert.rejects(resolveServers(trial, '3 slaves'), ScenarioError);
  await assert.rejects(resolveServers(trial, 'the third controller'), ScenarioError);
});

test('earlier faults determine what "it", "they", "the slave" and the old masters refer to', async () => {
  const faults = new FaultList();
  const trial = trialWith(faults);
  assert.deepEqual(await resolveServers(trial, 'the slave'), [second]);
  await assert.rejects(resolveServers(trial, 'they'), ScenarioError);
  await assert.rejects(resolveServers(trial, 'the old master'), ScenarioError);
  for (const [server, wasMaster] of [
    [first, true],
    [third, false],
    [second, true],
  ] as const)
    faults.begin({ server, name: 'killed', wasMaster });
  assert.deepEqual(await resolveServers(trial, 'it'), [second]);
  assert.deepEqual(await resolveServers(trial, 'the slave'), [third]);
  assert.deepEqual(await resolveServers(trial, 'the old master'), [second]);
  assert.deepEqual(await resolveServers(trial, 'the master before it'), [first]);
  assert.deepEqual(faults.takeFaultsOf(first), ['killed']);
  assert.deepEqual(await resolveServers(trial, 'they'), [third, second]);
});

test('phrases for brokers follow the roles, and tell a learner from an electable slave', async () => {
  const roles = {
    master: () => Promise.resolve(first),
    electable: [first, third],
    running: [third],
    options: { heldBack: [second.name] },
  };
  const trial = Object.assign(trialWith(new FaultList()), roles);
  for (const [who, servers] of Object.entries({
    'the master': [first],
    'a slave': [second],
    'an electable slave': [third],
    'the learner': [second],
    'every slave': [second, third],
    'every replica': [first, second, third],
    'the last broker': [third],
    'the new broker': [second],
  }))
    assert.deepEqual(await resolveServers(trial, who), servers, who);
});

test('the former leader is the controller that led before the first fault, and not its successor', async () => {
  const controllers = ['a', 'b', 'c'].map((name) => ({ name, role: 'controller' }) as PlannedServer);
  const faults = new FaultList();
  faults.begin({ server: controllers[1]!, name: 'killed', wasMaster: false });
  const history = Object.entries({ a: -2, b: -1, c: 1 }).map(([controller, ms]) => ({
    kind: 'record',
    controller,
    atMs: faults.all[0]!.atMs + ms,
  }));
  const trial = {
    controllers,
    faults,
    cluster: { plan: { servers: controllers }, observer: { history } },
  } as unknown as Trial;
  for (const [who, names] of Object.entries({
    'the former leader': 'b',
    'the former followers': 'a,c',
    'the killed controller': 'b',
    'the controller that is left': 'a,c',
    'every controller': 'a,b,c',
  }))
    assert.equal((await resolveServers(trial, who)).map(({ name }) => name).join(), names, who);
});
