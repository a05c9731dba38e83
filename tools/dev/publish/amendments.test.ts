import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { recordedFailovers, recordFailovers } from '../../model/known-issues/failovers.ts';
import { recordLines } from '../../model/known-issues/record-lines.ts';
import { allRecordedRuns, recordRun } from '../../model/known-issues/recorded-results.ts';
import { amendPublishedRecord, amendmentsTable } from './amendments.ts';

const name = 'matrix/failovers.ndjson';
const started = '2026-01-01T00:00:00Z';
const events = [1, 2, 3].map((lost) => ({
  release: '5.5.1',
  layout: 'pair' as const,
  failure: 'master killed',
  lost,
  allowed: 0,
  stopped: 1,
  started,
  seed: 1,
}));

test('a retraction and a correction keep the record, are listed, and outlast publishing the run again', async () => {
  await using root = await temporaryFolder();
  const file = path.join(root.path, name);
  recordFailovers(events, file);
  const before = readFileSync(file, 'utf8');
  amendPublishedRecord(`${name}:1`, 'The lab stalled', undefined, root.path);
  amendPublishedRecord(`${name}:2`, 'Miscounted', '{"lost":7}', root.path);
  recordFailovers(events, file);
  assert.ok(readFileSync(file, 'utf8').startsWith(before));
  assert.deepEqual(
    recordedFailovers(file).map(({ lost }) => lost),
    [7, 3],
  );
  assert.match(
    amendmentsTable(root.path).join('\n'),
    /1 \| Retracted: The lab stalled.*\n.*2 \| Corrected: Miscounted/,
  );
  writeFileSync(file, readFileSync(file, 'utf8').replace(/.*\n/, ''));
  assert.throws(() => recordLines(file), /ndjson:3 .*not on line 1/);
});

test('an amendment without a record, a reason or valid fields changes nothing', async () => {
  await using root = await temporaryFolder();
  const file = path.join(root.path, name);
  recordFailovers(events, file);
  const before = readFileSync(file, 'utf8');
  for (const place of [name, `${name}:9`, 'README.md:1'])
    assert.throws(() => amendPublishedRecord(place, 'x', undefined, root.path), /not the line of a result/);
  assert.throws(() => amendPublishedRecord(`${name}:1`, ' ', undefined, root.path), /reason/);
  for (const json of ['{', '{}', 'null', '{"lots":1}', '{"lost":"few"}'])
    assert.throws(() => amendPublishedRecord(`${name}:1`, 'x', json, root.path), /ndjson:1 is not a valid/);
  assert.equal(readFileSync(file, 'utf8'), before);
});

test('publishing a resumed run only appends, whatever became of its results', async () => {
  await using folder = await temporaryFolder();
  let before = '';
  for (const verdict of ['fail', 'deviates', 'deviates', 'fail'] as const) {
    const run = { release: '5.5.1', purpose: 'suite', started, results: [{ scenario: 'a', verdict }] } as const;
    recordRun(run, folder.path);
    assert.deepEqual(allRecordedRuns(folder.path), [run]);
    const text = readFileSync(path.join(folder.path, '5.5.1.ndjson'), 'utf8');
    assert.ok(text.startsWith(before));
    before = text;
  }
});
