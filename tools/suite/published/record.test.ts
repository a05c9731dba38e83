import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeWithRerun } from '../conformance/verdict/confirm.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { failedStepWith } from '../report/fixture/failed.ts';
import { fixtureReport } from '../report/fixture/run.ts';
import type { RunReport } from '../report/types.ts';
import { publishableRun } from './publishable.ts';
import { compactResult } from './record.ts';
import { publishedReleases, worstResultsByScenario } from './standing.ts';
import { auditNotes } from '../../lab/run/notes.ts';

const passed = { ...scenarioWith('x'), commit: 'abc' };
const late = failedStepWith([{ check: 'routes' }]);
const publish = (fields: Partial<RunReport>) =>
  publishableRun(
    { ...fixtureReport([passed]), target: 'apache:5.5.1,apache:4.9.7', profile: 'tuned', ...fields },
    false,
  );

test('a run on changed or foreign servers, or from an unknown commit, is refused for that reason', () => {
  const cases: [Partial<RunReport>, RegExp][] = [
    [{ guest: 'reference' }, /only Apache releases/],
    [{ target: 'apache:5.5.1,reference:old' }, /only Apache releases/],
    [{ target: 'reference:new,apache:4.9.7' }, /only Apache releases/],
    [{ labDefect: 'X' }, /--lab-defect/],
    [{ fixes: ['x'] }, /--fixes/],
    [{ scenarios: [{ ...passed, id: undefined }] }, /not one of Switchlab's features/],
    [{ scenarios: [passed, { ...passed, commit: 'abc-dirty' }] }, /uncommitted/],
    [{ scenarios: [scenarioWith('x')] }, /git checkout/],
  ];
  for (const [fields, reason] of cases) assert.throws(() => publish(fields), reason);
});

test('a published run leaves out only the scenarios that never ended', () => {
  const { results, minutes } = publish({
    durationMs: 120_000,
    scenarios: [
      { ...passed, id: 'open', verdict: 'inconclusive' },
      { ...scenarioWith('never'), verdict: 'inconclusive', durationMs: 0 },
      { ...scenarioWith('unsupported'), verdict: 'unsupported', durationMs: 0 },
    ],
  });
  assert.deepEqual([results.map(({ scenario }) => scenario), minutes], [['open', 'unsupported'], 2]);
});

test('a record tells the known issues of the steps from those of the audit, and keeps the ending', () => {
  const credited = (...issues: string[]) => ({ ...late, credit: { isComplete: true, issues } });
  const note = (what: string, value: string) => ({ what, value, text: '', atMs: 0 });
  const record = compactResult({
    ...scenarioWith('x', credited('a'), { ...credited('a', 'b'), kind: 'Hook' }),
    verdict: 'deviates',
    releases: ['5.5.1'],
    knownIssues: ['a', 'b'],
    observations: [note(auditNotes.ending, 'killed'), note(auditNotes.knownIssue, 'c')],
  });
  assert.deepEqual(record, {
    scenario: 'x',
    releases: ['5.5.1'],
    verdict: 'deviates',
    steps: 'deviates',
    progress: { passed: 0, failed: [] },
    ending: 'killed',
    issues: ['a', 'b'],
    inAudit: ['b', 'c'],
    noted: ['c'],
    credited: ['violation routes @ audit', 'violation routes @ step 1'],
  });
});

test('a recorded failure names each violated check once, in a fixed order', () => {
  const violations = ['routes', 'contents', 'routes'].map((check) => ({ check }));
  assert.deepEqual(compactResult(scenarioWith('x', failedStepWith(violations))).findings, [
    'violation contents @ step 1',
    'violation routes @ step 1',
  ]);
});

test('one flaky run makes a published result depend on timing', () => {
  const flaky = publish({ scenarios: [{ ...mergeWithRerun(scenarioWith('x', late), passed), commit: 'abc' }] });
  assert.equal(worstResultsByScenario([publish({})]).get('x')!.dependsOnTiming, false);
  assert.equal(worstResultsByScenario([publish({}), flaky]).get('x')!.dependsOnTiming, true);
});

test('only runs of the suite count as the results of a release', () => {
  assert.deepEqual(publishedReleases([{ ...publish({}), purpose: 'proof' }]), []);
});
