import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { type TestContext, test } from 'node:test';
import { onlyInFullRun } from '../base/full-run.fixture.ts';
import { encodeSlaveHandshake, encodeSlaveReport, type MasterFrame, masterFrameFormat } from './auto-switch-frames.ts';
import { FrameReader } from './frame-reader.ts';
import {
  type AutoSwitchReplica,
  epochsOf,
  startReplicaGroup,
  FakeGroupController,
  waitUntilInSync,
} from './group.fixture.ts';
import { FaultyTcpRelay, Replica, ReplicaSandbox, until } from './replica.fixture.ts';

test('an empty slave replicates several segments, joins the SyncStateSet and serves every message', async (t) => {
  const { controller, brokers } = await startReplicaGroup(t, 2);
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, []);
  for (let i = 0; i < 1000; i++) first.put(`body ${i} ${'x'.repeat(i % 90)}`);
  assert.ok(first.store.maxPhyOffset > 3 * first.store.segmentSize);
  await controller.follow(second, first, first.address);
  await waitUntilInSync(first, 2);
  assert.ok(second.bytes.equals(first.bytes));
  assert.equal(first.consumable, 1000);
  await until(
    () => second.consumable === 1000,
    () => second.consumable,
  );
  assert.equal(epochsOf(second), '1-0');
});

test('a slave with nothing to replicate joins the SyncStateSet without waiting for a heartbeat', async (t) => {
  const { controller, brokers } = await startReplicaGroup(t, 2, {
    haSendHeartbeatInterval: 600_000,
    haHousekeepingInterval: 2_400_000,
  });
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, [second]);
  await waitUntilInSync(first, 2);
});

test('recorded scenario: after join, role swap and divergence, the unreplicated tail is truncated', async (t) => {
  const { controller, brokers } = await startReplicaGroup(t, 2);
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, [second]);
  for (let i = 0; i < 5; i++) first.put(`ha-body-${i}`);
  await waitUntilInSync(first, 2);
  const swap = first.store.maxPhyOffset;
  await controller.elect(second, [first]);
  for (let i = 5; i < 7; i++) second.put(`ha-body-${i}`);
  await waitUntilInSync(second, 2);
  const cut = second.store.maxPhyOffset;
  first.ha.setMasterHaAddress(null);
  controller.agrees = false;
  second.put('nobody copies this');
  second.put('nor this');
  second.store.writeNow();
  assert.equal(second.ha.allAckOffset, cut);
  controller.agrees = true;
  await controller.elect(first, []);
  first.put('ha-body-7');
  await controller.follow(second, first, first.address);
  await waitUntilInSync(first, 2);
  assert.ok(second.bytes.equals(first.bytes));
  assert.equal(epochsOf(first), `1-0 2-${swap} 3-${cut}`);
  assert.equal(epochsOf(second), epochsOf(first));
  await until(
    () => second.consumable === 8,
    () => second.consumable,
  );
});

test('an unreplicated tail is truncated even after two elections with no record in between', async (t) => {
  const { controller, brokers } = await startReplicaGroup(t, 2);
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, [second]);
  first.put('common');
  await waitUntilInSync(first, 2);
  const common = first.store.maxPhyOffset;
  await controller.elect(second, [first]);
  await waitUntilInSync(second, 2);
  // The new epoch has no data, so the slave learns of it from a heartbeat.
  await until(
    () => epochsOf(first) === `1-0 2-${common}`,
    () => epochsOf(first),
  );
  first.ha.setMasterHaAddress(null);
  second.put('unagreed tail, longer than what follows');
  second.store.writeNow();
  await controller.elect(first, []);
  first.put('agreed');
  await controller.follow(second, first, first.address);
  await waitUntilInSync(first, 2);
  assert.equal(epochsOf(first), `1-0 3-${common}`);
  assert.equal(epochsOf(second), epochsOf(first));
  assert.ok(second.bytes.equals(first.bytes));
});

