import assert from 'node:assert/strict';
import { test } from 'node:test';
import { traitWeightsFromHistory } from './weights.ts';
import type { FaultName } from '../../lab/faults/faults.ts';
import { fault } from './action.fixture.ts';

const schedule = (who: string, name: FaultName) => ({
  group: 'a group',
  settings: { flushDiskType: 'SYNC_FLUSH' },
  actions: [fault(who, name)],
});

test('rare traits and traits of findings weigh more, and each cause counts once', () => {
  const weigh = traitWeightsFromHistory([
    { schedule: schedule('the master', 'killed'), cause: { text: 'lost' } },
    { schedule: schedule('the master', 'killed'), cause: { text: 'lost' } },
    { schedule: schedule('the master', 'paused'), cause: null },
    { schedule: schedule('the master', 'paused'), cause: null },
    { schedule: schedule('a slave', 'terminated'), cause: null },
  ]);
  assert.ok(weigh('fault:power-loss') > weigh('fault:terminated'));
  assert.ok(weigh('fault:terminated') > weigh('fault:paused'));
  assert.equal(weigh('fault:killed'), 2 * weigh('fault:paused'));
  assert.ok(weigh('setting:flushDiskType=SYNC_FLUSH') < weigh('setting:flushDiskType=ASYNC_FLUSH'));
});
