import assert from 'node:assert/strict';
import { matchesGlob } from 'node:path';
import { test } from 'node:test';
import { testCommands } from './all-parts.ts';
import { slowFiles as slowPatterns } from './slow-files.ts';
import { testFiles } from './test-files.ts';
import { heavyFileWeights, jobWeights } from './weights.ts';

const parts = [...testCommands['test:all'], ...testCommands['test:apache']];
const jobs = parts.flatMap((part) => part.jobs(part.items));
const jobsOf = (file: string) => jobs.filter(({ items }) => items.includes(file));
const slowFiles = (['system', 'long', 'apache'] as const).flatMap(testFiles);

test('every test file belongs to one job, and no part is empty', () => {
  for (const file of [...testFiles('unit'), ...slowFiles]) assert.equal(jobsOf(file).length, 1, file);
  for (const { name, items } of parts) assert.notEqual(items.length, 0, name);
});

test('every declared weight applies to a job, and tests that start a JVM have a core to themselves', () => {
  for (const [pattern, weight] of Object.entries(heavyFileWeights))
    assert.ok(
      slowFiles.some((file) => matchesGlob(file, pattern) && jobsOf(file)[0]!.weight === weight),
      pattern,
    );
  for (const file of testFiles('apache')) assert.ok(jobsOf(file)[0]!.weight >= jobWeights.core, file);
});

test("the items of a job yield one job again, which is the job's second attempt", () => {
  for (const part of parts)
    for (const { title, items } of part.jobs(part.items)) assert.equal(part.jobs(items).length, 1, title);
});

test('every pattern of slow files matches a file', () => {
  const files = [...testFiles('unit'), ...testFiles('system')];
  for (const pattern of slowPatterns)
    assert.ok(
      files.some((file) => matchesGlob(file, pattern)),
      pattern,
    );
});
