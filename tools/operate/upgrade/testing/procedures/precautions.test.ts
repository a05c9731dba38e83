// Elections, commands and rollbacks for which the manual or a known issue gives a precaution, with and without it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { assertWarnings, type Procedure, reviewSteps, titleOf } from './procedures.fixture.ts';

const elected = 'embedded, same release';
const fixed = 'two groups, same release';
const moving = 'into controller mode';
const close = ['forbid writes: replicas', 'wait: caught up'];
const open = 'allow writes: replicas';
const mqadmin = (command: string, on = 'master') => `mqadmin: '${command}', on: ${on}`;
const update = (key: string, value: string, on: string) =>
  mqadmin(`updateBrokerConfig -b {address} -k ${key} -v ${value}`, on);
const ofGroup = '-a {controller} -c {cluster} -bn {group}';
const electByCommand = mqadmin(`electMaster ${ofGroup} -b 2`);
const learner = 'for: third-replica-broker, steps: [stop, set: { asyncLearner: true }, start]';
const deleteTopic = mqadmin('deleteTopic -t Orders -c {cluster}');
const createTopic = mqadmin('updateTopic -t Orders -c {cluster}');

const elections: readonly Procedure[] = [
  ['an asynchronous slave is elected under traffic', 'asynchronous', ['elect: slaves'], ['1 lagging-election']],
  ['mqadmin elects an asynchronous slave', 'asynchronous', [electByCommand], ['1 lagging-election']],
  [
    'an asynchronous slave is elected after a pause',
    'asynchronous',
    ['forbid writes: replicas', 'pause: 60s', 'elect: slaves', open],
    ['3 lagging-election'],
  ],
  ['an asynchronous slave is elected once it has caught up', 'asynchronous', [...close, 'elect: slaves', open], []],
  ['one of three replicas becomes a learner', 'three replicas', [learner], []],
  ['a learner is elected', 'three replicas', [learner, 'elect: third-replica-broker'], ['2 learner-elected']],
  [
    'a step waits for a learner to join the SyncStateSet',
    'three replicas',
    [learner, 'wait: in the SyncStateSet, on: third-replica-broker'],
    ['2 endless-wait'],
  ],
  [
    'an unclean election makes a stale slave master',
    elected,
    [
      'stop: slaves',
      'forbid writes: master',
      'stop: master',
      mqadmin('updateControllerConfig -a {controllers} -k enableElectUncleanMaster -v true'),
      'start: slaves',
      'start: master',
      'allow writes: master',
    ],
    ['5 slave-first'],
  ],
  ['a master stops just after it got a topic', elected, [createTopic, 'restart: master'], ['2 uncopied-topics']],
  ['a master stops once its slave has the topic', elected, [createTopic, 'wait: topics known', 'restart: master'], []],
];

const commands: readonly Procedure[] = [
  ['a topic is deleted under traffic', elected, [deleteTopic], ['1 busy-topic']],
  [
    'a topic is deleted before the slave has caught up',
    elected,
    ['load: off', deleteTopic, 'load: on'],
    ['2 busy-topic'],
  ],
  ['a topic is deleted without traffic', elected, ['load: off', 'wait: caught up', deleteTopic, 'load: on'], []],
  [
    'a topic is closed and deleted',
    elected,
    [mqadmin('updateTopic -t Orders -c {cluster} -p 4'), 'wait: caught up', deleteTopic],
    [],
  ],
  [
    'a topic is created again while the slave has the old one',
    elected,
    ['load: off', 'wait: caught up', deleteTopic, createTopic, 'load: on'],
    ['4 kept-on-slaves'],
  ],
  [
    'a topic is created again after a script has deleted it on the slave',
    elected,
    ['load: off', 'wait: caught up', deleteTopic, 'run: delete-topic.sh, on: slaves', createTopic, 'load: on'],
    [],
  ],
  [
    'a consumer group is created again while the slave has its offsets',
    elected,
    [mqadmin('deleteSubGroup -g Billing -c {cluster}'), mqadmin('updateSubGroup -g Billing -c {cluster}')],
    ['2 kept-on-slaves'],
  ],
  [
    'a consumer group is deleted on every replica, and created again',
    elected,
    [mqadmin('deleteSubGroup -g Billing -b {address}', 'replicas'), mqadmin('updateSubGroup -g Billing -c {cluster}')],
    [],
  ],
  [
    'a NameServer restarts after wipeWritePerm, before the drain',
    fixed,
    [
      mqadmin('wipeWritePerm -b broker-a', 'master of broker-a'),
      'for: each NameServer, steps: [restart]',
      'wait: drained, on: group broker-a',
    ],
    ['3 endless-wait'],
  ],
  ['a running slave is promoted', fixed, [update('brokerRole', 'SYNC_MASTER', 'broker-a-s')], ['1 live-promotion']],
  ['a running master becomes asynchronous', fixed, [update('brokerRole', 'ASYNC_MASTER', 'master')], []],
  [
    'controller mode is switched on without a restart',
    fixed,
    [update('enableControllerMode', 'true', 'replicas')],
    ['1 not-restarted'],
  ],
  [
    'a running broker is removed from the controllers',
    elected,
    [mqadmin(`cleanBrokerMetadata ${ofGroup} -b 1 -l`)],
    ['1 cleaned-broker'],
  ],
  [
    'a retired broker is removed from the controllers',
    'three replicas',
    ['retire: third-replica-broker', mqadmin(`cleanBrokerMetadata ${ofGroup} -b 3`)],
    [],
  ],
  ['writes are forbidden with split registration', 'split registration', [...close, open], ['1 split-registration']],
  [
    'split registration is turned off first',
    'split registration',
    [update('enableSplitRegistration', 'false', 'replicas'), ...close, open],
    [],
  ],
];

