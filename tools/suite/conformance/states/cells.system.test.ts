import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { GroupMode } from '../../../lab/settings/step-traits.ts';
import { changedFiles } from '../../planted/source-changes.ts';
import { builtInStepSentences } from '../steps/sentences.ts';
import { allStates, allSubjects, isAccepted, isAcceptedIn, modes } from './cells.fixture.ts';
import { provedByFeatures, stories } from './stories.fixture.ts';

function statesTried(mode: GroupMode, expectation: 'holds' | 'fails'): string[] {
  const stages = stories.filter((story) => story.modes.includes(mode)).flatMap((story) => story.stages);
  return stages.flatMap((stage) => Object.values(stage[expectation] ?? {}).flat());
}

for (const mode of modes)
  test(`every state is refused with every subject, or tried on a healthy and on a broken cluster: ${mode}`, () => {
    const accepted = allStates.filter((state) => isAcceptedIn(mode, state));
    const untried = (tried: readonly string[]) => accepted.filter((state) => !tried.includes(state));
    assert.deepEqual(untried([...statesTried(mode, 'holds'), ...provedByFeatures]), []);
    assert.deepEqual(untried(statesTried(mode, 'fails')), []);
  });

test('the defects of the stories apply to the source of the server', () => {
  for (const { name, defects = [] } of stories) assert.doesNotThrow(() => changedFiles({ name, changes: defects }));
});

test('the built-in features use the states that no story makes true', () => {
  const sentences = builtInStepSentences();
  assert.deepEqual(
    provedByFeatures.filter((state) => !sentences.some((sentence) => sentence.endsWith(state))),
    [],
  );
});

test('no state compares the master with itself, and none about the SyncStateSet is accepted without controllers', () => {
  for (const mode of modes)
    for (const state of ['returns the same messages', 'has caught up', "has the master's log"]) {
      assert.equal(isAccepted('the slave', state, mode), true, `${state}, ${mode}`);
      assert.equal(isAccepted('the master', state, mode), false, `${state}, ${mode}`);
    }
  for (const state of allStates.filter((text) => /SyncStateSet|epoch|broker id/.test(text)))
    for (const who of allSubjects) assert.equal(isAccepted(who, state, 'dledger'), false, `${who} ${state}`);
});
