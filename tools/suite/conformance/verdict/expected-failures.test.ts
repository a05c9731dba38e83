import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { KnownIssueFilter } from '../../../lab/audit/known-findings.ts';
import { preparePatchesAndRules } from '../../../lab/cluster/prepare-rules.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { type KnownFailingList, readKnownFailing } from '../../../model/known-issues/known-failing.ts';
import { catalogueEditionOf } from '../../../model/known-issues/editions.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { simulatedIssues } from '../../../model/known-issues/simulated-issues.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { buildIssuesOf, knownFailingText, knownFailingUpdateAdvice } from './expected-failures.ts';

const lone = 'lone-master-acknowledges';
const promoted = 'promoted-slave-reuses-queue-offsets';
const targets = parseTargets('apache:5.5.1');

async function read(content: string | Buffer): Promise<KnownFailingList> {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'list.txt');
  writeFileSync(file, content);
  return { ...readKnownFailing(file), file: 'list.txt' };
}

const reportOf = (result: Partial<ScenarioResult>, knownFailing?: KnownFailingList) => ({
  scenarios: [{ observations: [], ...result } as ScenarioResult],
  buildIssues: buildIssuesOf(targets, { labDefect: null, knownFailing }),
  knownFailing,
});

test('comments, a byte order mark and CRLF do not change the list', async () => {
  const text = `\uFEFF${lone}  # open\r\n\r\n  ${promoted}`;
  assert.deepEqual((await read(text)).lines, { [lone]: 1, [promoted]: 3 });
  await assert.rejects(read(Buffer.from(text, 'utf16le')), /UTF-16/);
});

test('a wrong or repeated line is rejected with its number, and is not quoted', async () => {
  await assert.rejects(read('\nlone-master-acknowledge'), /list\.txt:2 .*Did you mean.*lone-master-acknowledges/);
  await assert.rejects(read(`${lone}\n${lone}`), /list\.txt:2 repeats/);
  await assert.rejects(read('secretKey=hunter2'), ({ message }: Error) => !message.includes('hunter2'));
});

test('endings avoid the trigger of an issue unless the file or a patch rules it out', async () => {
  const avoids = async (knownFailing?: KnownFailingList, patches?: string[]) => {
    await preparePatchesAndRules([{ ...targets.new, patches }], { labDefect: null, knownFailing });
    return new KnownIssueFilter({ brokers: [targets.new], evidenceFolder: '' }).avoids('disconnected-master');
  };
  assert.deepEqual([await avoids(await read('')), await avoids(await read(lone), [lone])], [false, false]);
  assert.deepEqual([await avoids(await read(lone)), await avoids()], [true, true]);
});

test('a run lists the issues that can show in its scenarios, except those that it has disproved', async () => {
  const listed = async (result: Partial<ScenarioResult>) => {
    const { lines } = await read(knownFailingText(reportOf(result)));
    return [lone, promoted].filter((id) => id in lines);
  };
  assert.deepEqual(await listed({ id: 'other' }), [lone]);
  assert.deepEqual(await listed({ id: 'fixed-slave-promoted', knownIssues: [promoted] }), [lone, promoted]);
  assert.deepEqual(await listed({ id: 'fixed-slave-promoted', absentIssues: [promoted] }), [lone]);
});

test('a line is outdated if its issue no longer shows, or is not in the release', async () => {
  const file = await read(`${lone}\n${promoted}\nmessages-share-queue-offset`);
  const lines = knownFailingUpdateAdvice(reportOf({ absentIssues: [promoted] }, file));
  assert.match(lines.join('\n'), /^list\.txt:2: .* no longer shows.*\nlist\.txt:3: .* does not apply.*$/);
});

test('a list rules out only the issues that were known when it was written', async () => {
  const newer = 'shorter-log-leads';
  const kept = async (text: string) => {
    const { buildIssues } = reportOf({}, await read(text));
    return [promoted, newer].filter((id) => buildIssues!.includes(id));
  };
  assert.deepEqual(await kept(lone), [newer]);
  assert.deepEqual(await kept('rocksdb-timers-dropped'), []);
  assert.deepEqual(await kept(knownFailingText(reportOf({})).replaceAll(/^[^#].*/gm, '')), []);
  assert.match(
    knownFailingUpdateAdvice(reportOf({ knownIssues: [newer] }, await read(lone))).join(),
    /is older than .* shorter-log/,
  );
});

test('the first edition of the catalogue does not grow', () => {
  const ids = new Set([...knownIssues(), ...simulatedIssues()].map(({ id }) => id));
  assert.equal(
    [...ids].filter((id) => catalogueEditionOf(id) === 1).length,
    183,
    'add the new issue to matrix/issue-catalogue.yaml',
  );
});
