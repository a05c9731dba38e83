import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ControllerDefectName, defects } from './defects.ts';
import { runSchedule } from './simulation.ts';

const defectSchedulesMax = 1000;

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

for (const defect of Object.keys(defects) as ControllerDefectName[]) {
  test(`the simulation detects ${defect}, and the same seed reproduces it`, async (t) => {
    for (let seed = 1; seed <= defectSchedulesMax; seed++) {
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
