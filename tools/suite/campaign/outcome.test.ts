import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Finding, JournalEntry } from './journal.ts';
import { exitCodeOf } from './outcome.ts';

const entries = (...verdicts: JournalEntry['verdict'][]) => verdicts.map((verdict) => ({ verdict }) as JournalEntry);

test('a campaign without any conclusive run exits with code 2', () => {
  const codes = [entries(), entries('inconclusive', 'unsupported'), entries('inconclusive', 'pass')].map((all) =>
    exitCodeOf({ entries: all, findings: [] }),
  );
  assert.deepEqual(codes, [2, 2, 0]);
  assert.equal(exitCodeOf({ entries: entries('fail'), findings: [{} as Finding] }), 1);
});
