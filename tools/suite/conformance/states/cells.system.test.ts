import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stateTraits } from '../../../lab/assertions/assert-state.ts';
import type { GroupMode } from '../../../lab/settings/step-traits.ts';
import { subjectOf } from '../../../lab/trial/who.ts';
import { misfitsOf, type PlacedStep } from '../selection/step-fit.ts';
import { sentencesOfFeatures } from '../steps/sentences.ts';
import { allStates, allSubjects, modes, topologyOf } from './cells.fixture.ts';
import { neverFalse, provedByFeatures, stories } from './stories.fixture.ts';

/** Whether `--dry-run` accepts the cell once earlier steps have met its prerequisites. */
function isAccepted(who: string, state: string, mode: GroupMode): boolean {
  const text = `${who} ${state}`;
  const step: PlacedStep = { ...stateTraits(who, state), text, written: text, line: 2, whos: [who] };
  const gives = [...(step.needs ?? []), ...(subjectOf(who).needs ?? [])];
  const start: PlacedStep = { topology: [], gives, text: 'a start', written: 'a start', line: 1, whos: [] };
  return misfitsOf([start, step], topologyOf(mode)).length === 0;
}

function statesTried(mode: GroupMode, expectation: 'holds' | 'fails'): string[] {
  const stages = stories.filter((story) => story.modes.includes(mode)).flatMap((story) => story.stages);
  return stages.flatMap((stage) => Object.values(stage[expectation] ?? {}).flat());
}

for (const mode of modes)
  test(`every state is refused with every subject, or tried on a healthy and on a broken cluster: ${mode}`, () => {
    // "it" and "they" may name any server, so they are refused only while the scenario runs.
    const definite = allSubjects.filter((who) => subjectOf(who).kind !== null);
    const accepted = allStates.filter((state) => definite.some((who) => isAccepted(who, state, mode)));
    const untried = (tried: readonly string[]) => accepted.filter((state) => !tried.includes(state));
    assert.deepEqual(untried([...statesTried(mode, 'holds'), ...provedByFeatures]), []);
    assert.deepEqual(untried([...statesTried(mode, 'fails'), ...neverFalse]), []);
  });

test('the built-in features use the states that no story makes true', () => {
  const sentences = sentencesOfFeatures();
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
