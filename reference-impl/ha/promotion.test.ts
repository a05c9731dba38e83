import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { StallableDisk } from '../base/stallable-disk.fixture.ts';
import { throughPowerFailures, type SimulatedBoot } from '../simulation/power-failure.fixture.ts';
import { openStore } from '../store/open.ts';
import { storeOptions, testMessage } from '../store/store.fixture.ts';
import { createAutoSwitchHa } from './auto-switch.ts';
import { haOptions, Replica, ReplicaSandbox, until } from './replica.fixture.ts';

test('a promotion stores its epoch during the flush of the log, and removes the file "unflushed" afterwards', async (t) => {
  const stage = new ReplicaSandbox(t);
  const stallable = new StallableDisk();
  const replica = await Replica.autoSwitch(stage, 1, {}, { disk: stallable.disk });
  stage.closing(() => stallable.release());
  const isMarked = () => existsSync(join(stage.folder, '1', 'unflushed'));
  stallable.held = true;
  const { endOffset } = replica.put('unflushed');
  const promoted = replica.ha.changeToMaster(1, 2, { members: new Set([1]), epoch: 2 });
  await until(
    () => stallable.waiting > 0,
    () => 'no flush',
  );
  assert.deepEqual([replica.ha.lastEpoch, replica.store.confirmOffset], [2, 0]);
  stallable.release();
  assert.ok(await promoted);
  assert.deepEqual([replica.store.flushedOffset, isMarked()], [endOffset, true]);
  await until(() => !isMarked(), isMarked);
});

test('after a power loss, the log of a lone master that was elected again reaches the start of its epoch', async () => {
  const open = async (boot: SimulatedBoot) => {
    const store = await openStore(storeOptions('/store', { ...boot, confirmOffsetLimitsDispatch: true }));
    return { store, ha: createAutoSwitchHa({ store, options: haOptions('/store', boot) }) };
  };
  await throughPowerFailures(
    async (boot) => {
      const { store, ha } = await open(boot);
      await ha.changeToMaster(1, 1, { members: new Set([1]), epoch: 1 });
      store.append(testMessage({}));
      await ha.changeToMaster(1, 2, { members: new Set([1]), epoch: 2 });
    },
    async (boot) => {
      const { store, ha } = await open(boot);
      assert.equal(store.maxPhyOffset, ha.epochs[1]!.startOffset);
    },
  );
});
