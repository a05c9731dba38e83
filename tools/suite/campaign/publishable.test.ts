import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isUnrealisticDamage, storeDamageCombinations } from '../../lab/actions/faults/store-damage.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { failedStepWith } from '../report/fixture/failed.ts';
import { type JournalEntry, scheduleLoss } from './journal.ts';
import { publishableEvents, publishableSearch } from './publishable.ts';

const origin = { target: 'apache:5.5.1', profile: 'tuned', seed: 3, hardware: 'a machine', commit: 'abc' };
const schedule = { group: 'a group', settings: {}, actions: [] };
const entry = (fields: Partial<JournalEntry>): JournalEntry => ({
  schedule,
  verdict: 'pass',
  cause: null,
  masters: [],
  startedMs: 0,
  endedMs: 120_000,
  injected: [['killed'], ['paused', 'killed']],
  loss: 'no',
  origin,
  ...fields,
});
const searchOf = (...all: Partial<JournalEntry>[]) => publishableSearch({ folder: 'c', entries: all.map(entry) });

test('a loss ends the run of clean faults, and belongs to the faults before its check', () => {
  const lost = { loss: 'yes', knownIssues: ['one'], cause: { text: 'One.', isKnown: true } } as const;
  assert.deepEqual(JSON.parse(JSON.stringify(searchOf({}, lost, {}))), {
    release: '5.5.1',
    seeds: [3],
    commits: ['abc'],
    hardware: 'a machine',
    started: '1970-01-01T00:00:00.000Z',
    minutes: 2,
    settings: [],
    faults: { killed: 6, paused: 3 },
    unchecked: 0,
    losses: [{ after: ['paused', 'killed'], issues: ['one'] }],
    failures: [],
    allowed: 'unknown',
    cleanRuns: [4, 3],
  });
  assert.equal(searchOf({ loss: 'yes', cause: { text: 'new', isKnown: false } }).losses[0]!.unexplained, 'new');
});

test('an inconclusive check is not clean, and ends the run if it failed or messages were missing', () => {
  const summary = (loss: JournalEntry['loss']) => {
    const { cleanRuns, unchecked, losses } = searchOf({ loss }, {});
    return [cleanRuns, unchecked, losses];
  };
  assert.deepEqual(summary('unknown'), [[4], 2, []]);
  assert.deepEqual(summary('suspected'), [[1, 3], 2, []]);
  assert.deepEqual(searchOf({ loss: 'unknown', verdict: 'fail' }, {}).cleanRuns, [1, 3]);
  const missing = failedStepWith([{ check: 'no-acknowledged-loss', dependsOnTiming: true }]);
  assert.equal(scheduleLoss(scenarioWith('x', missing)), 'suspected');
  assert.equal(scheduleLoss({ ...scenarioWith('x'), verdict: 'inconclusive' }), 'unknown');
});

test('a search records a setting against known issues only if every cluster had it', () => {
  const withAllAck = (allAckInSyncStateSet: string) => ({
    schedule: {
      ...schedule,
      settings: { allAckInSyncStateSet, timerEnableRetryUntilSuccess: 'true', reviveQueueNum: '1' },
    },
  });
  const retry = 'timerEnableRetryUntilSuccess=true';
  assert.deepEqual(searchOf(withAllAck('true')).settings, ['allAckInSyncStateSet=true', retry]);
  assert.deepEqual(searchOf(withAllAck('true'), withAllAck('false')).settings, [retry]);
});

test('a schedule with artificial damage does not count', () => {
  const damage = {
    kind: 'damage',
    who: 'a slave',
    damages: storeDamageCombinations.find(isUnrealisticDamage)!,
    at: null,
  } as const;
  const { cleanRuns, losses } = searchOf({}, { loss: 'yes', schedule: { ...schedule, actions: [damage] } });
  assert.deepEqual([cleanRuns, losses], [[3], []]);
});

test('a campaign that readers could not repeat is refused for that reason', () => {
  const cases: [Partial<JournalEntry>, RegExp][] = [
    [{ origin: { ...origin, target: 'apache:5.3.3' } }, /several builds/],
    [{ origin: { ...origin, target: 'reference' } }, /only Apache releases/],
    [{ origin: { ...origin, commit: 'abc-dirty' } }, /uncommitted/],
    [{ origin: { ...origin, profile: 'documented' } }, /profile tuned/],
    [{ schedule: { ...schedule, from: '5.3.3' } }, /--from/],
    [{ endedMs: undefined }, /too old/],
    [{ origin: undefined }, /too old/],
  ];
  for (const [fields, reason] of cases) assert.throws(() => searchOf({}, fields), reason);
  assert.throws(() => searchOf(), /no schedule/);
  const cluster = (fields: object) => [{ started: '', origin: { ...origin, ...fields }, events: [] }];
  assert.throws(() => publishableEvents('c', cluster({})), /profile documented/);
  assert.throws(() => publishableEvents('c', cluster({ profile: 'documented', commit: undefined })), /git checkout/);
});
