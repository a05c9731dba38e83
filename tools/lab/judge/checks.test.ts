import { test } from 'node:test';
import path from 'node:path';
import { globSync, readFileSync } from 'node:fs';
import assert from 'node:assert/strict';
import { projectRoot } from '../../base/paths/project-root.ts';
import { Judge } from './judge.ts';
import { createProbeResult } from './probes.ts';
import { isSafetyViolation } from './checks.ts';

test('only the judge builds violations of safety checks', () => {
  const exclude = ['tools/lab/judge/**', '**/migration/**', '**/*.{test,fixture}.ts', '**/fixture/**'];
  const builds =
    /(?:\b(?:violation|violationsFromRows|countedViolation|occurrenceViolations)\(\s*|(?<!reportedAs: \{ )\bcheck: )'([\w-]+)'/g;
  const named = globSync('{tools,steps}/**/*.ts', { cwd: projectRoot, exclude }).flatMap((file) =>
    Array.from(readFileSync(path.join(projectRoot, file), 'utf8').matchAll(builds), ([, check]) => ({
      file,
      check: check!,
    })),
  );
  assert.ok(named.length > 0);
  assert.deepEqual(named.filter(isSafetyViolation), []);
});

test('each invariant of messages is raised in one file', () => {
  const names = [
    'exactly-once',
    'timer-once',
    'committed-once',
    'nothing-invented',
    'order-within-queue',
    'timer-not-early',
    'recalled-never',
    'rolled-back-never',
    'chosen-queue',
    'given-out-stays',
    'pop-invisible',
    'pop-acknowledged',
    'retry-pause',
    'retry-topic',
  ];
  const exclude = ['**/*.{test,fixture}.ts', '**/fixture/**'];
  const sources = globSync('tools/lab/**/*.ts', { cwd: projectRoot, exclude }).map((file) =>
    readFileSync(path.join(projectRoot, file), 'utf8'),
  );
  for (const name of names) {
    const raises = new RegExp(
      `\\b(violation|violationsFromRows|countedViolation|occurrenceViolations|of)\\(\\s*'${name}'`,
    );
    assert.equal(sources.filter((source) => raises.test(source)).length, 1, name);
  }
});

test('evidence of another time does not prove a check that its runner gave up on', () => {
  const judge = new Judge();
  judge.next({ type: 'required', atMs: 1, checks: ['queue-lock'] });
  judge.next({ ...createProbeResult('queue-locks', true), atMs: 2 });
  assert.deepEqual(judge.unproved, []);
  judge.next({ type: 'required', atMs: 3, checks: ['queue-lock'], isAbandoned: true });
  assert.deepEqual(judge.unproved, ['queue-lock']);
});
