import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { logExcerpt } from './log-excerpt.ts';

test('an excerpt has the lines around the failure, in UTC', async () => {
  await using folder = await temporaryFolder();
  const lines = Array.from(
    { length: 60 },
    (_, i) => `2026-05-03 20:00:${String(i).padStart(2, '0')} WARN main - m${i}`,
  );
  writeFileSync(path.join(folder.path, 'a.log'), lines.join('\n'));
  const evidence = { folder: folder.path, timeline: [], attempts: [], violations: [], logs: [] };
  const shown = logExcerpt(evidence, 'a.log', Date.UTC(2026, 4, 3, 12, 0, 40, 500));
  assert.deepEqual([shown[0], shown.at(-1)], ['12:00:13.000 warn m13', '12:00:46.000 warn m46']);
});
