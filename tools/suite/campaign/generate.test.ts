import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { connectionFaultNames, faultNames, faults } from '../../lab/faults/faults.ts';
import { generateSchedule } from './generate.ts';
import type { Schedule } from './schedule.ts';
import { isUpgrade } from './upgrade.ts';
import { traitWeightsFromHistory } from './weights.ts';
import type { Action } from './action.ts';
import { faultTemplates } from './fault-templates.ts';

const evenly = traitWeightsFromHistory([]);
const many = Array.from({ length: 500 }, (_, seed) => generateSchedule(seededRandom(seed), evenly));

const isLasting = (action: Action) => action.kind === 'fault' && action.durationMs === null;
const faultsIn = (schedules: readonly Schedule[]) =>
  schedules.flatMap(({ actions }) => actions.filter((action) => action.kind === 'fault'));

test('the same seed generates the same schedule, and different seeds generate different ones', () => {
  assert.deepEqual(generateSchedule(seededRandom(7), evenly), many[7]);
  assert.ok(new Set(many.map((schedule) => JSON.stringify(schedule))).size > 490);
});

test('schedules have 2 to 8 actions, and a recovery comes only after a lasting fault', () => {
  for (const { actions } of many) {
    assert.ok(actions.length >= 2 && actions.length <= 8);
    const first = actions.findIndex(({ kind }) => kind === 'recovery');
    assert.ok(first === -1 || actions.slice(0, first).some(isLasting), JSON.stringify(actions));
  }
});

test('some schedules inject a second fault while the first is active', () => {
  assert.ok(
    many.some(({ actions }) =>
      actions.some((action, i) => i > 2 && isLasting(actions[i - 1]!) && action.kind === 'fault'),
    ),
  );
});

test('each fault template starts more than 5 % of the schedules', () => {
  const subjects = (actions: readonly object[]) => JSON.stringify(actions, ['who']);
  for (const { actions } of faultTemplates) {
    const matching = many.filter(
      (schedule) => subjects(schedule.actions.slice(0, actions.length)) === subjects(actions),
    );
    assert.ok(matching.length > many.length / 20, subjects(actions));
  }
});

test('simultaneous faults hit two different servers, and are faults of a whole machine', () => {
  const together = faultsIn(many).filter(({ who }) => who.length > 1);
  assert.ok(together.some(({ fault, durationMs }) => fault === 'paused' && durationMs === 4000));
  assert.deepEqual(
    new Set(together.map(({ fault }) => fault)),
    new Set(['killed', 'terminated', 'paused', 'power-loss']),
  );
  for (const { who } of together) assert.equal(new Set(who).size, 2);
});

test('pending messages are generated only with lossless settings and without clock jumps', () => {
  const waiting = many.filter(({ pending }) => pending !== undefined);
  assert.equal(new Set(waiting.map(({ pending }) => pending)).size, 4);
  assert.doesNotMatch(JSON.stringify(waiting), /clock/);
  for (const { settings } of waiting)
    assert.deepEqual([settings.allAckInSyncStateSet, settings.flushDiskType], ['true', 'SYNC_FLUSH']);
});

test('with an earlier release, every server is upgraded in the documented order, interleaved with the faults', () => {
  const generated = many.map((_, seed) => generateSchedule(seededRandom(seed), evenly, { from: 'apache:5.3.3' }));
  for (const [seed, { from, actions }] of generated.entries()) {
    assert.equal(from, 'apache:5.3.3');
    assert.deepEqual(
      actions.filter(isUpgrade).map((action) => 'who' in action && action.who),
      ['every NameServer', 'every controller', 'every slave', 'the master'],
    );
    assert.deepEqual(
      actions.filter((action) => !isUpgrade(action)),
      many[seed]!.actions,
    );
    assert.ok(!actions.some((action, i) => isUpgrade(action) && actions[i + 1]?.kind === 'recovery'));
  }
  const isInTheMiddle = ({ actions }: Schedule) => actions.findLastIndex(isUpgrade) - actions.findIndex(isUpgrade) > 3;
  assert.ok(generated.filter(isInTheMiddle).length > generated.length / 2);
});

test('in a long campaign every fault occurs, and rare faults do not crowd out kills', () => {
  const history: { schedule: Schedule; cause: null }[] = [];
  for (let round = 0; round < 20; round++) {
    const weigh = traitWeightsFromHistory(history);
    const random = seededRandom(round);
    history.push(...Array.from({ length: 20 }, () => ({ schedule: generateSchedule(random, weigh), cause: null })));
  }
  const late = faultsIn(history.slice(-200).map(({ schedule }) => schedule));
  const [killed, ...others] = faultNames
    .filter((name) => !connectionFaultNames.includes(name))
    .map((name) => late.filter(({ fault }) => fault === name).length);
  assert.ok(killed! > Math.max(...others) / 2, JSON.stringify([killed, others]));
  assert.ok(Math.min(...others) > 0);
});

// So many schedules have every fault, whatever their seeds.
test('third-party servers get only the faults and commands that they support, including failpoints', () => {
  const generated = Array.from({ length: 2_000 }, (_, seed) => generateSchedule(seededRandom(seed), evenly, {}, false));
  assert.deepEqual(
    faultsIn(generated).filter(({ fault }) => faults[fault].isOwn),
    [],
  );
  const commands = generated.flatMap(({ actions }) =>
    actions.flatMap((action) => (action.kind === 'command' ? action.command : [])),
  );
  assert.ok(commands.length > 0 && !commands.includes('an operator sets a consumer group back'));
  assert.ok(generated.some(({ pending }) => pending !== undefined));
  const drawn = new Set<string>(faultsIn(generated).map(({ fault }) => fault));
  for (const fault of ['power-loss', 'stalled-disk', 'killed@append-copied', 'held@flush'])
    assert.ok(drawn.has(fault), fault);
});

test('the same server never recovers twice in a row', () => {
  for (const { actions } of many) {
    const subjects = actions.map((action) => (action.kind === 'recovery' ? action.who : null));
    assert.ok(!subjects.some((who, i) => who !== null && who === subjects[i + 1]), JSON.stringify(actions));
  }
});

test('a given group and given settings are used unchanged', () => {
  const given = { group: 'a group under one controller', settings: { inSyncReplicas: '2' } };
  for (let seed = 0; seed < 100; seed++) {
    const { actions: _acts, ...rest } = generateSchedule(seededRandom(seed), evenly, given);
    assert.deepEqual(rest, given);
  }
});

test('a seed repeats its schedules', () => {
  const generated = (seed: number) => generateSchedule(seededRandom(seed), evenly);
  assert.deepEqual(generated(7), generated(7));
  assert.notDeepEqual(generated(7), generated(8));
});
