import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nearestStep } from './nearest-step.ts';
import type { StepDefinitionInfo } from '../runner/step-library.ts';

const steps = ['the master is killed', 'the master is paused', 'the master writes {int} KiB'].map(
  (text) => ({ text }) as StepDefinitionInfo,
);

for (const [said, suggested] of [
  ['THE MASTER IS PAUSD', 'the master is paused'],
  ['master writes 16 KB', 'the master writes {int} KiB'],
  ['the master is elected', undefined],
  ['a consumer reads every queue', undefined],
] as const)
  test(`the suggestion for "${said}" is ${suggested ?? 'none'}`, () => {
    assert.equal(nearestStep(said, steps)?.text, suggested);
  });

for (const [said, opposite] of [
  ['the learner is not in the SyncStateSet', 'the slave is in the SyncStateSet'],
  ["the group isn't online", 'the group is online'],
  ['the group is offline', 'the group is online'],
  ['an acknowledged message is lost', 'no acknowledged message is lost'],
  ['the slave stays in the SyncStateSet', 'the slave stays outside the SyncStateSet'],
  ['the slave joins the SyncStateSet', 'the slave leaves the SyncStateSet'],
  ['sends are rejected', 'sends are acknowledged'],
  ['the master is unpaused', 'the master is paused'],
  ['the master is resumed', 'the master is paused'],
  ['the network is cut', 'the network is restored'],
] as const)
  test(`"${opposite}" is not suggested for "${said}"`, () => {
    assert.equal(nearestStep(said, [{ text: opposite } as StepDefinitionInfo]), null);
  });
