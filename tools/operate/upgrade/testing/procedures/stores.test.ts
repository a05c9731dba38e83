// Procedures that change what a store holds, each beside the correct one, with exactly the warnings that it must get.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertWarnings, type Procedure, reviewSteps, titleOf } from './procedures.fixture.ts';

const elected = 'embedded, same release';
const fixed = 'two groups, same release';
const emptied = 'clear: { except: [config, brokerIdentity] }';
const close = ['forbid writes: replicas', 'wait: not written', 'wait: aligned'];
const open = 'allow writes: replicas';
const stopAll = [...close, 'stop: slaves', 'stop: master'];
const startAll = ['start: master', 'start: slaves', open];
const refill = ['stop: slaves', `${emptied}, on: slaves`, 'start: slaves'];
const resync = refill.toSpliced(2, 0, 'seed: slaves');
const built = 'wait: queues built, on: slaves';
const copied = 'copy: { from: master }, on: slaves';
const swap = [
  'set: { brokerId: 0, brokerRole: SYNC_MASTER }, on: slaves',
  'set: { brokerId: 1, brokerRole: SLAVE }, on: master',
  'start: slaves',
  'start: master',
  open,
];
const drain = ['forbid writes: replicas', 'wait: nothing pending', 'wait: drained'];

const identities: readonly Procedure[] = [
  ['a store is copied with its identity', elected, [...stopAll, copied, ...startAll], ['8 foreign-identity']],
  [
    'the identity is deleted from the copy',
    elected,
    [...stopAll, copied, 'delete: [brokerIdentity], on: slaves', ...startAll],
    [],
  ],
  [
    'only the identity is copied',
    elected,
    [...stopAll, 'copy: { from: master, only: [brokerIdentity] }, on: slaves', ...startAll],
    ['8 foreign-identity'],
  ],
  ['a store with fixed roles is copied whole', fixed, [...stopAll, copied, ...startAll], []],
  [
    'the last master loses its identity',
    elected,
    [...stopAll, 'delete: [brokerIdentity], on: replicas', ...startAll],
    ['7 lost-identity'],
  ],
  [
    'a log is copied without its epochs',
    elected,
    [...stopAll, `${emptied}, on: slaves`, 'copy: { from: master, only: [commitlog] }, on: slaves', ...startAll],
    ['9 epochs-in-use'],
  ],
  [
    'epochs are copied without their log',
    elected,
    [...stopAll, 'copy: { from: master, only: [epochFileCheckpoint] }, on: slaves', ...startAll],
    ['8 epochs-in-use'],
  ],
  [
    'a log and its epochs are copied',
    elected,
    [
      ...stopAll,
      `${emptied}, on: slaves`,
      'copy: { from: master, only: [commitlog, epochFileCheckpoint] }, on: slaves',
      ...startAll,
    ],
    [],
  ],
  ['a running broker loses its epochs', elected, ['set leftovers aside: slaves'], ['1 store-in-use']],
  [
    'the controllers and the epochs start afresh',
    elected,
    [
      ...stopAll,
      'stop: controllers',
      'clear: {}, on: controllers',
      'start: controllers',
      'set leftovers aside: replicas',
      ...startAll,
    ],
    [],
  ],
];

const refills: readonly Procedure[] = [
  ['a slave is refilled by its master', elected, refill, []],
  ['a slave is seeded, and then elected', elected, [...resync, built, ...close, 'elect: slaves', open], []],
  ['a seeded slave takes over', elected, [...resync, built, 'restart: master'], []],
  ['a seeded slave takes over before it has its queues', elected, [...resync, 'restart: master'], ['5 unbuilt-queues']],
  ['a slave that started empty takes over', elected, [...refill, built, 'restart: master'], ['5 partial-log']],
  ['a slave that started empty is elected', elected, [...refill, built, 'elect: slaves'], ['5 partial-log']],
  ['the only whole log is retired', elected, [...refill, built, 'retire: master'], ['5 partial-log']],
  [
    'the only whole log is wiped',
    elected,
    [...refill, ...stopAll, `${emptied}, on: master`, 'start: slaves', 'start: master', open],
    ['9 partial-log'],
  ],
  ['a slave that started empty becomes the fixed master', fixed, [...refill, ...stopAll, ...swap], ['11 partial-log']],
  ['a whole copy becomes the fixed master', fixed, [...stopAll, 'clear: {}, on: slaves', copied, ...swap], []],
  [
    'the replicas move to an empty folder in turn',
    elected,
    [
      'for: each slave, steps: [stop, set: { storePathRootDir: /new, storePathCommitLog: /new/log }, start]',
      'restart: master',
    ],
    ['2 partial-log'],
  ],
  [
    'a slave loses only its commit log',
    elected,
    ['stop: slaves', 'delete: [commitlog], on: slaves', 'start: slaves'],
    ['3 queues-without-log'],
  ],
  [
    'a slave is seeded over its own log',
    elected,
    ['stop: slaves', 'seed: slaves', 'start: slaves'],
    ['2 seed-over-log'],
  ],
  [
    'an emptied slave starts before its master',
    elected,
    [...stopAll, `${emptied}, on: slaves`, 'start: slaves', 'start: master', open],
    ['7 stale-replica'],
  ],
  [
    'an emptied master starts before its slave',
    elected,
    [...stopAll, `${emptied}, on: master`, ...startAll],
    ['7 stale-replica'],
  ],
  ['an emptied slave starts after its master', elected, [...stopAll, `${emptied}, on: slaves`, ...startAll], []],
  [
    'a master loses one file of its log',
    fixed,
    ['stop: master', "delete: ['commitlog/00000000000000000000'], on: master", 'start: master'],
    ['2 unread-messages'],
  ],
  [
    'a master loses its topics',
    elected,
    [...stopAll, 'delete: [config/topics.json], on: replicas', ...startAll],
    ['7 no-topics'],
  ],
  [
    'both DLedger followers are emptied',
    'dledger',
    ['forbid writes: replicas', 'stop: slaves', 'clear: { except: [config] }, on: slaves', 'start: slaves', open],
    ['3 empty-majority'],
  ],
  [
    'the DLedger followers are emptied in turn, without a wait',
    'dledger',
    ['for: each slave, steps: [stop, clear: { except: [config] }, start]'],
    ['1 empty-majority'],
  ],
  [
    'each DLedger follower catches up before the next is emptied',
    'dledger',
    ['for: each slave, steps: [stop, clear: { except: [config] }, start, wait: caught up]'],
    [],
  ],
];

