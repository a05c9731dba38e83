import { test } from 'node:test';
import assert from 'node:assert/strict';
import type { RecordedResult } from '../../model/known-issues/recorded-results.ts';
import type { WorstPublishedResult } from './standing.ts';
import { changeFromBaseline } from './compare.ts';
import { simulatedIssuesOf } from '../../model/known-issues/simulated-issues.ts';

const passed = { scenario: 's', hash: 'h', verdict: 'pass' } as RecordedResult;
const change = (before: RecordedResult, now: RecordedResult) =>
  changeFromBaseline({ results: [before] } as unknown as WorstPublishedResult, now);
const losing = (more: Partial<RecordedResult>, count?: number): RecordedResult => ({
  ...passed,
  loss: 'yes',
  losses: [{ kind: 'message', count }],
  ...more,
});

test('a known loss may triple; above that it is in doubt, and a new failure if it grows a thousand times', () => {
  const known = (count: number) => losing({ verdict: 'deviates', issues: ['lone-master-acknowledges'] }, count);
  assert.deepEqual(
    [114, 3_427, 38_000].map((count) => change(known(38), known(count))),
    ['unchanged', 'larger-loss', 'new-failure'],
  );
});

test('an allowed loss is compared too', () => {
  assert.deepEqual(
    [335, 100_000].map((allowed) => change(passed, { ...passed, allowed })),
    ['unchanged', 'new-failure'],
  );
});

test('an unexplained loss is not excused by one of unknown size', () => {
  const unexplained = (count?: number) => losing({ verdict: 'fail', findings: ['f'] }, count);
  assert.equal(change(unexplained(), unexplained(100_000)), 'not-compared');
});

test('the next release inherits the issues that were seen in simulation', () => {
  assert.deepEqual(simulatedIssuesOf('5.5.2', []), simulatedIssuesOf('5.5.1', []));
});
