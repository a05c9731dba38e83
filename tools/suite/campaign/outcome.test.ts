import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { CampaignFinding, JournalEntry } from './journal.ts';
import { campaignExitCode } from './outcome.ts';

const entries = (...verdicts: JournalEntry['verdict'][]) => verdicts.map((verdict) => ({ verdict }) as JournalEntry);

test('a campaign without any conclusive run exits with code 2', () => {
  const codes = [entries(), entries('inconclusive', 'unsupported'), entries('inconclusive', 'pass')].map((all) =>
    campaignExitCode({ entries: all, findings: [] }),
  );
  assert.deepEqual(codes, [2, 2, 0]);
  assert.equal(campaignExitCode({ entries: entries('fail'), findings: [{} as CampaignFinding] }), 1);
});

test('neither a schedule without a fault nor a failure after artificial damage is a result', () => {
  const empty = [
    { verdict: 'pass', faults: 0 },
    { verdict: 'fail', faults: 2, cause: { isArtificial: true } },
  ] as JournalEntry[];
  assert.equal(campaignExitCode({ entries: empty, findings: [] }), 2);
});
