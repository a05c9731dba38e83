import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lostTopicsObservationName } from '../../../lab/actions/faults/failover-check.ts';
import { outageObservationName } from '../../../lab/assertions/messages/outage-meter.ts';
import { overloadedMeasurementNote } from '../../../lab/run/outage.ts';
import { type FailoverEventName, missingEventCounts } from '../../../model/known-issues/failovers.ts';
import { scenarioWith } from '../../conformance/scenario.fixture.ts';
import type { ScenarioResult, StepResult } from '../../report/types.ts';
import { clusterFailovers } from './journal.ts';
import { failoversOfTableLine } from './measure.ts';
import { deriveFailoverMeasurements } from './measurements.ts';
import { describeUnexplainedFailovers, failoversVerdict } from './outcome.ts';
import { failoverScenario, planEvents } from './plan.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';

const line = { layout: 'pair', hasTypedTopics: true } as const;
const site = 'site east isolated, master in east';
const plan = (lacking: Partial<Record<FailoverEventName, number>>, count = 9) =>
  planEvents(new Map(Object.entries(lacking) as [FailoverEventName, number][]), count);

test('the cell that lacks most comes first, a full one never, and the master is moved back before its site is cut off', () => {
  const names = (...given: Parameters<typeof plan>) => plan(...given).map(({ name }) => name);
  assert.deepEqual(names({ 'master killed': 1, 'master paused': 2, 'rolling restart': 0 }), [
    'master paused',
    'master killed',
    'master paused',
  ]);
  assert.deepEqual(names({ [site]: 5 }, 2), [site, 'planned switch', site]);
});

test('an event that ended a cluster without a result does not block the other cells', () => {
  const lacking = new Map<FailoverEventName, number>([
    ['rolling restart', 9],
    ['master killed', 1],
  ]);
  const names = planEvents(lacking, 2, new Set(['rolling restart'])).map(({ name }) => name);
  assert.deepEqual(names, ['master killed', 'rolling restart']);
});

test('the workload has typed topics unless the line is without them', () => {
  assert.match(failoverScenario(line, [], 1), /workload runs\n/);
  assert.match(failoverScenario({ ...line, hasTypedTopics: false }, [], 1), /workload runs without typed-topics\n/);
});

/** Three events of four steps each. Step i takes from second i to i + 1, and step 0 starts the cluster. */
function measure(failsAt: number, fields: Partial<ScenarioResult>, faultsAt = [1.5, 5.5, 9.5], lastStep: object = {}) {
  const steps = Array.from({ length: 14 }, (_, i) => ({
    kind: 'Outcome',
    text: '',
    status: i > failsAt ? 'SKIPPED' : 'PASSED',
    endedMs: (i + 1) * 1000,
    durationMs: 1000,
    ...(i === failsAt ? lastStep : {}),
  })) as StepResult[];
  const record = (seconds: number, ...inSync: string[]) => ({ kind: 'record', atMs: seconds * 1000, inSync });
  const timeline = [
    ...faultsAt.map((seconds) => ({ kind: 'fault', atMs: seconds * 1000 })),
    record(0, 'a', 'b'),
    record(2, 'b'),
    record(3.5, 'a', 'b'),
    record(6, 'a'),
  ] as TimedEvent[];
  return deriveFailoverMeasurements(
    line,
    plan({ 'master killed': 3 }),
    { ...scenarioWith('x'), steps, ...fields },
    timeline,
  );
}
const note = (seconds: number, what: string, value: number | boolean) => ({
  what,
  value,
  text: '',
  atMs: seconds * 1000,
});
const messages = { lost: 12 } as ScenarioResult['messages'];

test('the event that ends a cluster counts with its loss and its cause, and later ones do not', () => {
  const observations = [
    ...[false, 900, 1100].map((value) => note(2.5, outageObservationName, value)),
    note(3.6, lostTopicsObservationName, 0),
    note(6.5, outageObservationName, false),
    note(7.5, lostTopicsObservationName, 8),
  ];
  const events = measure(7, { verdict: 'deviates', knownIssues: ['one'], messages, observations });
  assert.deepEqual(
    events.map(({ lost, stopped, issues, longLived }) => [lost, stopped, issues, longLived]),
    [
      [0, 1100, undefined, { ordinal: 1, hasTypedTopics: true, lostTopics: 0, oneCopy: 1500 }],
      [12, 'unending', ['one'], { ordinal: 2, hasTypedTopics: true, lostTopics: 8, oneCopy: 'unending' }],
    ],
  );
});

