import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test } from 'node:test';
import { runFolderOf } from '../conformance/finish.ts';
import { log } from '../conformance/screen.ts';
import { watchedScratch } from '../lab/machine/watcher.ts';
import { Notebook } from './notebook.ts';
import { renderOutcome } from './outcome.ts';
import { keepEvidence, playAll } from './play.ts';

test('a schedule with an upgrade in its middle is played, and each process is upgraded once', async () => {
  await using _scratch = await watchedScratch();
  const campaign = `test-campaign-${process.pid}`;
  const notebook = new Notebook(runFolderOf(campaign));
  try {
    const steps = [
      'every controller is upgraded',
      'every NameServer is upgraded',
      'every slave is upgraded',
      'the master and a slave are paused together for 300 ms',
      'the master is killed',
      'the old master is upgraded',
    ];
    const schedule = {
      group: '2 replicas under an embedded controller',
      settings: { allAckInSyncStateSet: 'true' },
      from: 'reference:new',
      acts: steps.map((step) => ({ at: null, step })),
    };
    const stage = { target: 'reference', profile: null, parallel: 1, seed: 1 };
    const screen = log(() => undefined);
    const plays = await playAll([schedule], { ...stage, campaign, stop: new AbortController().signal, screen });
    notebook.add(plays);
    keepEvidence(plays);
    const { observations, failure } = plays[0]!.scenario;
    const count = (name: string) => observations.filter(({ what }) => what === name).length;
    // The NameServer goes with its controller, and nobody terminates a broker that was killed.
    assert.deepEqual(['upgraded', 'terminated', 'paused'].map(count), [3, 2, 2], JSON.stringify(observations));
    assert.equal(notebook.played[0]?.masters.length, 2);
    assert.match(renderOutcome(notebook), /^1 schedule played: 0 violations found\./, failure ?? '');
  } finally {
    rmSync(notebook.folder, { recursive: true });
  }
});
