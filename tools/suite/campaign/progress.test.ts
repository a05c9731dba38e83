import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cutOffObservationName } from '../../lab/actions/faults/recovery-check.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { type ScenarioResult, skippedStepObservationName, type StepResult } from '../report/types.ts';
import { stepText } from './action.ts';
import { enumerateCases } from './enumerations.ts';
import { progressLines, scheduleProgressOf } from './progress.ts';
import { scheduleTails } from './shrink.ts';

const all = enumerateCases(parseOneTarget('reference:new'), null);
const cases = ['operations: master killed, busy', 'stores: log missing, busy', 'operations: slave killed, busy'].map(
  (id) => all.find((faultCase) => faultCase.id === id)!,
);
/** 0 kill, 1 check; 2 election, 3 check, 4 damage, 5 check; 6 kill, 7 check */
const schedule = { group: 'a group', settings: {}, actions: cases.flatMap(({ actions }) => actions) };

function progress(
  verdict: ScenarioResult['verdict'],
  failsAt = Infinity,
  skips: readonly number[] = [],
  checksRun?: number,
) {
  const steps = schedule.actions.map((action, i) => ({
    kind: action.kind === 'check' ? 'Outcome' : 'Action',
    text: stepText(action),
    status: i < failsAt ? 'PASSED' : i === failsAt ? 'FAILED' : 'SKIPPED',
    endedMs: i * 1000,
  })) as StepResult[];
  const observations = skips.map((i) => ({
    what: skippedStepObservationName,
    value: steps[i]!.text,
    text: '',
    atMs: i * 1000,
  }));
  if (checksRun !== undefined)
    observations.push({ what: cutOffObservationName, value: String(checksRun), text: '', atMs: 0 });
  const { cases: results, faults, actions } = scheduleProgressOf(schedule, { steps, observations, verdict });
  return [results.map(({ result }) => result).join(), faults, actions.length];
}

test('a schedule ends at its first failed check', () => {
  assert.deepEqual(progress('pass'), ['passed,passed,passed', 4, 8]);
  assert.deepEqual(progress('fail', 5), ['passed,failed', 3, 6]);
});

test('neither a skipped action nor an inconclusive check counts as done', () => {
  assert.deepEqual(progress('pass', Infinity, [4]), ['passed,skipped,passed', 3, 8]);
  assert.deepEqual(progress('inconclusive', 5), ['passed,skipped', 2, 6]);
});

test('the cases that the time limit has left out do not count', () => {
  assert.deepEqual(progress('pass', Infinity, [], 2), ['passed', 2, 4]);
});

test('a damage is not blamed for a failure before it', () => {
  assert.deepEqual(progress('fail', 3), ['passed,skipped', 2, 4]);
});

test('the rate counts parallel clusters once, and leaves out breaks and old entries', () => {
  const entry = (from: number, to: number, i: number, result: 'passed' | 'skipped') => ({
    startedMs: from * 60_000,
    endedMs: to * 60_000,
    faults: 10,
    cases: [{ id: cases[i]!.id, result }],
  });
  assert.deepEqual(
    progressLines([{}, entry(0, 3, 0, 'passed'), entry(1, 4, 1, 'skipped'), entry(60, 62, 0, 'passed')], cases),
    [
      '30 faults checked in 6.0 min: 300 an hour.',
      '- stores: 0 of 1 (0 %); 1 more tried without a result',
      '- operations: 1 of 2 (50 %)',
    ],
  );
});

test('the tails of a schedule consist of whole cases', () => {
  assert.deepEqual(
    scheduleTails(schedule).map(({ actions }) => actions),
    [schedule.actions.slice(6), schedule.actions.slice(2)],
  );
});

test('the kinds of the injected faults are listed by check, without skipped ones', () => {
  const steps = schedule.actions.map((action, i) => ({
    kind: action.kind === 'check' ? 'Outcome' : 'Action',
    text: stepText(action),
    status: 'PASSED',
    endedMs: i,
  })) as StepResult[];
  const observations = [{ what: skippedStepObservationName, value: steps[2]!.text, text: '', atMs: 2 }];
  assert.deepEqual(scheduleProgressOf(schedule, { steps, observations, verdict: 'pass' }).injected, [
    ['killed'],
    ['damaged-store'],
    ['killed'],
  ]);
  const failed = steps.with(3, { ...steps[3]!, status: 'FAILED' });
  assert.deepEqual(scheduleProgressOf(schedule, { steps: failed, observations, verdict: 'fail' }).injected, [
    ['killed'],
    [],
  ]);
});
