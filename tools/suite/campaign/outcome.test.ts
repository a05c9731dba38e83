import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exitCodeOf } from '../../base/verdict.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { failedStepWith } from '../report/fixture/failed.ts';
import type { ScenarioResult } from '../report/types.ts';
import { scenarioFailureCause } from './cause.ts';
import { type CampaignFinding, type CampaignJournal, journalCheckResults, type JournalEntry } from './journal.ts';
import { campaignSummary } from './outcome.ts';
import { type CompleteJournalEntry, searchFigures } from './search-record.ts';
import { type CampaignTerms, campaignVerdict } from './verdict.ts';

const campaignExitCode = (journal: Pick<CampaignJournal, 'entries' | 'findings'>, terms?: CampaignTerms) =>
  exitCodeOf(campaignVerdict({ ...journal, reruns: [] }, terms));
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

const late = failedStepWith([{ check: 'pop-delivered', count: 40, dependsOnTiming: true }], 'ConditionFailure', true);
const progress = {
  schedule: { actions: [], settings: {} },
  injected: [['killed']],
  faults: 1,
  cases: [],
  startedMs: 0,
  endedMs: 1,
};
const entryOf = (scenario: ScenarioResult) =>
  ({
    ...progress,
    verdict: scenario.verdict,
    cause: scenarioFailureCause(scenario),
    ...journalCheckResults(scenario),
  }) as unknown as CompleteJournalEntry;
const afterPass = (...others: JournalEntry[]) =>
  ({
    entries: [entryOf(scenarioWith('x')), ...others],
    findings: [],
    reruns: [],
    folder: '.',
  }) as unknown as CampaignJournal;

test('messages that were missing on a busy machine are named and give exit code 2, also from an old journal', () => {
  const entry = { ...entryOf(scenarioWith('x', late)), evidence: 'run-2' };
  for (const variant of [entry, { ...entry, missing: undefined, failed: undefined }]) {
    const journal = afterPass(...Array.from({ length: 9 }, () => variant));
    assert.equal(campaignExitCode(journal), 2);
    assert.match(
      campaignSummary(journal, campaignVerdict(journal)).evidence!.join('\n'),
      /Messages were missing in 9 schedules.*\n.*run-2/,
    );
  }
});

test('a known issue accounts only for the missing messages of the step that it explains', () => {
  const known = { ...failedStepWith([{ check: 'no-acknowledged-loss' }]), credit: { issues: ['x'], isComplete: true } };
  const codeOf = (...steps: ScenarioResult['steps']) =>
    campaignExitCode(afterPass(entryOf({ ...scenarioWith('x', ...steps), verdict: 'deviates', deviation: 'x' })), {
      knownFailing: { file: '', lines: { x: 1 } },
    });
  assert.deepEqual([codeOf(known), codeOf(known, late)], [0, 2]);
});

test('a certain loss fails a campaign, although its schedule was inconclusive', () => {
  const entry = { ...entryOf(scenarioWith('x', late)), loss: 'yes' as const };
  assert.equal(campaignExitCode(afterPass(entry)), 1);
});

test('a baseline excuses known issues, but not more losses than its own', () => {
  const known = { ...entryOf(scenarioWith('x')), cause: { text: 'x', isKnown: true }, knownIssues: ['x'] };
  const withLosses = (build: number, baseline: number) => ({
    ...known,
    simulated: { build: '', loneLosses: { build, baseline } },
  });
  const codeOf = (...others: JournalEntry[]) => campaignExitCode(afterPass(...others), { hasBaseline: true });
  assert.deepEqual([codeOf(known), codeOf(withLosses(1, 0)), codeOf(withLosses(1, 0), withLosses(0, 1))], [0, 2, 0]);
});

test("a search's record has each failed check and the allowed losses, unless its journal lacks them", () => {
  const entry = {
    ...entryOf(scenarioWith('x', failedStepWith([{ check: 'replica-log', id: 'differs' }]))),
    allowed: 51,
  };
  const { failures, allowed } = searchFigures([entry]);
  assert.deepEqual(
    [failures, allowed],
    [[{ after: ['killed'], failed: ['replica-log differs'], issues: [], diverged: true }], 51],
  );
  assert.equal(searchFigures([entry, { ...entry, allowed: undefined }]).allowed, 'unknown');
});
