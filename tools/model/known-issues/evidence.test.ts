import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { dir } from 'tmp-promise';
import { evidenceOf, evidenceText } from './evidence.ts';
import { type KnownIssue, knownIssues } from './known-issue.ts';
import { type RecordedResult, type RecordedRun, recordedRuns, recordRun } from './recorded-results.ts';
import { knownIssuesPage } from '../../dev/publish/known-issues-page.ts';
import { proofOutcomeOf } from './track-record.ts';

const issue = {
  id: 'one',
  role: 'broker',
  affected: '>=5.1.0 <=5.3.3',
  seen: [],
  fixed: null,
  references: [],
  proof: { scenario: 'proof' },
};
const runOn = (release: string, ...results: RecordedResult[]): RecordedRun => ({
  release,
  purpose: 'suite',
  started: '2026-01-01',
  results,
});
const credited = (scenario: string): RecordedResult => ({ scenario, verdict: 'deviates', issues: ['one'] });
const textOf = (runs: readonly RecordedRun[], changes: Partial<KnownIssue> = {}) =>
  evidenceText(evidenceOf({ ...issue, ...changes } as KnownIssue, runs));

test('an issue is reproduced by its own scenario, and observed in any other', () => {
  assert.equal(
    textOf([runOn('5.3.3', { scenario: 'proof', verdict: 'pass' })]),
    'found in the source code, not reproduced',
  );
  assert.equal(textOf([runOn('5.3.3', credited('proof-2'))], { seen: ['5.1.0'] }), 'observed on 5.1.0, 5.3.3');
  assert.equal(
    textOf([runOn('5.3.3', credited('proof/row')), runOn('5.1.4', credited('proof'))]),
    'reproduced on 5.1.4, 5.3.3',
  );
});

test('a run is no evidence for a release or role that it did not test, or against a stated doubt', () => {
  const run = runOn('5.3.3', credited('proof'));
  assert.match(
    textOf([
      { ...run, release: '5.5.1' },
      { ...run, role: 'controller' },
    ]),
    /not reproduced/,
  );
  assert.equal(textOf([run], { notReproduced: 'It fails after the fix too.' }), 'observed on 5.3.3');
});

test('a scenario that another issue ended neither reproduces an issue nor passes', () => {
  const outcome = (result: Partial<RecordedResult>) =>
    proofOutcomeOf('one', [
      { scenario: 'a', verdict: 'pass' },
      { scenario: 'b', verdict: 'pass', ...result },
    ]);
  assert.deepEqual(
    [{}, credited('b'), { noted: ['one'] }, { verdict: 'fail' as const }, { ...credited('b'), issues: ['two'] }].map(
      outcome,
    ),
    ['passed', 'reproduced', 'reproduced', 'failed', 'undecided'],
  );
});

test('runs accumulate, a run that is recorded again replaces itself, and a bad line is named', async (t) => {
  const folder = await dir({ unsafeCleanup: true });
  t.after(() => folder.cleanup());
  const first = runOn('5.3.3', credited('a'));
  const second = { ...runOn('5.3.3'), started: '2026-01-02T00:00:00Z' };
  const resumed = { ...second, results: [credited('b')] };
  for (const run of [first, second, resumed]) recordRun(run, folder.path);
  assert.deepEqual(recordedRuns(folder.path), [first, resumed]);
  appendFileSync(path.join(folder.path, '5.3.3.ndjson'), '{"scenario":"c"}\n');
  assert.throws(() => recordRun(first, folder.path), /5\.3\.3\.ndjson:6 /);
});

test('the list of known issues and the evidence agree on which issues are reproduced', () => {
  const rows = knownIssuesPage().split('\n');
  for (const issue of knownIssues()) {
    const row = rows.find((line) => line.includes(`<a id="${issue.id}">`)) ?? '';
    assert.equal(row.includes('| reproduced on '), evidenceOf(issue).level === 'reproduced', issue.id);
  }
});

test('an issue that was reported to Apache is confirmed only once Apache has fixed it', () => {
  const references = ['https://github.com/apache/rocketmq/issues/1'];
  assert.match(textOf([], { references, fixed: '5.3.4' }), /^confirmed by Apache's fix/);
  for (const changes of [{ references }, { fixed: '5.3.4' }]) assert.match(textOf([], changes), /^found in the source/);
});
