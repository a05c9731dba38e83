import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nearestStep } from './nearest-step.ts';
import type { StepText } from './step-library.ts';

const steps = ['the master is killed', 'the master is paused', 'the master writes {int} KiB'].map(
  (text) => ({ text }) as StepText,
);

for (const [said, suggested] of [
  ['THE MASTER IS PAUSD', 'the master is paused'],
  ['master writes 16 KB', 'the master writes {int} KiB'],
  ['a consumer reads every queue', undefined],
] as const)
  test(`the suggestion for "${said}" is ${suggested ?? 'none'}`, () => {
    assert.equal(nearestStep(said, steps)?.text, suggested);
  });
