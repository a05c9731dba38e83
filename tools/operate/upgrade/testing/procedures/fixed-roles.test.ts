// Procedures for groups with fixed roles, as operators write them, each with exactly the warnings that it must get.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { reviewSteps, type Procedure, assertWarnings, titleOf } from './procedures.fixture.ts';

const upgrade = '[stop, upgrade, keep synchronous, start]';
const slaves = `for: each slave, steps: ${upgrade}`;
const masters = `for: each master, steps: ${upgrade}`;
const emptied = 'clear: { except: [] }';

const procedures: readonly Procedure[] = [
  [
    'a host with a master and the slave of the other group stops',
    'two groups',
    ['stop: 192.0.2.21', 'start: 192.0.2.21'],
    ['1 no-writable-group'],
  ],
  [
    'both groups are closed at once',
    'two groups',
    ['forbid writes: [broker-a, broker-b]', slaves, masters, 'allow writes: [broker-a, broker-b]'],
    ['1 no-writable-group'],
  ],
  ['a group is never reopened', 'two groups', ['forbid writes: master', slaves, masters], ['1 left-closed']],
  [
    'the producers stop before the whole cluster does',
    'two groups',
    [
      'load: off',
      `for: once, steps: [stop: replicas, upgrade: replicas, keep synchronous: replicas, start: replicas]`,
      'load: on',
    ],
    [],
  ],
  ['the producers never start again', 'two groups', ['load: off', slaves, masters], ['1 left-without-producers']],
  [
    'named groups are upgraded in turn',
    'two groups',
    [
      `for: [group broker-b, group broker-a], steps: [forbid writes: master, { ${slaves} }, { ${masters} }, allow writes: master]`,
    ],
    [],
  ],
  [
    'a master needs a third replica',
    'two groups',
    [slaves, 'for: each master, steps: [stop, upgrade, set: { inSyncReplicas: 3, totalReplicas: 3 }, start]'],
    ['2 too-few-replicas'],
  ],
  [
    'a master loses its consumer offsets',
    'two groups',
    [slaves, 'for: each master, steps: [stop, delete: [config/consumerOffset.json], upgrade, keep synchronous, start]'],
    ['2 no-offsets'],
  ],
  [
    'a master is emptied once its slave has the whole log',
    'two groups',
    [
      'forbid writes: master of broker-a',
      'freeze: master of broker-a',
      'wait: aligned',
      'stop: master of broker-a',
      `${emptied}, on: master of broker-a`,
      'start: master of broker-a',
    ],
    ['6 empty-master'],
  ],
  [
    'a master is emptied after a drain, but its slave is not',
    'two groups',
    [
      'forbid writes: master',
      'wait: nothing pending',
      'wait: drained',
      'stop: master',
      'clear: { except: [config] }, on: master',
      'start: master',
      'allow writes: master',
    ],
    ['6 empty-master'],
  ],
  [
    'a slave takes over from a master that stopped under traffic',
    'two groups',
    [
      'stop: master of broker-a',
      'for: broker-a-s, steps: [stop, set: { brokerId: 0, brokerRole: SYNC_MASTER }, start]',
      'set: { brokerId: 1, brokerRole: SLAVE }, on: master of broker-a',
      'start: master of broker-a',
    ],
    ['2 slave-first'],
  ],
  ['a master and its slave stop together', 'two groups', ['stop: replicas', 'start: replicas'], ['1 whole-group-down']],
  [
    'a slave stops while its master is down',
    'two groups',
    ['stop: master', 'stop: slaves', 'start: master', 'start: slaves'],
    ['2 whole-group-down'],
  ],
  [
    'a closed group with fixed roles stops as a whole',
    'two groups',
    ['forbid writes: master', 'stop: replicas', 'start: replicas', 'allow writes: master'],
    [],
  ],
  [
    'the NameServers restart without a wait',
    'two groups',
    ['for: each NameServer, steps: [stop, upgrade, { start: it, after: [] }]'],
    ['1 unchecked-start'],
  ],
  [
    'a master is killed to save time',
    'two groups',
    ['hit: killed, on: master', 'start: master'],
    ['2 start-after-kill'],
  ],
  ['a crash is tried and mended', 'two groups', ['hit: killed, on: master', 'mend: master'], []],
  [
    'a slave is renamed',
    'two groups',
    ['for: broker-a-s, steps: [stop, set: { brokerName: broker-c }, upgrade, start]'],
    ['1 renamed-group'],
  ],
  [
    'a slave loses its NameServers',
    'two groups',
    ['for: broker-a-s, steps: [stop, unset: [namesrvAddr], upgrade, start]'],
    ['1 no-nameserver'],
  ],
  [
    'a 4.x NameServer gets a controller',
    'two groups',
    ['for: each NameServer, steps: [stop, set: { enableControllerInNamesrv: true }, start]'],
    ['1 controller-needs-release'],
  ],
];

for (const procedure of procedures) test(titleOf(procedure), () => assertWarnings(procedure));

test('a master that is emptied under traffic is told of the log on its slave', async () => {
  const { warnings, remedies } = await reviewSteps('two groups', [
    'for: broker-a-s, steps: [stop, upgrade, start]',
    'stop: master of broker-a',
    'clear: {}, on: master of broker-a',
    'start: master of broker-a',
  ]);
  assert.deepEqual(warnings, ['3 unread-messages']);
  assert.deepEqual(remedies, [
    'Keep the store of broker-a, or make broker-a-s the master first. Empty only the store of a slave.',
  ]);
});
