import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { type AutoSwitchReplica, startReplicaGroup, waitUntilInSync } from './group.fixture.ts';
import { Replica } from './replica.fixture.ts';
import { ResumedEpoch } from './resumed-epoch.ts';

/**
 * Restarts a master in the same epoch without its last message, which the slave has, and appends other messages in its
 * place.
 */
async function afterPowerLoss(t: TestContext) {
  const { stage, controller, brokers } = await startReplicaGroup(t, 2);
  const [before, slave] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(before, [slave]);
  const flushed = before.put('flushed');
  before.put('lost with the power');
  await waitUntilInSync(before, 2);
  await before.ha.stop();
  slave.ha.setMasterHaAddress(null);
  before.store.truncateTo(flushed.endOffset);
  await before.close();
  const master = await Replica.autoSwitch(stage, 1);
  controller.serve(master);
  assert.ok(await master.ha.changeToMaster(master.id, controller.masterEpoch, controller.set));
  for (const text of ['in its place', 'and behind it']) master.put(text);
  master.store.writeNow();
  return { controller, master, slave };
}

test('a slave truncates what its master lost in a power failure, although the epoch is unchanged', async (t) => {
  const { controller, master, slave } = await afterPowerLoss(t);
  await controller.follow(slave, master, master.address);
  await waitUntilInSync(master, 2);
  assert.ok(slave.bytes.equals(master.bytes));
});

test('a slave truncates what its master lost in a power failure, even if a new epoch has started since', async (t) => {
  const { controller, master, slave } = await afterPowerLoss(t);
  await controller.elect(master, [slave]);
  master.put('epoch 2');
  await waitUntilInSync(master, 2);
  assert.ok(slave.bytes.equals(master.bytes));
  assert.deepEqual(slave.ha.epochs, master.ha.epochs);
});

test('a replica gets the log state from the restart only until its first report, and only while that offset exists', () => {
  const found = { epochs: [{ epoch: 1, startOffset: 0 }], maxOffset: 100 };
  const resumed = new ResumedEpoch(found);
  resumed.markTruncated(2);
  assert.deepEqual(
    [resumed.historyFor(2, 0), resumed.historyFor(3, 100), resumed.historyFor(3, 101)],
    [null, found, null],
  );
});
