import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ScenarioResult } from '../../report/types.ts';
import { withDurationsForTarget, expectedPace } from './expected-pace.ts';
import { RunProgress } from './progress.ts';
import { scenarioAt as scenario } from '../scenario.fixture.ts';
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
  for (const scenario of played) {
    progress.onEvent({ what: 'begins', scenario: scenario });
    nowMs += seconds * 1000;
    progress.onEvent({ what: 'ended', scenario: scenario });
  }
  return lines;
}

test('the log shows a line for each finished feature, and periodic progress with the number of failures', () => {
  assert.deepEqual(logOf([scenario('a', 1), scenario('a', 2, 'fail'), scenario('b', 3)], 70, false), [
    '1 of 3 done, about 2 min left',
    'FAIL   Feature a (a): 2 scenarios: 1 passed, 1 failed',
    '2 of 3 done, 1 failed, about 1 min left',
    'pass   Feature b (b): 1 scenario',
  ]);
});

test('a failure in a run of one feature is announced only by the result', () => {
  assert.deepEqual(logOf([scenario('a', 1, 'fail')], 1, false), []);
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

test('a log names the current step once, and an overdue scenario does not raise the estimate', ({ mock }) => {
  mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const lines: string[] = [];
  const screen = logScreen((line) => lines.push(line));
  using progress = new RunProgress([{ uri: 'a', line: 1, seconds: 100 }], { screen, places: 1, verbose: false });
  progress.onEvent({ what: 'begins', scenario: scenario('a', 1) });
  progress.onEvent({ what: 'step', uri: 'a', line: 1, text: 'step 2 of 3: the outage is measured' });
  for (const ms of [30_000, 300_000]) mock.timers.tick(ms);
  progress.onEvent({ what: 'step', uri: 'a', line: 1, text: 'step 3 of 3: nothing is lost' });
  mock.timers.tick(1_000);
  assert.deepEqual(lines, [
    '0 of 1 done, about 1 min left; now: scenario 1 (30 s), step 2 of 3: the outage is measured',
    '0 of 1 done, taking longer than estimated; now: scenario 1 (331 s), step 3 of 3: nothing is lost',
  ]);
});

test('a status line in a log stays short, however many scenarios run', () => {
  let nowMs = 0;
  let line = '';
  const screen = logScreen(
    (text) => (line = text),
    () => (nowMs += 60_000),
  );
  screen.status(
    '1 of 400 done',
    Array.from({ length: 20 }, (_, i) => `scenario ${i} ${'long '.repeat(60)}`),
  );
  assert.match(line, /^1 of 400 done; oldest of 20 running: scenario 0 long/);
  assert.ok(line.length < 200, line);
});

test("an estimate for Apache's server does not use a faster server's recording", () => {
  const planned = [{ id: 'master-replaced/killed', uri: 'a', line: 1, name: 'n', seconds: 2 }];
  assert.ok(withDurationsForTarget(planned, 'tuned')[0]!.seconds > 10);
  assert.equal(withDurationsForTarget(planned, 'tuned', { secondsEach: 150 })[0]!.seconds, 150);
});