test('a frozen slave blocks acknowledgements until it leaves the SyncStateSet, and rejoins when it resumes', async (t) => {
  const { stage, controller, brokers } = await startReplicaGroup(t, 2);
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, []);
  const relay = await FaultyTcpRelay.to(stage, () => first.address);
  await controller.follow(second, first, relay.address);
  first.put('before');
  await waitUntilInSync(first, 2);
  relay.frozen = true;
  const before = first.ha.allAckOffset;
  first.put('while frozen');
  first.store.writeNow();
  const check = setInterval(() => first.ha.checkSyncStateSet(), 100);
  t.after(() => clearInterval(check));
  await until(
    () => first.ha.syncStateSet.members.size === 1,
    () => first.ha.replicas,
  );
  await until(
    () => first.store.flushedOffset === first.store.maxPhyOffset,
    () => first.store.flushedOffset,
  );
  assert.ok(first.ha.allAckOffset > before);
  assert.equal(first.ha.allAckOffset, first.store.maxPhyOffset);
  relay.frozen = false;
  await waitUntilInSync(first, 2);
});

test('auto-switch replication recovers from a disconnect after any byte', onlyInFullRun, async (t) => {
  const { stage, controller, brokers } = await startReplicaGroup(t, 2);
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, []);
  let cut = 0;
  const relay = await FaultyTcpRelay.to(stage, () => first.address);
  await controller.follow(second, first, relay.address);
  const cuts = 250;
  for (let i = 0; i < cuts; i++) {
    relay.bytesToClient = ++cut;
    first.put(`message ${i} ${'x'.repeat(150)}`);
    await until(
      () => relay.bytesToClient <= 0,
      () => [cut, relay.bytesToClient],
    );
    relay.bytesToClient = Infinity;
    await until(
      () => second.store.writtenOffset === first.store.writtenOffset,
      () => [cut, second.store.writtenOffset],
    );
  }
  assert.ok(second.bytes.equals(first.bytes));
  await until(
    () => second.consumable === cuts,
    () => second.consumable,
  );
});

test('an async learner replicates the log but stays out of the SyncStateSet', async (t) => {
  const stage = new ReplicaSandbox(t);
  const controller = new FakeGroupController();
  const first = await Replica.autoSwitch(stage, 1);
  const two = await Replica.autoSwitch(stage, 2, { asyncLearner: true });
  controller.serve(first);
  await controller.elect(first, [two]);
  first.put('for the learner');
  await until(
    () => two.store.writtenOffset === first.store.maxPhyOffset,
    () => two.store.writtenOffset,
  );
  assert.equal(first.ha.allAckOffset, first.store.maxPhyOffset);
  assert.deepEqual([...first.ha.syncStateSet.members], [1]);
});

test('with syncFromLastFile, an empty slave starts at the last segment', async (t) => {
  const stage = new ReplicaSandbox(t);
  const controller = new FakeGroupController();
  const first = await Replica.autoSwitch(stage, 1);
  const two = await Replica.autoSwitch(stage, 2, { syncFromLastFile: true });
  controller.serve(first);
  await controller.elect(first, []);
  for (let i = 0; i < 1000; i++) first.put(`body ${i}`);
  await controller.follow(two, first, first.address);
  await waitUntilInSync(first, 2);
  assert.equal(two.store.minPhyOffset, first.store.maxPhyOffset - (first.store.maxPhyOffset % first.store.segmentSize));
});

test('a master that restarts in the same epoch keeps its epoch entry, and its slave resumes', async (t) => {
  const { stage, controller, brokers } = await startReplicaGroup(t, 2);
  const [first, second] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(first, [second]);
  first.put('first life');
  await waitUntilInSync(first, 2);
  await first.close();
  const again = await Replica.autoSwitch(stage, 1);
  controller.serve(again);
  assert.ok(await again.ha.changeToMaster(1, controller.masterEpoch, controller.set));
  await controller.follow(second, again, again.address);
  again.put('second life');
  await waitUntilInSync(again, 2);
  assert.equal(epochsOf(again), '1-0');
  assert.ok(second.bytes.equals(again.bytes));
});

