import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { type Broker, group, inSync } from './group.fixture.ts';
import { Replica } from './replica.fixture.ts';
import { ResumedEpoch } from './resumed-epoch.ts';

/** A master that is back in its epoch without its last message, which the slave has, and that has taken others meanwhile. */
async function afterPowerLoss(t: TestContext) {
  const { stage, controller, brokers } = await group(t, 2);
  const [before, slave] = brokers as [Broker, Broker];
  await controller.elect(before, [slave]);
  const flushed = before.put('flushed');
  before.put('lost with the power');
  await inSync(before, 2);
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

test('a slave cuts what its master has lost with the power, although the epoch is the same', async (t) => {
  const { controller, master, slave } = await afterPowerLoss(t);
  await controller.follow(slave, master, master.address);
  await inSync(master, 2);
  assert.ok(slave.bytes.equals(master.bytes));
});

test('it does so also when that master has begun another epoch meanwhile', async (t) => {
  const { controller, master, slave } = await afterPowerLoss(t);
  await controller.elect(master, [slave]);
  master.put('epoch 2');
  await inSync(master, 2);
  assert.ok(slave.bytes.equals(master.bytes));
  assert.deepEqual(slave.ha.epochs, master.ha.epochs);
});

test('a replica is told the log of the restart only until it has reported, and while the master has that place', () => {
  const found = { epochs: [{ epoch: 1, startOffset: 0 }], maxOffset: 100 };
  const resumed = new ResumedEpoch(found);
  resumed.meet(2);
  assert.deepEqual([resumed.toldTo(2, 0), resumed.toldTo(3, 100), resumed.toldTo(3, 101)], [null, found, null]);
});
