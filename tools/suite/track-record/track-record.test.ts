import assert from 'node:assert/strict';
import { test } from 'node:test';
import { satisfies } from 'semver';
import { dir } from 'tmp-promise';
import { assertSupported } from '../../lab/targets/support.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { evidenceOf, evidenceText } from '../../model/known-issues/evidence.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { recordedRuns, recordRun } from '../../model/known-issues/track-record.ts';
import { scenariosWithId } from '../report/scenarios/scenario-ids.ts';
import type { ScenarioResult } from '../report/types.ts';
import { plannedRuns } from './pairs.ts';
import { outcomeOf } from './run.ts';

const releasesOf = async (asked: string, ...missing: readonly string[]) =>
  (await plannedRuns(asked, async (release) => !missing.includes(release))).map(({ release }) => release);

test('an issue runs on the newest affected and the first fixed release that are available', async () => {
  assert.deepEqual(await releasesOf('messages-share-queue-offset'), ['5.1.4', '5.2.0']);
  assert.deepEqual(await releasesOf('messages-share-queue-offset', '5.1.4', '5.2.0'), ['5.1.3', '5.3.0']);
  assert.deepEqual(await releasesOf('messages-share-queue-offset@5.1.1'), ['5.1.1']);
  await assert.rejects(releasesOf('messages-share-queue-ofset'), /Did you mean.*messages-share-queue-offset/);
  await assert.rejects(releasesOf('messages-share-queue-offset@5.9'), /not a release/);
});

test("each issue's proof scenario is supported on the release that must reproduce it", async () => {
  for (const { id, proof } of knownIssues().filter(({ upstream }) => upstream !== undefined)) {
    if (proof === undefined) continue;
    const { tags } = scenariosWithId(proof.scenario)[0]!;
    const [release] = await releasesOf(id);
    assert.doesNotThrow(() => assertSupported(parseTargets(`apache:${release},reference:old`), tags), id);
  }
});

test('only a failure that was credited to the issue reproduces it', () => {
  const outcome = (result: Partial<ScenarioResult>) => {
    const plain = { observations: [], steps: [], broken: [], failure: null, deviation: null };
    return outcomeOf('one', [
      { ...plain, verdict: 'pass' },
      { ...plain, ...result },
    ] as unknown as ScenarioResult[]).outcome;
  };
  assert.equal(outcome({ verdict: 'pass' }), 'passed');
  assert.equal(outcome({ verdict: 'deviates', knownIssue: 'one', deviation: 'One.' }), 'reproduced');
  assert.equal(outcome({ verdict: 'deviates', knownIssue: 'other', deviation: 'Other.' }), 'failed');
});

test("recorded runs accumulate and determine an issue's evidence level", async (t) => {
  const folder = await dir({ unsafeCleanup: true });
  t.after(() => folder.cleanup());
  const text = (...seen: string[]) => evidenceText(evidenceOf({ id: 'one', seen }, recordedRuns('one', folder.path)));
  recordRun('one', { release: '5.3.3', date: '2026-01-01', outcome: 'passed' }, folder.path);
  assert.equal(text(), 'found in the source code, not reproduced');
  assert.equal(text('5.5.0'), 'observed on 5.5.0');
  recordRun('one', { release: '5.1.4', date: '2026-01-01', outcome: 'reproduced' }, folder.path);
  assert.equal(text('5.5.0'), 'reproduced on 5.1.4');
  assert.equal(recordedRuns('one', folder.path).length, 2);
});

test('an issue was reproduced only on releases that it affects', () => {
  for (const issue of knownIssues())
    for (const release of evidenceOf(issue).releases) assert.ok(satisfies(release, issue.affected), issue.id);
});
