import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { violation } from '../../../lab/judge/history/ledger.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { SimulationRunner } from '../simulated/runner.ts';
import type { SimulatedRun } from '../simulated/simulate.ts';
import { BuildRuns } from './build-runs.ts';
import { gateCaseForCell } from './cell-case.ts';
import { BuildChanges } from './changes.ts';
import type { SymptomDifference } from './compare.ts';
import { clearestRun, findingLines } from './finding.ts';
import { gridCells } from './grid.ts';
import { inventoryOf, traceOf } from './inventory.fixture.ts';
import { RunCache } from './run-cache.ts';

test('a finding shows the case that is worse with the most seeds, and the run of it that is furthest from the baseline', () => {
  const difference = {
    symptom: 'losses',
    cases: ['one accident', 'every seed'],
    attempts: [4, 5, 6],
    samples: [
      { build: [0, 0, 900], baseline: [0, 0, 0] },
      { build: [9, 7, 1], baseline: [8, 0, 0] },
    ],
    chance: 0.001,
  };
  assert.deepEqual(clearestRun(difference), { name: 'every seed', attempt: 5, build: 7, baseline: 0 });
});

const name = 'all-ack pair / all in sync / the master is killed';
const cell = gridCells().get(name)!;
const schedule = cell.scheduleFor(1);

/** The finding and the page for a symptom in a run of the cell. */
async function findingOf(symptom: string, fields: Partial<SimulatedRun>) {
  await using source = await temporaryFolder();
  await using evidence = await temporaryFolder();
  const nothing = { violations: [], played: [], timeline: [], sends: [], brokenPromises: {} };
  const run = { ...nothing, schedule, endMs: 9_000, folder: source.path, ...fields };
  const cache = new RunCache();
  cache.set(name, 1, { symptoms: { [symptom]: 40 }, resembles: [], trace: traceOf([1, 0]) });
  const runs = new BuildRuns({
    cases: new Map([[name, gateCaseForCell(name, cell, { replay: (file) => `replay ${file}`, confirm: String })]]),
    runners: [{ run: async () => ({ run }) } as unknown as SimulationRunner],
    cache,
  });
  const samples = [{ build: [40], baseline: [2] }];
  const difference: SymptomDifference = { symptom, cases: [name], attempts: [1], samples, chance: 0.001 };
  const changes = new BuildChanges(inventoryOf({ 'p.A.run()V': 2, 'p.A.stop()V': 2 }), []);
  const options = { runs, changes, build: { target: 'apache:5.5.1' }, folder: evidence.path };
  const lines = await findingLines([difference, { ...difference, symptom: 'outages' }], options);
  return { text: lines.join('\n'), page: readFileSync(`${evidence.path}/report.html`, 'utf8') };
}

test('a finding has the failed step, what it expected and observed, the executed changes and a page', async () => {
  const violations = [violation('no-acknowledged-loss', '40 acknowledged messages are lost', [])];
  const played = [
    { action: schedule.actions[2]!, atMs: 1_000, isDone: true },
    { action: { kind: 'check', at: null }, atMs: 2_000, isDone: true, violations },
  ] as const;
  const { text, page } = await findingOf('no-acknowledged-loss', { violations, played });
  assert.match(text, /^no-acknowledged-loss: 40 against the baseline's 2[^]*Also worse: outages\./);
  assert.match(text, /Settings: .*allAckInSyncStateSet=true[^]*✓ When the master is killed\n {2}✗ Then /);
  assert.match(text, /Expected: no acknowledged message is lost\n +Observed: 40 acknowledged messages are lost\n/);
  assert.match(text, /executed:\n- p\.A\.run\nThe failure's page: \S+report\.html\n[^]*To replay it: replay /);
  assert.match(page, /40 acknowledged messages are lost[^]*executed: p\.A\.run\./);
});

test('a symptom that fails no check is shown with both counts', async () => {
  const { text } = await findingOf('repeated timer messages', {});
  assert.match(text, /✗ The final audit\n.*"repeated timer messages" is about 2.*\n.*has 40\n[^]*No check fails/);
});

test('a cluster that does not start fails its first step', async () => {
  const { text } = await findingOf('runs without a result', { startFailure: 'no broker became master' });
  assert.match(text, /✗ Given .*\n +Expected: the cluster starts\n +Observed: no broker became master/);
  assert.doesNotMatch(text, /No check fails/);
});
