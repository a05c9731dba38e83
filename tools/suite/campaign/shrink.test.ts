import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import type { Action } from './action.ts';
import { action, command, fault, recovery, upgrade } from './action.fixture.ts';
import type { Schedule } from './schedule.ts';
import { maxShrinkCandidates, shrinkSchedule } from './shrink.ts';

const killed = fault('the master', 'killed');
const chance = 'an election begins';

/** Simulates a violation that needs these actions in this order, these settings and a group of three. */
function needing(
  actions: readonly Action[],
  { settings }: Pick<Schedule, 'settings'>,
): (schedule: Schedule) => boolean {
  return (schedule) => {
    let found = 0;
    for (const action of schedule.actions) {
      const next = actions[found];
      if (next !== undefined && isDeepStrictEqual(next, { ...action, at: next.at && action.at })) found++;
    }
    const hasSettings = Object.entries(settings).every(([key, value]) => schedule.settings[key] === value);
    return found === actions.length && hasSettings && schedule.group.startsWith('3');
  };
}

const firstOf = (shows: (schedule: Schedule) => boolean) => (schedules: readonly Schedule[]) =>
  Promise.resolve(schedules.find(shows));

const noise = [
  action(fault('a slave', 'paused', 300), chance),
  command('an operator elects a slave'),
  action(fault('the leading controller', 'terminated'), chance),
  recovery('it'),
  fault('the master', 'slow-disk'),
];

test('shrinking keeps only the actions, triggers and settings that the violation needs', async () => {
  for (let seed = 0; seed < 200; seed++) {
    const random = seededRandom(seed);
    const some = () => Array.from({ length: random.int(4) }, () => noise[random.int(noise.length)]!);
    const needed = [action(fault('a slave', 'disconnected'), chance), killed, recovery('the slave')].slice(
      random.int(3),
    );
    const actions = [...needed.flatMap((neededAction) => [...some(), action(neededAction, chance)]), ...some()];
    const settings = { flushDiskType: 'SYNC_FLUSH' };
    const group = '3 replicas under an embedded controller';
    const shows = needing(needed, { settings });
    const schedule = { group, settings: { minInSyncReplicas: '2', ...settings, inSyncReplicas: '2' }, actions };
    let plays = 0;
    const smallest = await shrinkSchedule(schedule, async (schedules) => {
      plays += schedules.length;
      return await firstOf(shows)(schedules);
    });
    assert.deepEqual(smallest, { group, settings, actions: needed }, `seed ${seed}`);
    assert.ok(plays <= maxShrinkCandidates, `seed ${seed}: ${plays} plays`);
    assert.deepEqual(
      await shrinkSchedule(schedule, firstOf(shows), { atOnce: 2, most: 2 * maxShrinkCandidates }),
      smallest,
    );
  }
});

test('trying two schedules in parallel takes fewer rounds', async () => {
  const actions = Array.from({ length: 8 }, (_, i) => command(`topic ${i} is created`));
  const schedule = { group: 'a group', settings: { a: '1', b: '2', c: '3', d: '4' }, actions };
  const rounds = async (atOnce: number) => {
    let count = 0;
    const shows = firstOf(
      (candidate) =>
        candidate.actions.includes(actions[3]!) && candidate.actions.includes(actions[6]!) && 'c' in candidate.settings,
    );
    await shrinkSchedule(schedule, (schedules) => (count++, shows(schedules)), { atOnce });
    return count;
  };
  assert.ok((await rounds(2)) < 0.85 * (await rounds(1)));
});

test('faults, affected servers and the group are simplified as long as the violation reproduces', async () => {
  const actions = [fault(['the master', 'a slave'], 'paused'), fault('the leading controller', 'no-brokers')];
  const controllers = { enableElectUncleanMaster: 'true' };
  const schedule = { group: 'a group under three controllers', settings: {}, controllers, actions };
  const shrunk = async (shows: (text: string) => boolean) =>
    await shrinkSchedule(
      schedule,
      firstOf((smaller) => smaller.actions.length === 2 && shows(JSON.stringify(smaller))),
    );
  assert.deepEqual(await shrunk(() => true), {
    group: '2 replicas under an embedded controller',
    settings: {},
    controllers: {},
    actions: [killed, fault('the leading controller', 'killed')],
  });
  assert.deepEqual(await shrunk((text) => text.includes('a slave') && /under (three|one)/.test(text)), {
    group: 'a group under one controller',
    settings: {},
    controllers: {},
    actions: [fault('a slave', 'killed'), fault('the leading controller', 'killed')],
  });
});

test('pending messages and an upgrade are dropped unless the violation needs them', async () => {
  const upgraded = upgrade('every slave');
  const paused = fault(['the master', 'a slave'], 'paused', 4000);
  const plain = { group: '2 replicas under an embedded controller', settings: {} };
  const extras = { from: 'apache:5.3.3', pending: 'a consumer that fails at times' };
  const shrunk = (shows: (smaller: Schedule) => boolean) =>
    shrinkSchedule({ ...plain, ...extras, actions: [upgraded, paused, upgrade('the master')] }, firstOf(shows));
  assert.deepEqual(
    await shrunk(({ actions }) =>
      actions.some((action) => action.kind === 'fault' && action.fault === 'paused' && action.who.includes('a slave')),
    ),
    {
      ...plain,
      actions: [fault('a slave', 'paused', 4000)],
    },
  );
  const needsBoth = ({ pending, actions }: Schedule) => pending !== undefined && actions.includes(upgraded);
  assert.deepEqual(await shrunk(needsBoth), { ...plain, ...extras, actions: [upgraded] });
});

test('no schedule is run twice, and at the limit the smallest so far is the result', async () => {
  const actions = Array.from({ length: 16 }, (_, i) => command(`topic ${i} is created`));
  const tried: Schedule[] = [];
  const needsTheLast = firstOf((schedule) => {
    tried.push(schedule);
    return schedule.actions.includes(actions[15]!) && schedule.actions.includes(actions[0]!);
  });
  const schedule = { group: 'a group under one controller', settings: {}, actions };
  const early = await shrinkSchedule(schedule, needsTheLast, { most: 8 });
  assert.equal(tried.length, 8);
  assert.ok(early.actions.length < 16 && early.actions.length > 2);
  assert.ok(tried.includes(early));
  tried.length = 0;
  assert.deepEqual((await shrinkSchedule(schedule, needsTheLast)).actions, [actions[0], actions[15]]);
  assert.equal(new Set(tried.map((candidate) => JSON.stringify(candidate))).size, tried.length);
});
