import assert from 'node:assert/strict';
import { test } from 'node:test';
import { verdictOf } from './verdict.ts';

test('a run without a violation passes only with evidence for every required check and message', () => {
  const verdicts = [{}, { unproved: ['replica-log'] }, { unchecked: 1 }].map(
    (own) => verdictOf({ violations: [], folder: '', ...own }, []).verdict,
  );
  assert.deepEqual(verdicts, ['pass', 'inconclusive', 'inconclusive']);
});
