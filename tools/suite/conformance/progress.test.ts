import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ScenarioResult } from '../report/types.ts';
import { expectedPace } from './expected-pace.ts';
import { RunProgress } from './progress.ts';
import { scenarioAt as scenario } from './scenario.fixture.ts';
import { logScreen } from './screen.ts';

/** Simulates running the scenarios in sequence, `seconds` each, and returns the log lines. */
function logOf(played: readonly ScenarioResult[], seconds: number, verbose: boolean): string[] {
  const lines: string[] = [];
  let nowMs = 0;
  const now = () => nowMs;
  const expected = played.map(({ uri, line }) => ({ uri, line, seconds }));
  using progress = new RunProgress(expected, {
    screen: logScreen((line) => lines.push(line), now),
    places: 1,
    verbose,
    now,
  });
  for (const one of played) {
    progress.onEvent({ what: 'begins', scenario: one });
    nowMs += seconds * 1000;
    progress.onEvent({ what: 'ended', scenario: one });
  }
  return lines;
}

test('the log shows failures at once, a line for each finished feature, and periodic progress', () => {
  assert.deepEqual(logOf([scenario('a', 1), scenario('a', 2, 'fail'), scenario('b', 3)], 70, false), [
    '1 of 3 done, about 2 min left',
    'FAIL   Feature a › A rule › scenario 2 (a:2), 1.5 s',
    '       No master.',
    'FAIL   Feature a (a): 2 scenarios: 1 passed, 1 failed',
    '2 of 3 done, about 1 min left',
    'pass   Feature b (b): 1 scenario',
  ]);
});

test('the reason of a failure is left to the summary if the run is about to end', () => {
  assert.doesNotMatch(logOf([scenario('a', 1, 'fail')], 1, false).join(), /No master/);
});

test('in verbose mode each scenario gets a line with its feature and rule', () => {
  assert.deepEqual(logOf([scenario('a', 1)], 1, true), ['pass   Feature a › A rule › scenario 1 (a:1), 1.5 s']);
});

test('the estimated time left follows the pace of the run, and covers the longest remaining scenario', () => {
  let nowMs = 0;
  const now = () => nowMs;
  const expected = [1, 2, 3, 4].map((line) => ({ uri: 'a', line, seconds: 100 }));
  using progress = new RunProgress(expected, {
    screen: logScreen(() => undefined),
    places: 2,
    verbose: false,
    now,
  });
  assert.equal(progress.secondsLeft(), 200);
  progress.onEvent({ what: 'begins', scenario: scenario('a', 1) });
  progress.onEvent({ what: 'begins', scenario: scenario('a', 2) });
  nowMs = 400_000; // four times as slow as recorded
  progress.onEvent({ what: 'ended', scenario: scenario('a', 1) });
  progress.onEvent({ what: 'ended', scenario: scenario('a', 2) });
  const left = progress.secondsLeft();
  assert.ok(left > 350 && left < 410, String(left));
  progress.onEvent({ what: 'begins', scenario: scenario('a', 3) });
  progress.onEvent({ what: 'begins', scenario: scenario('a', 4) });
  nowMs += 99_000;
  assert.ok(progress.secondsLeft() >= 1);
});

test('the first estimate allows for the cores and the limit on busy scenarios, except for scenarios that mostly wait', () => {
  const planOf = (uri: string, cores: number) => {
    const expected = Array.from({ length: 140 }, (_, line) => ({ uri, line, seconds: 60 }));
    const pace = expectedPace(expected, { places: 7, computing: 5, cores });
    using progress = new RunProgress(expected, {
      screen: logScreen(() => undefined),
      places: 7,
      pace,
      verbose: false,
      now: () => 0,
    });
    return progress.plan();
  };
  assert.equal(planOf('features/election/a.feature', 2), '140 scenarios, 7 at a time, about 35 min');
  assert.match(planOf('features/election/a.feature', 16), /about 28 min/);
  assert.match(planOf('features/upgrade/a.feature', 2), /about 20 min/);
});
