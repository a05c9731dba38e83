import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeSimulatedRun } from './verdict.ts';

test('a run without a violation passes only with evidence for every required check and message', () => {
  const verdicts = [{}, { unproved: ['replica-log'] }, { unchecked: 1 }].map(
    (overrides) => judgeSimulatedRun({ violations: [], folder: '', ...overrides }, []).verdict,
  );
  assert.deepEqual(verdicts, ['pass', 'inconclusive', 'inconclusive']);
});
