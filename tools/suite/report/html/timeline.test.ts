import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Timed } from '../../../lab/judge/history/events.ts';
import type { FailurePoint } from '../failure.ts';
import type { ScenarioResult } from '../types.ts';
import { renderTimeline } from './timeline.ts';

const steps: ScenarioResult['steps'] = [];
const scenario = { startedMs: 100_000, durationMs: 20_000, steps } as ScenarioResult;
const lifeOf = (process: string): Timed[] => [
  { atMs: 102_000, kind: 'process', process, what: 'started' },
  { atMs: 105_000, kind: 'process', process, what: 'serves' },
  { atMs: 115_000, kind: 'process', process, what: 'SIGKILL' },
  { atMs: 115_000, kind: 'process', process, what: 'ended, SIGKILL', isExit: true },
];

test('events are placed by their time since the start of the scenario', () => {
  const html = renderTimeline(scenario, lifeOf('broker-a-0'), [], null);
  assert.deepEqual(
    Array.from(html.matchAll(/<b style="left:(\d+)%">(\d+)/g), ([, left, seconds]) => `${seconds} s at ${left}`),
    ['0 s at 0', '5 s at 25', '10 s at 50', '15 s at 75', '20 s at 100'],
  );
  assert.match(html, /style="left:25%;width:50%" title="5\.00–15\.00 s/);
  assert.match(html, /class="SIGKILL" style="left:75%"/);
});

test('a failure after the last step is shown at the end of the axis', () => {
  const failure = { momentMs: 150_000, violation: null } as FailurePoint;
  assert.match(
    renderTimeline(scenario, lifeOf('broker-a-0'), [], failure),
    /left:100%" title="20\.00 s the check failed"/,
  );
});

test("markup in a server's name stays text", () => {
  const html = renderTimeline(scenario, lifeOf('<script>'), [], null);
  assert.match(html, /<span>&[^<]*script/);
  assert.doesNotMatch(html, /<script/);
});
