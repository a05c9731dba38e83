import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { logExcerpt } from './log-excerpt.ts';

const noon = new Date(2026, 4, 3, 12, 0, 0).getTime();

async function excerpt(lines: readonly string[], momentMs: number) {
  await using folder = await temporaryFolder();
  writeFileSync(path.join(folder.path, 'a.log'), lines.join('\n'));
  return logExcerpt(folder.path, 'a.log', momentMs);
}

test('a JSON log is excerpted around the failure and formatted as text', async () => {
  const lines = Array.from({ length: 100 }, (_, i) =>
    JSON.stringify({ level: 40, time: new Date(noon + i * 1000).toISOString(), pid: 1, msg: `m${i}`, i }),
  );
  const { lines: shown, before, after } = await excerpt(lines, noon + 50_500);
  assert.match(shown.at(-7)!, /^\d\d:\d\d:50\.000 warn m50 \{"i":50\}$/);
  assert.match(shown.at(-1)!, /m56/);
  assert.deepEqual([before, after, before + after + shown.length], [23, 43, 100]);
});

test('Java log lines are located by time of day, and lines without a time stay with the previous line', async () => {
  const lines = ['12:00:00.000 WARN a', '12:00:01.000 ERROR b', '  at Some.class', '12:00:09.000 INFO c'];
  const { lines: shown } = await excerpt(lines, noon + 2000);
  assert.deepEqual(shown, lines);
  const many = [...lines.slice(0, 3), ...Array.from({ length: 20 }, () => '12:00:09.000 INFO c')];
  assert.equal((await excerpt(many, noon + 2000)).after, 14);
});

test('a time of day resolves to the date nearest the failure, even around midnight', async () => {
  const before = Array.from({ length: 40 }, (_, i) => `23:59:${i + 10}.000 INFO m${i}`);
  const after = Array.from({ length: 20 }, (_, i) => `00:00:${i + 10}.000 INFO n${i}`);
  const midnight = noon + 12 * 3_600_000;
  assert.match((await excerpt([...before, ...after], midnight + 15_500)).lines.at(-7)!, /n5$/);
  assert.match((await excerpt([...before, ...after], midnight - 15_500)).lines.at(-7)!, /m34$/);
});

test("a distribution's log lines are located by date and time in GMT+8", async () => {
  const at = (second: number) =>
    new Date(noon + second * 1000 + 8 * 3_600_000).toISOString().slice(0, 19).replace('T', ' ');
  const lines = Array.from({ length: 60 }, (_, i) => `${at(i)} INFO main - m${i}`);
  const { lines: shown } = await excerpt(lines, noon + 40_500);
  assert.match(shown.at(-7)!, /m40$/);
});

test('a log without timestamps shows its end, and a truncated JSON line is shown unchanged', async () => {
  const lines = [...Array.from({ length: 90 }, (_, i) => `line ${i}`), '{"level":40,"ti'];
  const { lines: shown } = await excerpt(lines, noon);
  assert.equal(shown.at(-1), '{"level":40,"ti');
  assert.equal(shown.length, 28);
});