const enter = [
  'forbid writes: master',
  'freeze: master',
  'wait: aligned',
  'stop: slaves',
  'stop: master',
  'upgrade: replicas',
  "set: { enableControllerMode: true, controllerAddr: '{controllers}', allAckInSyncStateSet: true }, on: replicas",
  'unset: [brokerRole, brokerId], on: replicas',
  'start: master',
  'start: slaves',
  'allow writes: master',
];
/** Twelve steps. */
const move = ['start: controllers', ...enter];
const stop = ['stop: slaves', 'stop: master'];
const revert = ['downgrade: replicas', 'restore: all, on: replicas'];
const start = ['start: master', 'start: slaves', open];
const setAside = 'set leftovers aside: replicas';
const back = [...close, ...stop, ...revert, ...start];

const rollbacks: readonly Procedure[] = [
  ['a group goes back', moving, [...move, ...back, setAside, 'forget group: master'], []],
  [
    'the epoch files are deleted before the settings go back',
    moving,
    [...move, ...close, ...stop, "delete: ['epochFileCheckpoint*', brokerIdentity], on: replicas", ...revert, ...start],
    [],
  ],
  ['a group goes back with its epoch files', moving, [...move, ...back], ['19 left-epochs']],
  [
    'a group goes back before its slave has caught up',
    moving,
    [...move, ...back.toSpliced(1, 1), setAside],
    ['18 unconfirmed-master'],
  ],
  [
    'a group goes back after a failover, to the earlier master',
    moving,
    [...move, 'restart: master', 'forbid writes: replicas', ...stop.toReversed(), ...revert, ...start, setAside],
    ['19 slave-first'],
  ],
  [
    'a group elects the earlier master, and goes back',
    moving,
    [...move, 'restart: master', ...back.toSpliced(2, 0, 'elect: master'), setAside],
    [],
  ],
  [
    'the old release starts with the settings of controller mode',
    moving,
    [...move, ...close, ...stop, 'downgrade: replicas', ...start],
    ['18 mode-needs-release'],
  ],
  ['a group moves again with its old epochs', moving, [...move, ...back, ...enter], ['30 stale-epochs']],
  [
    'a group moves again, and the controllers know its old ids',
    moving,
    [...move, ...back, setAside, ...enter],
    ['31 lost-identity'],
  ],
  [
    'a group moves again after a whole rollback',
    moving,
    [...move, ...back, setAside, 'forget group: master', ...enter],
    [],
  ],
];

for (const procedure of [...elections, ...commands, ...rollbacks])
  test(titleOf(procedure), () => assertWarnings(procedure));

test('an election in a synchronous group is an open decision, unless the group is closed', async () => {
  const decision = /upgrade\/replaced-master-skips-its-slaves\)/;
  for (const election of ['elect: slaves', electByCommand])
    assert.match((await reviewSteps(elected, [election])).notes, decision);
  assert.doesNotMatch((await reviewSteps(elected, [...close, 'elect: slaves', open])).notes, decision);
});

test('the commands of "restore" give a key its earlier value', async () => {
  const { written } = await reviewSteps(moving, [...move, ...back, setAside]);
  const { steps } = JSON.parse(String(written.get('steps.json'))) as StepsFile;
  const edits = steps.flatMap(({ hand }) => hand[0]!.parts).filter((part) => part.kind === 'settings');
  const valuesOf = (key: string) =>
    edits.flatMap(({ changes }) => changes.filter((change) => change.key === key).map(({ to }) => to));
  assert.deepEqual(valuesOf('enableControllerMode'), ['true', null]);
  assert.deepEqual(valuesOf('brokerRole'), [null, 'SYNC_MASTER', 'SLAVE']);
});
