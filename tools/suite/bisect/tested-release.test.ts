import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StepResult, Verdict } from '../report/types.ts';
import {
  bisectVerdict,
  releaseResultOfScenario,
  decidingRun,
  releaseLine,
  type ReleaseRun,
  renderBisectTable,
} from './tested-release.ts';
import type { ReleaseResult } from './search.ts';

const step = (status: string) => ({ status }) as StepResult;

test('a known issue counts as a failure, and an unexpected pass counts as a pass', () => {
  const whole = [step('PASSED')];
  const broken = [step('PASSED'), step('FAILED')];
  const answers = (steps: readonly StepResult[], verdicts: readonly Verdict[]) =>
    verdicts.map((verdict) => releaseResultOfScenario({ verdict, steps }));
  assert.deepEqual(answers(broken, ['deviates', 'fail', 'inconclusive', 'unsupported']), [
    'fails',
    'fails',
    'none',
    'none',
  ]);
  assert.deepEqual(answers(whole, ['pass', 'fail']), ['passes', 'passes']);
});

const run = (answer: ReleaseResult, verdict: Verdict, reason: string | null = null): ReleaseRun => ({
  seed: 1,
  answer,
  verdict,
  reason,
  seconds: 20.4,
  source: 'played',
  report: null,
});

test('among several runs of a release, a failure decides, and otherwise a pass', () => {
  const passed = run('passes', 'pass');
  const open = run('none', 'inconclusive', 'busy');
  const failed = run('fails', 'fail', 'lost');
  assert.equal(decidingRun({ release: '5.3.3', plays: [passed, open, failed] }), failed);
  assert.equal(decidingRun({ release: '5.3.3', plays: [open, passed, open] }), passed);
  assert.equal(decidingRun({ release: '5.3.3', plays: [open] }), open);
  assert.match(releaseLine({ release: '5.3.3', plays: [passed, failed] }), /^5\.3\.3 +failed +41 s, 2 runs$/);
});

test('the table lists every release, including those that were not run', () => {
  const table = renderBisectTable(
    ['5.3.2', '5.3.3'],
    [{ release: '5.3.3', plays: [run('fails', 'deviates', 'a reason')] }],
  );
  assert.match(table, /^5\.3\.2 +not run\n5\.3\.3 +known issue +20 s\n +a reason$/);
});

test('a bisection fails if any release fails, and is undecided if a release that can run it has no result', () => {
  const runs = { pass: 'passes', deviates: 'fails', inconclusive: 'none', unsupported: 'none' } as const;
  const outcomeOf = (...verdicts: (keyof typeof runs)[]) =>
    bisectVerdict(
      verdicts.map((verdict) => ({ release: '5.5.1', plays: [{ verdict, answer: runs[verdict] } as ReleaseRun] })),
    ).outcome;
  assert.equal(outcomeOf('pass', 'inconclusive', 'deviates'), 'failed');
  assert.equal(outcomeOf('pass', 'inconclusive'), 'undecided');
  assert.equal(outcomeOf('unsupported'), 'undecided');
  assert.equal(outcomeOf('unsupported', 'pass'), 'passed');
});