test('what was not measured is unknown, and an event without a fault is none', () => {
  const observations = [note(2.5, outageObservationName, 900), note(2.5, overloadedMeasurementNote, true)];
  const [first, last] = measure(7, { verdict: 'inconclusive', observations });
  assert.deepEqual(
    [first!.stopped, last!.lost, last!.stopped, last!.longLived!.lostTopics, last!.longLived!.oneCopy],
    Array.from({ length: 5 }, () => 'unknown'),
  );
  assert.deepEqual(
    measure(7, { verdict: 'fail', messages }, [1.5]).map(({ lost, unexplained }) => [lost, unexplained]),
    [[12, true]],
  );
});

test('a gap in the queue of an in-sync replica is recorded as a divergence, and a lag is not', () => {
  const divergenceOf = (id: string) => {
    const failureDetails = { kind: 'violation', message: '', violations: [{ check: 'replica-queues', id }] };
    const events = measure(8, { verdict: 'fail' }, undefined, { status: 'FAILED', failureDetails });
    return events.map(({ longLived }) => longLived!.diverged);
  };
  assert.deepEqual(divergenceOf('gap'), [undefined, true]);
  assert.deepEqual(divergenceOf('behind'), [undefined, undefined]);
});

test('a cell counts each checked event of its own line once, whether published or not', () => {
  const origin = { target: 'apache:5.5.1', profile: 'documented', seed: 1 };
  const build = { release: '5.5.1' };
  const cluster = (started: string) => ({ started, origin, events: measure(7, { verdict: 'inconclusive' }) });
  const ofA = clusterFailovers(cluster('a'), build);
  const ofB = clusterFailovers(cluster('b'), build);
  const foreign = [{ release: '5.3.3' }, { layout: 'three' as const }, { fixes: ['x'] }, { longLived: undefined }];
  const published = [...ofA, ...ofB, ...foreign.map((fields) => Object.assign({}, ofB[0]!, fields))];
  const lacking = (hasTypedTopics: boolean) =>
    missingEventCounts(
      failoversOfTableLine({ ...line, hasTypedTopics }, build, [cluster('a'), cluster('c')], published),
      10,
    ).get('master killed');
  assert.deepEqual([lacking(true), lacking(false)], [7, 10]);
});

test('an event with missing messages is not replaced, is named, and gives exit code 2', () => {
  const violations = [{ check: 'pop-delivered', count: 40, dependsOnTiming: true }];
  const step = {
    status: 'FAILED',
    verdict: 'inconclusive',
    failureDetails: { kind: 'violation', message: '', violations },
  };
  const events = measure(7, { verdict: 'inconclusive' }, undefined, step);
  const origin = { target: 'apache:5.5.1', profile: 'documented', seed: 1 };
  const failovers = clusterFailovers({ started: 'a', origin, events }, { release: '5.5.1' });
  assert.equal(missingEventCounts(failovers, 2).get('master killed'), 0);
  assert.match(
    describeUnexplainedFailovers(failovers).join(),
    /^Messages were missing \(pop-delivered\) after the event "master killed"/,
  );
  assert.deepEqual(
    [failovers, failovers.slice(0, 1)].map((events) => failoversVerdict(events, 0).outcome),
    ['undecided', 'passed'],
  );
});

test('allowed losses are recorded, and leave no event of their cluster clean', () => {
  const allowedOf = (allowed: number) =>
    measure(13, { messages: { ...messages!, lost: 0, allowed } }).map((failover) => failover.allowed);
  assert.deepEqual(allowedOf(0), [0, 0, 0]);
  assert.deepEqual(allowedOf(51), ['unknown', 'unknown', 51]);
});
