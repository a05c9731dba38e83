import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ReplicaDefectName, replicaDefects } from './defects.ts';
import { runSchedule } from './simulation.ts';

const defectSchedulesMax = 1000;

/**
 * The seed that detects each defect; default 1. A change of the server can alter what a seed does. The test then tries
 * the following seeds, and prints the one to store here.
 */
const firstSeeds: Partial<Record<ReplicaDefectName, number>> = {
  ACKNOWLEDGES_FOR_FORMER_ROLE: 108,
  KEEPS_TAIL: 14,
  SHRINKS_ALONE: 147,
  DELIVERS_AGAIN: 11,
  SKIPS_SLOTS: 421,
  ACKNOWLEDGES_EARLY: 6,
  DELIVERS_EARLY: 2,
  SHOWS_HALF_MESSAGES: 2,
  NEVER_ASKS_PRODUCERS: 2,
  FORGETS_DECISIONS: 2,
  FORGETS_CHECK_POINTS: 2,
  FORGETS_ACKNOWLEDGEMENTS: 2,
};

/** For each planted defect, the invariants that it may violate first. */
const found: Record<ReplicaDefectName, RegExp> = {
  ACKNOWLEDGES_EARLY: /members: /,
  ACKNOWLEDGES_FOR_FORMER_ROLE: /history: .* acknowledges|masters: .* acknowledges|members: .* acknowledged by/,
  SHOWS_UNREPLICATED: /history: .* shows|members: .* shown by/,
  KEEPS_TAIL: /history: .* shows|members: |progress: /,
  REPORTS_UNWRITTEN: /members: |history: .* shows/,
  FRAME_SPANS_EPOCHS: /epochs: .* sends/,
  JOINS_BEFORE_CAUGHT_UP: /members: /,
  SHRINKS_ALONE: /members: |history: /,
  FORGETS_EPOCH: /epochs: |masters: |history: |progress: /,
  FLUSHES_LATER: /members: /,
  DELIVERS_AGAIN: /applications: .* came \d times/,
  DELIVERS_EARLY: /applications: timer-\d+ came \d+ ms early/,
  SKIPS_SLOTS: /progress: timer-\d+ has not come|applications: pop-/,
  SHOWS_HALF_MESSAGES: /applications: half-\d+ (was rolled back, and came|came \d times)/,
  NEVER_ASKS_PRODUCERS: /progress: half-\d+ was committed, and has not come/,
  FORGETS_DECISIONS: /applications: half-\d+ came \d times/,
  FORGETS_CHECK_POINTS: /progress: pop-\d+ has not been consumed|applications: pop-/,
  FORGETS_ACKNOWLEDGEMENTS: /applications: pop-\d+ came at \d+, and was acknowledged/,
};

for (const defect of Object.keys(replicaDefects) as ReplicaDefectName[]) {
  test(`the simulation detects ${defect}, and the same seed reproduces it`, async (t) => {
    for (let seed = firstSeeds[defect] ?? 1; seed <= defectSchedulesMax; seed++) {
      const outcome = await runSchedule(seed, defect);
      if (outcome.violation === null) continue;
      t.diagnostic(`npm run simulate:replication -- --schedules 1 --seed ${seed} --defect ${defect}`);
      assert.match(outcome.violation, found[defect]);
      assert.deepEqual(await runSchedule(seed, defect), outcome);
      return;
    }
    assert.fail(`no schedule of ${defectSchedulesMax} noticed`);
  });
}
