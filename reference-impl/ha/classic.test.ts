import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onlyInFullRun } from '../base/full-run.fixture.ts';
import { FaultyTcpRelay, Replica, ReplicaSandbox, until } from './replica.fixture.ts';

test('a slave that is connected from the start replicates the whole log and acknowledges it', async (t) => {
  const stage = new ReplicaSandbox(t);
  const master = await Replica.classic(stage, 0);
  const slave = await Replica.classic(stage, 1);
  slave.ha.setMasterHaAddress(master.address);
  // Wait for the first report. If the master already had several segments, the slave would get only the last.
  await until(
    () => master.ha.replicas[0]?.ackOffset === 0,
    () => master.ha.replicas,
  );
  for (let i = 0; i < 1000; i++) master.put(`body ${i}`);
  await until(
    () => master.ha.push2SlaveMaxOffset === master.store.maxPhyOffset,
    () => master.ha.replicas,
  );
  assert.ok(slave.bytes.equals(master.bytes));
  assert.equal(master.ha.offsetAckedBy(1), master.store.maxPhyOffset);
  assert.equal(master.ha.offsetAckedBy(2), 0);
  await until(
    () => slave.consumable === 1000,
    () => slave.consumable,
  );
});

test('an empty slave receives only the last segment', async (t) => {
  const stage = new ReplicaSandbox(t);
  const master = await Replica.classic(stage, 0);
  const slave = await Replica.classic(stage, 1);
  for (let i = 0; i < 1000; i++) master.put(`body ${i}`);
  master.store.writeNow();
  slave.ha.setMasterHaAddress(master.address);
  await until(
    () => slave.store.writtenOffset === master.store.writtenOffset,
    () => slave.store.writtenOffset,
  );
  const { segmentSize, maxPhyOffset } = master.store;
  assert.equal(slave.store.minPhyOffset, maxPhyOffset - (maxPhyOffset % segmentSize));
});

test('replication is throttled to maxHaTransferByteInSecond', async (t) => {
  const stage = new ReplicaSandbox(t);
  const limit = 20_000;
  const master = await Replica.classic(stage, 0, { maxHaTransferByteInSecond: limit });
  const slave = await Replica.classic(stage, 1);
  slave.ha.setMasterHaAddress(master.address);
  await until(
    () => master.ha.replicas[0]?.ackOffset === 0,
    () => master.ha.replicas,
  );
  const startMs = Date.now();
  for (let i = 0; i < 500; i++) master.put('x'.repeat(100));
  await until(
    () => master.ha.push2SlaveMaxOffset === master.store.maxPhyOffset,
    () => slave.store.writtenOffset,
  );
  const tookMs = Date.now() - startMs;
  const sent = master.store.maxPhyOffset;
  assert.ok(sent > 3 * limit);
  // A transfer that starts late in a second can use two seconds' budgets almost at once.
  assert.ok(tookMs > (Math.ceil(sent / limit) - 2) * 1000, `${sent} bytes in ${tookMs} ms`);
  assert.ok(slave.bytes.equals(master.bytes));
});

test('classic replication recovers from a disconnect after any byte', onlyInFullRun, async (t) => {
  const stage = new ReplicaSandbox(t);
  const master = await Replica.classic(stage, 0);
  const slave = await Replica.classic(stage, 1);
  const relay = await FaultyTcpRelay.to(stage, () => master.address);
  slave.ha.setMasterHaAddress(relay.address);
  for (let cut = 1; cut <= 130; cut++) {
    relay.bytesToClient = cut;
    master.put(`message ${cut}`);
    await until(
      () => relay.bytesToClient <= 0,
      () => [cut, relay.bytesToClient],
    );
    relay.bytesToClient = Infinity;
    await until(
      () => slave.store.writtenOffset === master.store.writtenOffset,
      () => [cut, slave.store.writtenOffset],
    );
  }
  assert.ok(slave.bytes.equals(master.bytes));
});

test("a slave whose log is ahead of its master's is rejected and keeps its log", async (t) => {
  const stage = new ReplicaSandbox(t);
  const master = await Replica.classic(stage, 0);
  const slave = await Replica.classic(stage, 1);
  slave.put('a log of its own');
  slave.store.writeNow();
  const slaveEnd = slave.store.writtenOffset;
  slave.ha.setMasterHaAddress(master.address);
  let refusals = 0;
  master.ha.onProgress(() => refusals++);
  await until(
    () => refusals > 0,
    () => master.ha.replicas,
  );
  assert.equal(slave.store.writtenOffset, slaveEnd);
  assert.equal(master.ha.push2SlaveMaxOffset, 0, 'what the master stores next is not there');
});

test('a stopped service ignores a new master address', async (t) => {
  const stage = new ReplicaSandbox(t);
  const master = await Replica.classic(stage, 0);
  for (const slave of [await Replica.classic(stage, 1), await Replica.autoSwitch(stage, 2)]) {
    await slave.ha.stop();
    slave.ha.setMasterHaAddress(master.address);
    assert.equal(slave.ha.slave.masterHaAddress, null);
  }
});
