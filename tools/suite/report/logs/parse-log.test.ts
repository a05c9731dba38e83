import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLog } from './parse-log.ts';

const noon = Date.UTC(2026, 4, 3, 12);
const parsed = (lines: readonly string[], startedMs = noon) => parseLog('a', 'a.log', lines.join('\n'), startedMs);
const times = (lines: readonly string[], startedMs = noon) =>
  parsed(lines, startedMs).map(({ atMs }) => atMs - startedMs);

test('the lines of every format are on one clock, whatever their time zone', () => {
  const formats = {
    own: JSON.stringify({ level: 30, time: '2026-05-03T12:00:15.758Z', msg: 'm' }),
    simulated: '2026-05-03 12:00:15.758 INFO NettyServerCodecThread_4 - m',
    'in Nepal': '2026-05-03 17:45:15.758 INFO RocketmqBroker - m',
    'without a date, in New York': '08:00:15.758 INFO RocketmqBroker m',
  };
  for (const [name, line] of Object.entries(formats))
    assert.deepEqual(
      parsed([line]).map(({ atMs, text }) => [atMs - noon, text]),
      [[15_758, 'm']],
      name,
    );
});

test("a distribution's lines are in GMT+8, and have whole seconds", () => {
  const [entry] = parsed(['2026-05-03 20:00:15 WARN main - m']);
  assert.deepEqual([entry!.atMs - noon, entry!.isCoarse, entry!.level], [15_000, true, 'warn']);
});

test('a log keeps its zone for longer than the step between two zones, and over midnight', () => {
  const lines = ['23:59:00.000 INFO L a', '00:00:10.000 INFO L b', '00:40:00.000 INFO L c'];
  assert.deepEqual(times(lines, noon + 12 * 3_600_000 - 60_000), [0, 70_000, 2_460_000]);
});

test('a stack trace belongs to its line, and entries keep their line numbers', () => {
  const entries = parsed([
    '12:00:01.000 ERROR L b',
    'java.io.IOException: x',
    '\tat Some.class',
    '12:00:09.000 INFO L c',
  ]);
  assert.deepEqual(
    entries.map(({ line, text }) => [line, text]),
    [
      [1, 'b\njava.io.IOException: x\n\tat Some.class'],
      [4, 'c'],
    ],
  );
});

test('plain output and a partial line between JSON lines get the time of the line before', () => {
  const json = JSON.stringify({ level: 40, time: noon + 5000, pid: 1, msg: 'm', i: 1 });
  const entries = parsed([json, '{"level":40,"ti']);
  assert.deepEqual(
    entries.map(({ atMs, text }) => [atMs - noon, text]),
    [
      [5000, 'm {"i":1}'],
      [5000, '{"level":40,"ti'],
    ],
  );
});
