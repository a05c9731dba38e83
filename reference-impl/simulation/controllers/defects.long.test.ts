import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ControllerDefectName, controllerDefects } from './defects.ts';
import { runSchedule } from './simulation.ts';

const defectSchedulesMax = 1000;

/**
 * The seed that detects each defect; default 1. A change of the server can alter what a seed does. The test then tries
 * the following seeds, and prints the one to store here.
 */
const firstSeeds: Partial<Record<ControllerDefectName, number>> = {
  FORGETS_VOTE: 36,
  ACKNOWLEDGES_BEFORE_PERSISTING: 3,
  VOTES_FOR_SHORTER_LOG: 2,
  APPLIES_BEFORE_COMMIT: 64,
  READS_WITHOUT_MAJORITY: 160,
  STALE_SYNC_STATE_SET_EPOCH: 4,
  STALE_MASTER: 19,
};

/** For each planted defect, the invariants that it may violate first. */
const found: Record<ControllerDefectName, RegExp> = {
  FORGETS_VOTE: /^election safety/,
  ACKNOWLEDGES_BEFORE_PERSISTING:
    /^(log matching|leader completeness|state-machine safety|answers|thrown: .* is committed)/,
  VOTES_FOR_SHORTER_LOG: /^(leader completeness|state-machine safety)/,
  // A log that is never truncated can also stop the Raft group from making progress.
  IGNORES_TRUNCATE: /^(log matching|leader completeness|state-machine safety|progress)/,
  APPLIES_BEFORE_COMMIT: /^(leader completeness|state-machine safety)/,
  ANSWERS_BEFORE_COMMIT: /^(answers|identity)/,
  READS_WITHOUT_MAJORITY: /^stale read/,
  SHARES_BROKER_ID: /^identity/,
  ELECTS_OUTSIDE_SYNC_STATE_SET: /^election outside the SyncStateSet/,
  EPOCH_STANDS_STILL: /^one master per epoch/,
  STALE_SYNC_STATE_SET_EPOCH: /^SyncStateSet: .* on top of/,
  STALE_MASTER: /^SyncStateSet: .* another than the master/,
};

for (const defect of Object.keys(controllerDefects) as ControllerDefectName[]) {
  test(`the simulation detects ${defect}, and the same seed reproduces it`, async (t) => {
    for (let seed = firstSeeds[defect] ?? 1; seed <= defectSchedulesMax; seed++) {
      const outcome = await runSchedule(seed, defect);
      if (outcome.violation === null) continue;
      t.diagnostic(`npm run simulate -- --schedules 1 --seed ${seed} --defect ${defect}`);
      assert.match(outcome.violation, found[defect]);
      assert.deepEqual(await runSchedule(seed, defect), outcome);
      return;
    }
    assert.fail(`no schedule of ${defectSchedulesMax} noticed`);
  });
}
