import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scenariosWithId } from '../../report/scenarios/scenario-ids.ts';
import { verdictReasonText } from '../../report/verdict.ts';
import { runViolationAttempts } from './attempts.ts';
import { runViolations } from './run-violations.ts';
import { allViolations } from './violation.ts';

const violationNamed = (wanted: string) => allViolations().find(({ name }) => name === wanted)!;

test('a generated and a written violation are detected in one run, and the probes alone change nothing', async (t) => {
  const halved = violationNamed('syncBrokerMetadataPeriod/halved');
  const harmless = {
    ...violationNamed('CTL-DEP-09/serves-routes'),
    name: 'CTL-DEP-09/harmless',
    changes: halved.changes,
  };
  const violations = [halved, violationNamed('CTL-DEP-09/serves-routes'), harmless];
  const outcomes: string[] = [];
  for await (const batch of runViolations(violations, { seed: 1, parallel: 2, stop: t.signal }))
    outcomes.push(...batch.map(({ outcome }) => outcome));
  assert.deepEqual(outcomes, ['detected', 'detected', 'missed']);
});

test("an error in the audit is its own scenario's, and fails neither the next one nor a statement", async (t) => {
  const violation = violationNamed('CTL-CFG-05/embedded-controller-ignores-it');
  const attempts = ['learner-has-same-log', 'sends-ignore-learner'].map((id) => ({
    violation,
    scenario: scenariosWithId(id)[0]!,
  }));
  const results = await runViolationAttempts('audit-error', attempts, { seed: 1, parallel: 1, stop: t.signal });
  assert.equal(results.size, 2);
  for (const { scenario } of results.values()) {
    const ownSteps = scenario.steps.filter(({ kind }) => kind !== 'Hook');
    assert.deepEqual(new Set(ownSteps.map(({ status }) => status)), new Set(['PASSED']));
    assert.equal(scenario.verdict, 'inconclusive');
    assert.match(verdictReasonText(scenario), /controller/);
  }
});
