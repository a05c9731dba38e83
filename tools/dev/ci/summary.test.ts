import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JobVerdict } from './part.ts';
import { haveAllPartsPassed, summaryText } from './summary.ts';

const partOf = (...verdicts: JobVerdict[]) => ({
  name: 'part',
  skipped: null,
  replaced: [],
  jobs: verdicts.map((verdict) => ({ title: 'job', verdict, unpassed: [], skipped: [], seconds: 1, output: '' })),
});

test('a command passes only if every job passed', () => {
  assert.ok(haveAllPartsPassed([partOf('passed', 'passed')]));
  for (const verdict of ['failed', 'timed out', 'not set up', 'inconclusive', 'interrupted'] as const) {
    const results = [partOf('passed'), partOf('passed', verdict)];
    assert.equal(haveAllPartsPassed(results), false, verdict);
    assert.ok(summaryText(results, 1).includes(verdict.toUpperCase()), verdict);
  }
});
