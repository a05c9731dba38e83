import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { runVerdict } from '../report/run-verdict.ts';
import { withAllowedLossFailed } from './allowed-loss.ts';

const counts = { acknowledged: 2_000, found: 459, lost: 0, deleted: 0, unchecked: 0, allowances: [] };
const knownFailing = { file: 'list', lines: { 'lone-master-acknowledges': 1 } };

test("the user's loss fails its scenario, whatever their settings allow and their list excuses", () => {
  const known = { ...scenarioWith('x'), verdict: 'deviates' as const, knownIssues: ['lone-master-acknowledges'] };
  for (const [allowed, stranded, lost] of [
    [1_541, 0, 1_541],
    [0, 7, 7],
    [0, 0, undefined],
  ] as const) {
    const result = withAllowedLossFailed({ ...known, messages: { ...counts, allowed } }, stranded);
    assert.equal(runVerdict({ scenarios: [result], knownFailing }).outcome, lost === undefined ? 'passed' : 'failed');
    assert.equal(result.loss?.parts[0]?.count, lost);
  }
});
