import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertSupported } from '../../lab/targets/support.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { selectPatches, seriesDigest } from '../../model/known-issues/patches.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { scenariosWithId } from '../report/scenarios/scenario-ids.ts';
import { fixesToProve, plannedFixRuns, planProofRuns } from './pairs.ts';
import { isAsExpected } from './run.ts';

const releasesOf = async (asked: string, ...missing: readonly string[]) =>
  (await planProofRuns(asked, async (release) => !missing.includes(release))).map(({ release }) => release);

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

test('a fix is tested three times with and without it, and only runs with exactly those fixes count', () => {
  const id = 'waiting-sends-acknowledged-after-truncation';
  const hiding = 'lone-master-acknowledges';
  const run = (verdict: 'pass' | 'inconclusive', ...fixes: string[]): RecordedRun => ({
    release: '5.5.1',
    purpose: 'proof',
    started: '2026-01-01',
    fixes,
    patches: fixes,
    series: seriesDigest(selectPatches(fixes)),
    results: [{ scenario: 'master-returns-while-sends-wait', verdict }],
  });
  const recorded = [run('pass', id, hiding), run('inconclusive', id, hiding), run('pass', id)];
  const planned = plannedFixRuns(id, [...recorded, { ...recorded[0]!, series: 'earlier' }]);
  assert.deepEqual(
    planned.map(({ fixes }) => fixes),
    [[hiding], [hiding], [hiding], [hiding, id], [hiding, id]],
  );
  assert.deepEqual(
    planned.map((run) => isAsExpected(run, 'passed')),
    [false, false, false, true, true],
  );
});

test('a fix without a scenario stops a proof only if the user named it', () => {
  const id = 'emptied-epoch-file-stops-broker';
  for (const { ids, unprovable } of [fixesToProve(true), fixesToProve('patches')]) {
    assert.ok(unprovable.includes(id) && unprovable.includes('split-handshake-loses-slave-id'));
    assert.ok(ids.includes('lone-master-acknowledges'));
    for (const id of ids) assert.equal(plannedFixRuns(id, []).length, 6);
  }
  assert.throws(() => plannedFixRuns(fixesToProve(id).ids[0]!), /has no scenario/);
});
