import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test } from 'node:test';
import { seededRandom } from '../../reference-impl/base/random.ts';
import { runFolderOf } from '../conformance/finish.ts';
import { log } from '../conformance/screen.ts';
import { watchedScratch } from '../lab/machine/watcher.ts';
import { drawSchedule } from './draw.ts';
import { Notebook } from './notebook.ts';
import { renderOutcome } from './outcome.ts';
import { keepEvidence, playAll } from './play.ts';

test('a schedule is drawn, played and noted', async () => {
  await using _scratch = await watchedScratch();
  const campaign = `test-campaign-${process.pid}`;
  const notebook = new Notebook(runFolderOf(campaign));
  try {
    const schedule = { ...drawSchedule(seededRandom(1), () => 1), acts: [{ at: null, step: 'the master is killed' }] };
    const stage = { target: 'reference', profile: null, parallel: 1, seed: 1 };
    const screen = log(() => undefined);
    const plays = await playAll([schedule], { ...stage, campaign, stop: new AbortController().signal, screen });
    notebook.add(plays);
    keepEvidence(plays);
    assert.deepEqual(new Notebook(notebook.folder).played, notebook.played);
    assert.equal(notebook.played[0]?.masters.length, 1);
    assert.match(renderOutcome(notebook), /^1 schedule played: 0 violations found\./);
  } finally {
    rmSync(notebook.folder, { recursive: true });
  }
});
