import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { failpoints } from '../../lab/faults/failpoint.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { caseIdsOf } from './action.ts';
import { enumerateCases } from './enumerations.ts';
import type { CaseResult } from './progress.ts';
import type { JournalEntry } from './journal.ts';
import { ScheduleSource, type SearchSpace } from './schedule-source.ts';
import { workloadPartsToAvoid, planSchedule } from './search-plan.ts';

const apache = parseOneTarget('apache:5.5.1');
const cases = enumerateCases(apache, null);
const ids = cases.map(({ id }) => id);

/** The cases of each schedule of a simulated search, in which a cluster ends at its first failure. */
function search(schedules: number, fails: (id: string) => boolean = () => false): string[][] {
  const history: { cases: CaseResult[] }[] = [];
  for (let i = 0; i < schedules; i++) {
    const planned = caseIdsOf(planSchedule(seededRandom(i), cases, history, 10).actions);
    const ran = planned.slice(0, planned.findIndex(fails) + 1 || undefined);
    history.push({ cases: ran.map((id) => ({ id, result: fails(id) ? 'failed' : 'passed' })) });
  }
  return history.map((entry) => entry.cases.map(({ id }) => id));
}

test('six parts of a store, each missing or older, make 12 singles and 60 pairs, idle and busy', () => {
  assert.equal(new Set(ids).size, ids.length);
  assert.equal(ids.filter((id) => id.startsWith('stores')).length, 2 * (12 + 60));
});

test('every reachable failpoint is crossed with an election, a kill and a stop', () => {
  for (const { name, reachedBy } of failpoints)
    for (const situation of reachedBy)
      for (const crossing of ['election', 'kill', 'stop'])
        assert.ok(ids.includes(`hold points: ${name}, ${situation}, ${crossing}`), name);
});

test('shards divide the cases without a gap or an overlap', () => {
  const shards = [1, 2, 3].flatMap((index) => enumerateCases(apache, { index, of: 3 }).map(({ id }) => id));
  assert.deepEqual(shards.toSorted(), ids.toSorted());
});

test('a search runs every case before it repeats many', () => {
  assert.deepEqual(new Set(search(Math.ceil(ids.length / 10) + 1).flat()), new Set(ids));
});

test('artificial damage never shares a cluster with other cases', () => {
  const artificial = new Set(cases.filter(({ isArtificial }) => isArtificial).map(({ id }) => id));
  assert.ok(
    artificial.has('stores: queues older, busy') && !artificial.has('stores: queues older, checkpoint older, busy'),
  );
  for (const schedule of search(50)) assert.equal(new Set(schedule.map((id) => artificial.has(id))).size, 1);
});

test('cases with the trigger of a failure are postponed, but still run', () => {
  const fails = (id: string) => id.includes('log missing');
  const ran = search(200, fails).flat();
  assert.deepEqual(ran.slice(0, 300).filter(fails).toSorted(), [
    'stores: log missing, busy',
    'stores: log missing, idle',
  ]);
  assert.deepEqual(ran.filter(fails).toSorted(), ids.filter(fails).toSorted());
});

test('typed topics are mostly left out once their known issue has shown', () => {
  const avoiding = (...knownIssues: string[]) =>
    Array.from({ length: 100 }, (_, seed) => workloadPartsToAvoid(seededRandom(seed), [{ knownIssues }])).filter(
      (parts) => parts.includes('typed-topics'),
    ).length;
  assert.equal(avoiding('lone-master-acknowledges'), 0);
  const count = avoiding('topics-with-attributes-vanish-from-slaves');
  assert.ok(count > 70 && count < 100, String(count));
});

test("a workaround is set once its issue has shown, on a patched build from the start, and never over the user's settings", () => {
  const retrying = (space: Partial<SearchSpace>, ...knownIssues: string[]) => {
    const schedule = planSchedule(seededRandom(1), cases, [], 1);
    const history = [{ schedule, knownIssues } as Partial<JournalEntry> as JournalEntry];
    const source = new ScheduleSource({ cases, given: [{}], shard: null, ...space }, history, 1, false);
    return source.take().schedules[0]!.settings['timerEnableRetryUntilSuccess'];
  };
  const dropped = 'timer-messages-dropped-after-three-tries';
  for (const space of [{}, { cases: [] }]) {
    assert.equal(retrying(space, 'lone-master-acknowledges'), undefined);
    assert.equal(retrying(space, dropped), 'true');
    assert.equal(retrying({ ...space, isPatched: true }), 'true');
  }
  assert.equal(retrying({ cases: [], given: [{ settings: {} }], isPatched: true }, dropped), undefined);
});

test('two workers never get the same case', () => {
  const source = new ScheduleSource({ cases: cases.slice(-30), given: [{}], shard: null }, [], 1, false);
  const taken = [source.take(), source.take()].flatMap(({ schedules }) => caseIdsOf(schedules[0]!.actions));
  assert.deepEqual(taken.toSorted(), ids.slice(-30).toSorted());
});

test('every schedule of a patched build waits for all replicas, and some of a release do not', () => {
  const settingsOf = (isPatched: boolean) => {
    const source = new ScheduleSource({ cases, given: [{}], shard: null, isPatched }, [], 1, false);
    return new Set(Array.from({ length: 30 }, () => source.take().schedules[0]!.settings['allAckInSyncStateSet']));
  };
  assert.deepEqual([settingsOf(true), settingsOf(false)], [new Set(['true']), new Set(['true', 'false'])]);
});
