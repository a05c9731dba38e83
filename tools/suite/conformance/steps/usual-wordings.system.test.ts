import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepDefinitionsById } from '../runner/step-library.ts';
import { loadStepsWithoutRun } from './step-list.ts';
import { findStepRewording, readStepWordings } from './usual-wordings.ts';

const steps = [...stepDefinitionsById(await loadStepsWithoutRun()).values()];
const isStep = (sentence: string) => steps.some(({ fits }) => fits(sentence));

test('the example of each usual wording is reworded by its own row, to steps that exist', () => {
  for (const { example, says } of readStepWordings().sentences) {
    assert.equal(isStep(example), false, example);
    assert.equal(findStepRewording(example, isStep)?.says, says, example);
  }
});

for (const [said, suggested] of [
  ['a new master is elected', 'another replica becomes master and accepts writes'],
  ['no new master is elected', 'no other replica becomes master'],
  ['the partition heals', 'the network is restored'],
  ['the leader crashes', 'the master is killed'],
  ['a follower is paused for 3 seconds', 'a slave is paused for 3000 ms'],
  ['the nameserver is restarted', 'the NameServer restarts'],
  ['the slave is not in the ISR', 'the slave leaves the SyncStateSet'],
  ['the slave does not join the SyncStateSet', 'the slave stays outside the SyncStateSet'],
  ['the master does not crash', undefined],
  ['the slave never catches up', undefined],
  ['messages are lost', undefined],
] as const)
  test(`"${said}" is reworded as ${suggested ?? 'nothing'}`, () => {
    assert.equal(findStepRewording(said, isStep)?.steps.join(), suggested);
  });
