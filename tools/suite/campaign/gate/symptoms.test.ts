import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failedStepWith } from '../../report/fixture/failed.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { repeatsByKind } from '../simulated/repeats.ts';
import type { SimulatedRun } from '../simulated/simulate.ts';
import { isEqualRun, isFarWorse, observationOfRun, observationOfScenario } from './symptoms.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

const clean = {
  violations: [],
  allowed: 0,
  repeated: {},
  brokenPromises: {},
  schedule: { actions: [] },
  played: [],
  sends: [],
};
const runWith = (fields: object = {}) => ({ ...clean, ...fields }) as unknown as SimulatedRun;

test('a clean run has no symptoms', () => {
  assert.deepEqual(observationOfRun({ run: runWith() }), { symptoms: {}, resembles: [] });
});

test('losses count even if they match a known issue, or the settings allow them', () => {
  const loss = (count?: number) => ({ check: 'no-acknowledged-loss', count });
  const run = runWith({ violations: [loss(3), loss()], explainedViolations: [loss(10)], allowed: 7 });
  assert.deepEqual(observationOfRun({ run, knownIssues: ['lone-master-acknowledges'] }), {
    symptoms: { 'no-acknowledged-loss': 14, 'messages lost as the settings allow': 7 },
    resembles: ['lone-master-acknowledges'],
    lost: { 'no-acknowledged-loss': 4 },
  });
});

test('the ids of a check are counted together, and each alone', () => {
  const violations = ['behind', 'differs'].map((id) => ({ check: 'replica-queues', id }));
  assert.deepEqual(observationOfRun({ run: runWith({ violations }) }).symptoms, {
    'replica-queues': 2,
    'replica-queues (behind)': 1,
    'replica-queues (differs)': 1,
  });
});

test('repeats of one kind are not hidden by those of another', () => {
  const sends = [{ key: 'a' }, { key: 't', kind: 'timer' }] as const;
  const symptomsOf = (timers: number) => {
    const repeated = repeatsByKind([...'a'.repeat(51).split(''), ...'t'.repeat(timers).split('')], sends);
    return observationOfRun({ run: runWith({ repeated }) }).symptoms;
  };
  const worse = Object.entries(symptomsOf(35)).filter(([symptom, count]) =>
    isFarWorse(symptom, [{ build: [count], baseline: [symptomsOf(2)[symptom]!] }]),
  );
  assert.deepEqual(worse, [['repeated timer messages', 35]]);
});

test('runs are equal only if both their digests and their symptoms are', () => {
  const run = { symptoms: { lost: 1 }, resembles: [], trace: { digest: 'a', executed: '' } };
  assert.ok(isEqualRun(run, { ...run }));
  assert.ok(!isEqualRun(run, { ...run, symptoms: {} }));
  assert.ok(!isEqualRun(run, { ...run, trace: { digest: 'b', executed: '' } }));
  assert.ok(!isEqualRun({ ...run, trace: undefined }, { ...run, trace: undefined }));
});

test('a run that crashed or missed its state is a symptom, and not a clean run', () => {
  const common = { symptoms: { 'runs without a result': 1 }, resembles: [] };
  assert.deepEqual(observationOfRun({ run: runWith() }, 'missed'), { ...common, untested: 'missed' });
  assert.deepEqual(observationOfRun({ error: 'crashed\n  at main' }), {
    ...common,
    untested: 'crashed',
    hasError: true,
  });
});

const scenarioWith = (fields: object, explainedViolations: readonly { check: 'replies' }[] = []) =>
  observationOfScenario({ verdict: 'pass', steps: [], observations: [], ...fields } as unknown as ScenarioResult, {
    explainedViolations,
    repeated: {},
    trace: { digest: '', executed: '' },
  });

test('what the final audit sets aside is a symptom, and resembles its known issue', () => {
  const observations = [{ what: auditNotes.knownIssue, value: 'replies-lost-after-reconnect' }];
  const { symptoms, resembles } = scenarioWith({ observations }, [{ check: 'replies' }]);
  assert.deepEqual(symptoms, { replies: 1 });
  assert.deepEqual(resembles, ['replies-lost-after-reconnect']);
});

test('a scenario that missed its situation can be cached, unlike one with another error', () => {
  const hasError = (id: string) =>
    scenarioWith({ steps: [failedStepWith({ kind: 'error', id, message: '' })] }).hasError;
  assert.equal(hasError('situation'), undefined);
  assert.equal(hasError('full-disk-of-the-lab'), true);
});
