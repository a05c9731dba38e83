import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { withEnv } from '../../base/with-env.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { TestJob } from './part.ts';
import { labDefectJob, plantedDefectJob, scenarioPart } from './scenario-jobs.ts';

const startedMs = 1_000;

/** Evaluates a job whose folder `run` has this report, or none. */
async function evaluate(job: TestJob, run: string, exitCode: number, report: object | null) {
  await using folder = await temporaryFolder();
  mkdirSync(path.join(folder.path, run));
  if (report !== null)
    writeFileSync(path.join(folder.path, run, 'report.json'), JSON.stringify({ startedMs, ...report }));
  return await withEnv({ SWITCHLAB_OUTPUT: folder.path }, async () => job.evaluate!(exitCode, '', startedMs));
}

test('a lab defect is detected only if this run failed the expected step, and not if the program crashed', async () => {
  const job = labDefectJob('X', { scenario: 'x', step: 'nothing is lost' });
  const failing = (text: string) => ({ scenarios: [{ steps: [{ text, verdict: 'fail' }] }] });
  for (const [exitCode, report, verdict] of [
    [1, null, 'failed'],
    [2, null, 'failed'],
    [2, { scenarios: [] }, 'inconclusive'],
    [1, { ...failing('nothing is lost'), startedMs: 0 }, 'failed'],
    [1, failing('the group is online'), 'failed'],
    [0, failing('nothing is lost'), 'failed'],
    [1, failing('nothing is lost'), 'passed'],
  ] as const)
    assert.deepEqual(await evaluate(job, 'test-defect-X', exitCode, report), { verdict });
});

test('scenarios get another attempt only if this run was complete and none of them failed', async () => {
  const part = scenarioPart({ name: 'x', title: 'x', items: ['features'], weight: 1 });
  const open = { id: 'open', verdict: 'inconclusive' };
  const passed = { id: 'passed', verdict: 'pass' };
  for (const [exitCode, report, ...expected] of [
    [0, { scenarios: [passed] }, 'passed', []],
    [2, { scenarios: [passed, open] }, 'inconclusive', ['open']],
    [2, { scenarios: [open], startedMs: 0 }, 'failed', undefined],
    [2, { scenarios: [open], left: 5 }, 'failed', undefined],
    [
      2,
      { scenarios: [{ ...open, loss: { answer: 'unknown', parts: [{ kind: 'message', count: 40 }] } }] },
      'failed',
      ['open'],
    ],
    [2, { scenarios: [{ ...open, runs: [{ verdict: 'fail' }, { verdict: 'pass' }] }] }, 'failed', ['open']],
    [3, null, 'not set up', undefined],
  ] as const) {
    const { verdict, unpassed } = await evaluate(part.jobs(part.items)[0]!, 'test-x', exitCode, report);
    assert.deepEqual([verdict, unpassed], expected);
  }
});

test('a scenario that must detect a known issue passes with exactly that issue, and excuses no other scenario', async () => {
  const part = scenarioPart({
    name: 'x',
    title: 'x',
    items: ['features'],
    weight: 1,
    detects: new Map([['a', 'bug']]),
  });
  const detected = { id: 'a', verdict: 'deviates', knownIssues: ['bug'] };
  for (const [exitCode, scenarios, ...expected] of [
    [1, [detected, { id: 'b', verdict: 'pass' }], 'passed', []],
    [0, [{ id: 'a', verdict: 'pass' }], 'failed', ['a']],
    [1, [{ ...detected, knownIssues: ['bug', 'other'] }], 'failed', ['a']],
    [1, [{ ...detected, verdict: 'fail' }], 'failed', ['a']],
    [1, [detected, { ...detected, id: 'b' }], 'failed', ['b']],
    [1, [detected, { id: 'b', verdict: 'inconclusive' }], 'inconclusive', ['b']],
  ] as const) {
    const { verdict, unpassed } = await evaluate(part.jobs(part.items)[0]!, 'test-x', exitCode, { scenarios });
    assert.deepEqual([verdict, unpassed], expected);
  }
});

test('a planted defect that was missed fails, and one whose run was inconclusive gets another attempt', async () => {
  const after = (verdict: string, code: number) =>
    evaluate(plantedDefectJob('x'), 'planted-x', code, { scenarios: [{ verdict }] });
  assert.deepEqual(
    [await after('pass', 1), await after('inconclusive', 2)],
    [{ verdict: 'failed' }, { verdict: 'inconclusive' }],
  );
});
