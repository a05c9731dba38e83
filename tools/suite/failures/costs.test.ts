import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ScenarioResult } from '../report/types.ts';
import { failureCostOf, lossPeriodsOf } from './costs.ts';
import type { FailureRow } from './rows.ts';

test('a loss is a period for each kind of producer', () => {
  const sends = [
    { producer: 'pinned', sentMs: 1_000, answeredMs: 1_005 },
    { producer: 'pinned', sentMs: 25_990, answeredMs: 26_000 },
    { producer: 'main', sentMs: 2_000, answeredMs: 2_100 },
  ];
  assert.deepEqual(lossPeriodsOf(sends), [
    { producer: 'stale route', lost: 2, ms: 25_000 },
    { producer: 'current route', lost: 1, ms: 100 },
  ]);
});

test('a known issue explains a loss only if it explains every failed step', () => {
  const row = { writesContinue: 'yes', stoppedMs: 9, loss: 'yes', lostMessages: 4, remedies: ['See the report.'] };
  const costOf = (verdict: ScenarioResult['verdict'], isComplete: boolean) => {
    const step = { kind: 'Then', text: 'counted', status: 'FAILED', credit: { issues: ['lone'], isComplete } };
    const messages = { acknowledged: 9, lost: 4, allowed: 0 };
    const result = { verdict, steps: [step], observations: [], broken: [], messages, knownIssues: ['lone', 'probe'] };
    const history = { acknowledged: new Set<string>(), readings: [] };
    return failureCostOf(row as unknown as FailureRow, result as unknown as ScenarioResult, history);
  };
  const explained = { hasProtectedLoss: true, knownIssues: ['lone'], auditIssues: ['probe'], reason: null };
  assert.partialDeepStrictEqual(costOf('deviates', true), explained);
  for (const verdict of ['fail', 'inconclusive'] as const) assert.deepEqual(costOf(verdict, false).knownIssues, []);
  assert.notDeepEqual(costOf('fail', false).unexplained, []);
});
