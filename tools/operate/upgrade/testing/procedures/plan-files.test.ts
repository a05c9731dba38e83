// The plan files in this folder, and the notes about them.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { type ClusterName, review, planFile, reviewSteps } from './procedures.fixture.ts';

const files: readonly (readonly [plan: string, cluster: ClusterName, warnings: readonly string[]])[] = [
  ['bad-both-masters', 'two groups', ['7 no-writable-group']],
  ['bad-slave-first', 'into controller mode', ['11 slave-first']],
  ['bad-two-controllers-down', 'embedded', ['6 controller-majority']],
  ['bad-controller-stores-deleted', 'embedded', ['3 last-nameserver', '3 controller-majority', '4 controller-records']],
  ['bad-old-controller-not-retired', 'with a new controller', ['4 duplicate-controller']],
  ['good-embedded-rolling', 'embedded', []],
  ['good-standalone-controllers', 'embedded, same release', []],
];

for (const [plan, cluster, expected] of files)
  test(`${plan} gets the right warnings, and no false statement`, async () => {
    const { warnings, notes } = await review(cluster, { plan: planFile(plan) });
    assert.deepEqual(warnings, expected);
    assert.doesNotMatch(notes, /Before the upgrade|leaves the controllers/);
    if (expected.length === 0) assert.doesNotMatch(notes, /Do not begin yet|This plan leaves/);
  });

test('the stop of a busy slave is an open decision', async () => {
  const rolling = await review('embedded', { plan: planFile('good-embedded-rolling') });
  assert.match(rolling.notes, /Step 13 is the first to stop a slave.*upgrade\/half-written-message-survives-crash/);
  const together = await reviewSteps('two groups', ['stop: replicas', 'upgrade: replicas', 'start: replicas']);
  assert.match(together.notes, /Step 1 is the first to stop a slave/);
});