const backups: readonly Procedure[] = [
  [
    'a group is restored from a backup after it has taken messages',
    fixed,
    [...stopAll, 'keep: replicas', ...startAll, ...stopAll, 'copy: { from: kept }, on: replicas', ...startAll],
    ['15 unread-messages'],
  ],
  [
    'a group is restored from a backup before it has run',
    fixed,
    [...stopAll, 'keep: replicas', 'copy: { from: kept }, on: replicas', ...startAll],
    [],
  ],
  [
    'only the master is restored from an old backup',
    fixed,
    [...stopAll, 'keep: master', ...startAll, ...stopAll, 'copy: { from: kept }, on: master', ...startAll],
    ['16 slave-first'],
  ],
  [
    'a slave is restored from an old backup, and starts first',
    elected,
    [
      'stop: slaves',
      'keep: slaves',
      'start: slaves',
      ...stopAll,
      'copy: { from: kept }, on: slaves',
      'start: slaves',
      'start: master',
      open,
    ],
    ['10 stale-replica'],
  ],
  [
    'a slave is restored from an old backup beside its running master',
    elected,
    [
      'stop: slaves',
      'keep: slaves',
      'start: slaves',
      'stop: slaves',
      'copy: { from: kept }, on: slaves',
      'start: slaves',
    ],
    [],
  ],
  [
    'the former master is copied over its successor',
    elected,
    ['stop: master', 'forbid writes: slaves', 'stop: slaves', copied, ...startAll],
    ['4 unread-messages'],
  ],
];

const retirements: readonly Procedure[] = [
  ['a drained group is retired', elected, [...drain, 'retire: slaves', 'retire: master'], []],
  [
    'a group is retired replica by replica, without a drain',
    elected,
    ['forbid writes: replicas', 'retire: slaves', 'retire: master'],
    ['3 unread-messages'],
  ],
  ['a synchronous master is retired', 'three replicas', ['retire: master'], []],
  ['an asynchronous master is retired under traffic', 'asynchronous', ['retire: master'], ['1 unread-messages']],
  [
    'an asynchronous master is retired once its slave has all',
    'asynchronous',
    [...close, 'retire: master', 'allow writes: slaves'],
    [],
  ],
  [
    'a fixed master is retired, and no slave is promoted',
    fixed,
    ['forbid writes: master of broker-a', 'wait: not written', 'wait: aligned', 'retire: master of broker-a'],
    ['4 left-incomplete'],
  ],
  ['the only slave of a SYNC_MASTER is retired', fixed, ['retire: slaves of broker-a'], ['1 left-incomplete']],
  ['one of three controllers is retired', elected, ['retire: pay3-namesrv'], []],
  [
    'two of three controllers are retired while the producers rest',
    elected,
    ['load: off', 'retire: [pay2-namesrv, pay3-namesrv]', 'load: on'],
    ['2 left-incomplete'],
  ],
];

for (const procedure of [...identities, ...refills, ...backups, ...retirements])
  test(titleOf(procedure), () => assertWarnings(procedure));

test('a seeded replica is told to build its queues from the whole log, on the releases that need it', async () => {
  const windowOn = async (release: string) =>
    String((await reviewSteps(elected, resync, { from: release, to: release })).written.get('window.md'));
  assert.match(await windowOn('5.5.1'), /commitLogRecoverMaxNum=1000000/);
  assert.doesNotMatch(await windowOn('5.3.3'), /commitLogRecoverMaxNum/);
});

test('a replica that ends with only a part of the log is an open decision', async () => {
  assert.match((await reviewSteps(elected, refill)).notes, /older messages on pay2-broker.*upgrade\/partial-log/);
  assert.doesNotMatch((await reviewSteps(elected, resync)).notes, /upgrade\/partial-log/);
});
