import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { StallableDisk } from '../base/stallable-disk.fixture.ts';
import { Replica, ReplicaSandbox, until } from './replica.fixture.ts';
import type { AutoSwitchHaService } from './types.ts';

// With SYNC_FLUSH a replica acknowledges only flushed data, so acknowledged data survives a power failure.

async function pair(t: TestContext) {
  const stage = new ReplicaSandbox(t);
  const disks = { master: new StallableDisk(), slave: new StallableDisk() };
  const flushed = (held: StallableDisk) => ({ flushDiskType: 'SYNC_FLUSH' as const, disk: held.disk });
  const master = await Replica.autoSwitch(stage, 1, {}, flushed(disks.master));
  const slave = await Replica.autoSwitch(stage, 2, {}, flushed(disks.slave));
  await master.ha.changeToMaster(1, 1, { members: new Set([1, 2]), epoch: 1 });
  await slave.ha.changeToSlave(2, 1, 1);
  // Release the disks, or a failed test would hang while closing its stores.
  stage.closing(() => {
    for (const held of Object.values(disks)) held.release();
  });
  return { master, slave, disks };
}

/** Waits for two heartbeats, by which time the first one and all earlier reports have reached the master. */
async function twoHeartbeats({ ha }: Replica<AutoSwitchHaService>): Promise<void> {
  for (let i = 0; i < 2; i++) {
    const before = ha.slave.lastWriteTimestamp;
    await until(
      () => ha.slave.lastWriteTimestamp > before,
      () => ha.slave,
    );
  }
}

test('a slave reports only its flushed offset', async (t) => {
  const { master, slave, disks } = await pair(t);
  slave.ha.setMasterHaAddress(master.address);
  disks.slave.held = true;
  const { endOffset } = master.put('one');
  await until(
    () => slave.store.writtenOffset === endOffset && disks.slave.waiting > 0,
    () => slave.store.writtenOffset,
  );
  await twoHeartbeats(slave);
  assert.equal(master.ha.allAckOffset, 0);
  disks.slave.release();
  await until(
    () => master.ha.allAckOffset === endOffset,
    () => master.ha.allAckOffset,
  );
});

test('a reconnecting slave flushes its log first and then resumes from the end of it', async (t) => {
  const { master, slave, disks } = await pair(t);
  slave.ha.setMasterHaAddress(master.address);
  master.put('one');
  await until(
    () => slave.store.safeOffset === master.store.safeOffset && slave.store.safeOffset > 0,
    () => slave.store.safeOffset,
  );
  disks.slave.held = true;
  const { endOffset } = master.put('two');
  await until(
    () => slave.store.writtenOffset === endOffset,
    () => slave.store.writtenOffset,
  );
  const acks: number[] = [];
  slave.ha.setMasterHaAddress(null);
  await until(
    () => master.ha.replicas.length === 0,
    () => master.ha.replicas,
  );
  master.ha.onProgress(() => acks.push(...master.ha.replicas.map(({ ackOffset }) => ackOffset)));
  slave.ha.setMasterHaAddress(master.address);
  await until(
    () => slave.ha.slave.connected,
    () => slave.ha.slave,
  );
  disks.slave.release();
  await until(
    () => master.ha.allAckOffset === endOffset,
    () => master.ha.replicas,
  );
  assert.equal(
    acks.find((ack) => ack !== -1),
    endOffset,
  );
  assert.deepEqual(slave.bytes, master.bytes);
});

test('a master sends only flushed data, because a power failure could replace unflushed bytes', async (t) => {
  const { master, slave, disks } = await pair(t);
  slave.ha.setMasterHaAddress(master.address);
  const { endOffset: flushed } = master.put('one');
  await until(
    () => slave.store.writtenOffset === flushed,
    () => slave.store.writtenOffset,
  );
  disks.master.held = true;
  const { endOffset } = master.put('two');
  await until(
    () => master.store.writtenOffset === endOffset && disks.master.waiting > 0,
    () => master.store.writtenOffset,
  );
  await twoHeartbeats(slave);
  assert.equal(slave.store.writtenOffset, flushed);
  // A new connection must not expose unflushed data either, in its handshake or its transfer.
  slave.ha.setMasterHaAddress(null);
  slave.ha.setMasterHaAddress(master.address);
  await until(
    () => master.ha.replicas[0]?.ackOffset === flushed,
    () => master.ha.replicas,
  );
  await twoHeartbeats(slave);
  assert.equal(slave.store.writtenOffset, flushed);
  disks.master.release();
  await until(
    () => slave.store.writtenOffset === endOffset,
    () => slave.store.writtenOffset,
  );
});

test('a promotion to master completes only after the replicated data is flushed', async (t) => {
  const { master, slave, disks } = await pair(t);
  slave.ha.setMasterHaAddress(master.address);
  disks.slave.held = true;
  const { endOffset } = master.put('one');
  await until(
    () => slave.store.writtenOffset === endOffset,
    () => slave.store.writtenOffset,
  );
  let serves = false;
  const change = slave.ha.changeToMaster(2, 2, { members: new Set([2]), epoch: 2 }).then((done) => (serves = done));
  await until(
    () => disks.slave.waiting > 0,
    () => disks.slave.waiting,
  );
  assert.equal(serves, false);
  // Simulate a response from a NameServer that still knows the old master.
  slave.ha.setMasterHaAddress(master.address);
  assert.equal(slave.ha.slave.masterHaAddress, null);
  disks.slave.release();
  await change;
  assert.equal(serves, true);
  assert.equal(slave.store.confirmOffset, endOffset);
});

test('a master without slaves exposes only flushed messages to consumers', async (t) => {
  const { master, disks } = await pair(t);
  master.ha.installSyncStateSet({ members: new Set([1]), epoch: 2 });
  disks.master.held = true;
  const { endOffset } = master.put('one');
  await until(
    () => disks.master.waiting > 0,
    () => disks.master.waiting,
  );
  assert.deepEqual([master.store.writtenOffset, master.store.confirmOffset], [endOffset, 0]);
  disks.master.release();
  await until(
    () => master.store.confirmOffset === endOffset,
    () => master.store.confirmOffset,
  );
});
