import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { failpoints } from '../../../lab/faults/failpoint.ts';
import { faultNames } from '../../../lab/faults/faults.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { configFoldersByMode } from '../../../model/known-issues/simulations.ts';
import { faultKind, isFault } from '../action.ts';
import { scheduleTraitPairs } from './factors.ts';
import { generateSchedule, simulatedSearchSpace } from './generate.ts';
import { readSchedule } from './schedule-file.ts';
import { generateSearchSchedules } from './seeds.ts';
import { readUserCluster } from './user-cluster.ts';
import { randomThreadHoldsStep, layouts, missingSteps, withoutMissingSteps } from './vocabulary.ts';

const build = { failpoints: failpoints.map(({ name }) => name) };
const space = simulatedSearchSpace(parseOneTarget('apache:5.5.1'), build);
function first(length: number, seed = 1, index = 1, from = space) {
  const schedules = generateSearchSchedules(seed, { index, of: 2 }, from);
  return Array.from({ length }, () => schedules.next().value);
}

const tenMinutes = first(250);

test("a schedule follows from its own seed, and no other search's seed or shard has it", () => {
  for (const schedule of tenMinutes.slice(0, 20)) assert.deepEqual(generateSchedule(schedule.seed, space), schedule);
  assert.equal(new Set([...first(20), ...first(20, 2), ...first(20, 1, 2)].map(({ seed }) => seed)).size, 60);
});

test('a short search has every layout and fault, and nearly all pairs of a long one', () => {
  assert.deepEqual(new Set(tenMinutes.map(({ group }) => group)), new Set(Object.keys(layouts)));
  const kinds = new Set(tenMinutes.flatMap(({ actions }) => actions.filter(isFault).map(faultKind)));
  assert.deepEqual(
    [...faultNames, 'planned-switch', 'hold-point', 'damaged-store'].filter((name) => !kinds.has(name)),
    [],
  );
  const unselected = Array.from({ length: 1_000 }, (_, seed) => generateSchedule(seed, space));
  const count = (schedules: typeof unselected) => new Set(schedules.flatMap(scheduleTraitPairs)).size;
  assert.ok(count(tenMinutes) > count(unselected.slice(0, tenMinutes.length)));
  assert.ok(count(tenMinutes) > 0.95 * count(unselected));
});

test('the lag limit can fire: it precedes the timeout of connections, and buffers can fill in each profile', () => {
  for (const { profile, settings } of tenMinutes) {
    const keys: Record<string, unknown> = { ...readProfile(profile).keys.broker, ...settings };
    assert.ok(Number(keys.haMaxTimeSlaveNotCatchup ?? 15_000) < Number(keys.haHousekeepingInterval ?? 20_000));
  }
  assert.equal(new Set(tenMinutes.map((schedule) => `${schedule.profile} ${schedule.socketBufferBytes}`)).size, 4);
});

test('a schedule can be saved and read, and a mistake in it is reported with its line', async () => {
  await using folder = await temporaryFolder();
  const file = `${folder.path}/schedule.json`;
  for (const schedule of tenMinutes.slice(0, 30)) {
    writeFileSync(file, JSON.stringify(schedule, null, 1));
    assert.deepEqual(readSchedule(file), schedule);
  }
  writeFileSync(file, JSON.stringify({ ...tenMinutes[0], group: 'a pair' }, null, 1));
  assert.throws(() => readSchedule(file), /schedule\.json:3\b/);
  for (const setting of ['storePathEpochFile=/own', 'flushDiskTyp=SYNC_FLUSH', 'transactionCheckInterval=600000']) {
    const [key, value] = setting.split('=');
    writeFileSync(file, JSON.stringify({ ...tenMinutes[0], settings: { [key!]: value } }));
    assert.throws(() => readSchedule(file), new RegExp(key!));
  }
});

test('a schedule for controller mode can always be reduced to the steps of real processes', () => {
  const elected = tenMinutes.filter(({ group }) => layouts[group]!.roles === 'elected');
  assert.ok(elected.some((schedule) => missingSteps(schedule).length > 0));
  assert.deepEqual(elected.map(withoutMissingSteps).flatMap(missingSteps), []);
});

test('ordinary faults are all but holds, damage and clock jumps, and avoid no part of the workload', () => {
  const schedules = first(250, 1, 1, simulatedSearchSpace(parseOneTarget('apache:5.3.3'), build, {}, true, 'ordinary'));
  const kinds = new Set(schedules.flatMap(({ actions }) => actions.filter(isFault).map(faultKind)));
  assert.deepEqual(
    kinds.symmetricDifference(new Set(faultNames)),
    new Set(['clock-jump', 'planned-switch', 'forced-election']),
  );
  assert.ok(!JSON.stringify(schedules).includes(randomThreadHoldsStep));
  for (const { group, workload, pending, settings } of schedules)
    assert.deepEqual(
      [layouts[group]!.roles, workload!.without, pending !== undefined, settings.allAckInSyncStateSet],
      ['elected', [], true, 'true'],
    );
});

test('single faults and their workload are the same in every mode', () => {
  const byMode = Object.values(configFoldersByMode).map((folder) => {
    const { cluster } = readUserCluster(`${projectRoot}/${folder}`);
    return first(20, 1, 1, simulatedSearchSpace(parseOneTarget('apache:5.5.1'), build, cluster, false, 'single'));
  });
  assert.deepEqual(
    byMode.map(([schedule]) => layouts[schedule!.group]!.roles),
    ['fixed', 'dledger', 'elected'],
  );
  const [fixed, ...others] = byMode.map((some) =>
    some.map(({ seed, actions, workload, pending }) => [seed, actions, workload, pending]),
  );
  assert.deepEqual(others, [fixed, fixed]);
});
