import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { silentLog } from '../base/log.ts';
import {
  type AutoSwitchReplica,
  epochsOf,
  startReplicaGroup,
  FakeGroupController,
  waitUntilInSync,
} from './group.fixture.ts';
import { Replica, ReplicaSandbox, until } from './replica.fixture.ts';

/** Starts a master and a slave that are in sync, with one message in epoch 1. */
async function pair(t: TestContext) {
  const { controller, brokers } = await startReplicaGroup(t, 2);
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, [second]);
  first.put('epoch 1');
  await waitUntilInSync(first, 2);
  return { controller, first, second };
}

test('a re-elected master keeps its replication connections', async (t) => {
  const { controller, first, second } = await pair(t);
  const start = first.store.maxPhyOffset;
  const { address } = first.ha.replicas[0]!;
  await controller.elect(first, []);
  await controller.follow(second, first, first.address);
  first.put('epoch 2');
  await waitUntilInSync(first, 2);
  assert.equal(first.ha.replicas[0]!.address, address);
  assert.equal(epochsOf(second), `1-0 2-${start}`);
});

test('a re-elected master makes its replicas reconnect if its previous epoch was empty', async (t) => {
  const { controller, first, second } = await pair(t);
  const start = first.store.maxPhyOffset;
  await controller.elect(first, []);
  await controller.follow(second, first, first.address);
  await waitUntilInSync(first, 2);
  const { address } = first.ha.replicas[0]!;
  await controller.elect(first, []);
  await controller.follow(second, first, first.address);
  first.put('epoch 3');
  await waitUntilInSync(first, 2);
  assert.notEqual(first.ha.replicas[0]!.address, address);
  assert.equal(epochsOf(second), `1-0 3-${start}`);
  assert.ok(second.bytes.equals(first.bytes));
});

test('a slave whose log starts after the truncation offset reports an error and keeps its log', async (t) => {
  const stage = new ReplicaSandbox(t);
  const controller = new FakeGroupController();
  const first = await Replica.autoSwitch(stage, 1);
  const errors: string[] = [];
  const log = { ...silentLog, error: (_fields: object, text: string) => void errors.push(text) };
  const two = await Replica.autoSwitch(stage, 2, { syncFromLastFile: true, log });
  const three = await Replica.autoSwitch(stage, 3);
  controller.serve(first);
  await controller.elect(first, [three]);
  first.put('what the third has');
  await waitUntilInSync(first, 2);
  await three.ha.changeToSlave(three.id, controller.masterEpoch, 99);
  for (let i = 0; i < 1000; i++) first.put(`body ${i}`);
  await controller.follow(two, first, first.address);
  await until(
    () => two.store.writtenOffset === first.store.maxPhyOffset,
    () => two.store.writtenOffset,
  );
  const { minPhyOffset, maxPhyOffset } = two.store;
  assert.ok(minPhyOffset > 0);
  await controller.elect(three, []);
  await controller.follow(two, three, three.address);
  await until(
    () => errors.some((text) => text.includes('resync-replica')),
    () => errors,
  );
  assert.ok(two.store.writeable);
  assert.deepEqual([two.store.minPhyOffset, two.store.maxPhyOffset], [minPhyOffset, maxPhyOffset]);
});
