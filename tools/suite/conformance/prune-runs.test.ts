import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { cucumberMessagesFile } from '../report/messages.ts';
import { pruneRuns } from './prune-runs.ts';
import { writeResultsMarker } from '../../lab/machine/results-marker.ts';
import { lockResultFolder } from '../../lab/machine/held-folder.ts';

test('pruning keeps named runs and the 20 most recently written unnamed runs', async () => {
  await using folder = await temporaryFolder();
  const add = (name: string, startedSeconds: number) => {
    const run = path.join(folder.path, name);
    mkdirSync(run);
    writeResultsMarker(run, null);
    writeFileSync(path.join(run, cucumberMessagesFile), '');
    for (const place of [path.join(run, cucumberMessagesFile), run]) utimesSync(place, startedSeconds, startedSeconds);
    return run;
  };
  const named = add('mine', 1);
  const long = add('2026-01-01T00-00-00-000Z-apache_5.3.3', 2);
  const short = Array.from({ length: 21 }, (_, i) => add(`2026-01-01T00-${10 + i}-00-000Z-reference`, 10 + i));
  utimesSync(path.join(long, cucumberMessagesFile), 100, 100);
  await pruneRuns(folder.path);
  assert.ok(existsSync(named) && existsSync(long));
  assert.deepEqual(short.map(existsSync), [false, false, ...Array(19).fill(true)]);
  assert.equal(readdirSync(folder.path).length, 1 + 20);
});

test("pruning spares the user's folders and files, and runs that are in use", async () => {
  await using folder = await temporaryFolder();
  const runs = Array.from({ length: 24 }, (_, i) => path.join(folder.path, `2026-01-01T00-${10 + i}-00-000Z-x`));
  for (const run of runs) mkdirSync(run);
  const [backup, annotated, used] = runs as [string, string, string];
  for (const run of runs.slice(1)) writeResultsMarker(run, null);
  for (const run of [backup, annotated]) writeFileSync(path.join(run, 'NOTES.txt'), 'mine');
  await using _held = await lockResultFolder(used);
  for (const [i, run] of runs.entries()) utimesSync(run, i + 1, i + 1);
  await pruneRuns(folder.path);
  assert.deepEqual(runs.slice(0, 5).map(existsSync), [true, true, true, false, true]);
});