test('a broker that is not master closes replication connections', async (t) => {
  const { brokers } = await startReplicaGroup(t, 1);
  const [host, port] = brokers[0]!.address.split(':');
  const socket = connect(Number(port), host);
  await new Promise((resolve) => socket.on('close', resolve));
});

/**
 * Connects as a replica that reports `maxOffset`, and collects the master's frames until `bytes` of data have arrived.
 */
function capture(
  t: TestContext,
  master: AutoSwitchReplica,
  maxOffset: number,
  bytes: number,
): Promise<(MasterFrame & object)[]> {
  const [host, port] = master.address.split(':');
  const socket = connect(Number(port), host);
  t.after(() => socket.destroy());
  const frames: MasterFrame[] = [];
  const reader = new FrameReader(masterFrameFormat);
  let received = 0;
  socket.write(encodeSlaveHandshake({ syncFromLastFile: false, asyncLearner: true, slaveBrokerId: 9 }));
  return new Promise((resolve) => {
    socket.on('data', (chunk: Buffer) => {
      reader.feed(chunk, {
        header(frame) {
          frames.push(frame);
          if (frame.kind === 'handshake') socket.write(encodeSlaveReport(maxOffset));
          else received += frame.bodySize;
        },
        body() {},
      });
      if (received >= bytes) resolve(frames);
    });
  });
}

test('every frame stays within the epoch in its header and within haTransferBatchSize', async (t) => {
  const { controller, brokers } = await startReplicaGroup(t, 1);
  const [first] = brokers as [AutoSwitchReplica];
  const starts: number[] = [];
  for (let epoch = 1; epoch <= 4; epoch++) {
    starts.push(first.store.maxPhyOffset);
    await controller.elect(first, []);
    for (let i = 0; i < 20; i++) first.put(`epoch ${epoch}`);
    first.store.writeNow();
  }
  const end = first.store.maxPhyOffset;
  const frames = await capture(t, first, 0, end);
  let expected = 0;
  for (const frame of frames) {
    if (frame.kind !== 'transfer') continue;
    assert.equal(frame.offset, expected);
    assert.ok(frame.bodySize <= 1000);
    const epoch = starts.findLastIndex((start) => start <= frame.offset) + 1;
    assert.equal(frame.epoch, epoch);
    assert.equal(frame.epochStartOffset, starts[epoch - 1]);
    assert.ok(frame.offset + frame.bodySize <= (starts[epoch] ?? end));
    expected += frame.bodySize;
  }
  assert.equal(expected, end);
});

/**
 * Creates two stores as they were before controller mode. The second has only the first `count` records of the first.
 */
async function convertedPair(t: TestContext, count: number) {
  const { controller, brokers } = await startReplicaGroup(t, 2);
  const [longer, shorter] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  const ends = Array.from({ length: 60 }, (_, i) => longer.put(`old ${i}`).endOffset);
  longer.store.writeNow();
  shorter.store.appendRaw(0, longer.bytes.subarray(0, ends[count - 1]));
  shorter.store.writeNow();
  return { controller, longer, shorter };
}

test('after conversion to controller mode, a slave with a shorter log catches up', async (t) => {
  const { controller, longer, shorter } = await convertedPair(t, 40);
  const start = longer.store.maxPhyOffset;
  await controller.elect(longer, []);
  longer.put('new');
  await controller.follow(shorter, longer, longer.address);
  await waitUntilInSync(longer, 2);
  assert.ok(shorter.bytes.equals(longer.bytes));
  assert.equal(epochsOf(shorter), `1-${start}`);
});

test('after conversion to controller mode, a slave with a longer log truncates its tail', async (t) => {
  const { controller, longer, shorter } = await convertedPair(t, 40);
  await controller.elect(shorter, []);
  shorter.put('new');
  await controller.follow(longer, shorter, shorter.address);
  await waitUntilInSync(shorter, 2);
  assert.ok(longer.bytes.equals(shorter.bytes));
  await until(
    () => longer.consumable === 41,
    () => longer.consumable,
  );
});
