import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import type { StorySentence } from '../story/story.ts';
import type { ScenarioResult } from '../types.ts';
import { renderTimeline } from './timeline.ts';

const steps: ScenarioResult['steps'] = [];
const scenario = { startedMs: 100_000, durationMs: 20_000, steps } as ScenarioResult;
const lifeOf = (process: string): TimedEvent[] => [
  { atMs: 102_000, kind: 'process', process, what: 'started' },
  { atMs: 105_000, kind: 'process', process, what: 'serves' },
  { atMs: 115_000, kind: 'process', process, what: 'SIGKILL' },
  { atMs: 115_000, kind: 'process', process, what: 'ended, SIGKILL', isExit: true },
];

const drawn = (process: string, sentences: readonly StorySentence[] = []) =>
  renderTimeline(scenario, { timeline: lifeOf(process), attempts: [] }, { sentences }).toString();

test('events are placed by their time since the start of the scenario', () => {
  const html = drawn('broker-a-0');
  assert.deepEqual(
    Array.from(html.matchAll(/<b style="left:(\d+)%">(\d+)/g), ([, left, seconds]) => `${seconds} s at ${left}`),
    ['0 s at 0', '5 s at 25', '10 s at 50', '15 s at 75', '20 s at 100'],
  );
  assert.match(html, /style="left:25%;width:50%" data-period="5000 15000" title="5\.00–15\.00 s/);
  assert.match(html, /class="SIGKILL" style="left:75%"/);
});

test('the axis of a story skips a long start, and goes on after the last step', () => {
  const at = (second: number): StorySentence => ({
    atMs: 100_000 + second * 1000,
    text: '',
    role: 'fact',
    evidence: null,
  });
  const html = drawn('broker-a-0', [at(18), at(30), at(30.1)]);
  assert.match(html, /data-period="14000 30342"/);
  assert.match(html, /<b style="left:0%">14<\/b>/);
  assert.match(html, /left:24\.48%">1<\/u><u class="number" style="left:97\.9%">2–3</);
});

test("markup in a server's name stays text", () => {
  const html = drawn('<script>');
  assert.match(html, /<span>&[^<]*script/);
  assert.doesNotMatch(html, /<script/);
});
