import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { hasBytemanRules, hasOutdatedPatches } from '../../model/known-issues/builds.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { selectPatches, seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import { simulatedIssues } from '../../model/known-issues/simulated-issues.ts';
import { patchedIssues, ruledOutIssues, patchSeriesDigest } from './build-issues.ts';
import { bytemanFixFile, fixFilesFor, fixIds, bytemanFixIds, selectFixes } from './fixes.ts';
import { parseTargets } from './targets.ts';

const select = (asked: string | true, target: string) => selectFixes(asked, parseTargets(target).all);
const since54 = 'lone-master-acknowledges';

test('every fix is named after an issue', () => {
  const issues = [...knownIssues(), ...simulatedIssues()].map(({ id }) => id);
  for (const id of fixIds()) assert.ok(issues.includes(id), id);
});

test('without ids, the fixes of the issues that the release has are selected', () => {
  assert.deepEqual(select(true, 'apache:5.5.1'), fixIds());
  assert.ok(!select(true, 'apache:5.3.3').includes(since54));
  assert.deepEqual(select(`${since54}, ${since54}`, 'apache:5.5.1'), [since54]);
});

test('rules are used only where no patch applies', () => {
  const fixes = [since54, 'learner-becomes-master', 'acting-master-drops-timers'];
  assert.deepEqual(fixFilesFor(parseTargets('apache:5.5.1').new, fixes), [
    bytemanFixFile('acting-master-drops-timers'),
  ]);
  assert.deepEqual(fixFilesFor(parseTargets('apache:5.5.0').new, fixes), fixes.map(bytemanFixFile));
  assert.throws(() => select('recopied-log-not-queued', 'apache:5.3.3'), /is a source patch/);
});

test('a fix that does not exist, or that would change nothing, is rejected', () => {
  assert.throws(() => select('lone-master-acknowledge', 'apache:5.5.1'), /Did you mean.*lone-master-acknowledges/);
  assert.throws(() => select(since54, 'apache:5.3.3'), /does not affect apache:5\.3\.3/);
  assert.throws(() => select(true, 'reference'), /No fix applies to reference/);
});

test('"patches" selects the whole series and no rules, and only where the series applies', () => {
  const target = parseTargets('apache:5.5.1').new;
  const fixes = select('patches', 'apache:5.5.1');
  assert.deepEqual(fixFilesFor(target, fixes), []);
  assert.equal(patchSeriesDigest(target, { fixes }), seriesDigest());
  assert.notEqual(patchSeriesDigest(target, { fixes: [since54] }), seriesDigest());
  assert.throws(() => select('patches', 'apache:5.5.0'), /needs --target 5\.5\.1/);
});

test('the whole series rules out the issues of its patches, also simulated ones, and can be published', () => {
  const target = parseTargets('apache:5.5.1').new;
  const fixes = select('patches', 'apache:5.5.1');
  const patches = patchedIssues([target], { fixes });
  const build = { release: '5.5.1', fixes, patches, series: patchSeriesDigest(target, { fixes }) };
  assert.deepEqual([fixFilesFor(target, fixes), hasBytemanRules(build), hasOutdatedPatches(build)], [[], false, false]);
  for (const id of ['recopied-log-not-queued', 'split-handshake-loses-slave-id'])
    assert.ok(ruledOutIssues([target], { fixes }).includes(id), id);
  const issues = new Set([...knownIssues(), ...simulatedIssues()].map(({ id }) => id));
  for (const id of patches) assert.ok(issues.has(id), id);
});

test('a patch brings those that it needs or shares an issue with, and no others', () => {
  const numbersOf = (id: string) => selectPatches([id]).map(({ number }) => number);
  assert.deepEqual(numbersOf('queue-rebuild-covers-ten-files'), [27, 28, 29]);
  assert.deepEqual(numbersOf('truncated-messages-come-back'), [2, 3, 24, 25, 26]);
  assert.deepEqual([since54, 'replaced-master-skips-its-slaves'].map(numbersOf), [[1], [4]]);
});

test('each line of needs.txt names two patches', () => {
  const lines = readFileSync(path.join(projectRoot, 'matrix/fixes/needs.txt'), 'utf8').match(/^[^#\n].*/gm)!;
  const isPatch = (word: string) => sourcePatches().some(({ name }) => name === word);
  for (const line of lines) assert.deepEqual(line.split(' ').map(isPatch), [true, true], line);
});

test('every issue with rules has an analysis', () => {
  for (const id of bytemanFixIds()) assert.ok(knownIssues().find((issue) => issue.id === id)?.analysis, id);
});

test('an old release beside 5.5.1 gets no rules with "patches", and otherwise those that match its code', () => {
  const targets = 'apache:5.5.1,apache:4.9.7';
  const rulesAfter = (asked: string | true) => fixFilesFor(parseTargets(targets).old, select(asked, targets));
  const matching = 'oversized-message-acknowledged';
  const other = 'sent-back-message-not-replicated';
  assert.deepEqual(['patches', select('patches', targets).join(), other].flatMap(rulesAfter), []);
  assert.deepEqual(rulesAfter(matching), [bytemanFixFile(matching)]);
  assert.deepEqual(
    [matching, other].map((id) => rulesAfter(true).includes(bytemanFixFile(id))),
    [true, false],
  );
});
