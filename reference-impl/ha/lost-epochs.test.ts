import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { type AutoSwitchReplica, epochsOf, startReplicaGroup, waitUntilInSync } from './group.fixture.ts';
import { Replica, until } from './replica.fixture.ts';

for (const deletedOnSlave of [0, 1, 2])
  test(`a slave without its epoch file rejoins when the master has deleted one log file, and the slave ${deletedOnSlave}`, async (t) => {
    const { stage, controller, brokers } = await startReplicaGroup(t, 2);
    const [former, master] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
    await controller.elect(former, [master]);
    former.put('first epoch');
    await waitUntilInSync(former, 2);
    await controller.elect(master, [former]);
    for (let i = 0; i < 100; i++) master.put('x'.repeat(1000));
    await waitUntilInSync(master, 2);
    await deleteFiles(master, 1);
    await deleteFiles(former, deletedOnSlave);
    await until(
      () => master.ha.epochs.length === 1,
      () => epochsOf(master),
    );
    await former.close();
    for (const name of ['epochFileCheckpoint', 'epochFileCheckpoint.bak'])
      rmSync(join(stage.folder, '1', name), { force: true });

    const slave = await Replica.autoSwitch(stage, 1);
    await controller.follow(slave, master, master.address);
    master.put('later');
    await until(
      () => slave.consumable === 102,
      () => slave.consumable,
    );
    const shared = Math.min(slave.bytes.length, master.bytes.length);
    assert.deepEqual(
      [epochsOf(slave), slave.bytes.subarray(-shared)],
      [epochsOf(master), master.bytes.subarray(-shared)],
    );
  });

async function deleteFiles({ store: { oldFiles } }: AutoSwitchReplica, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    await until(
      () => oldFiles.firstSegment() !== null,
      () => 'no checkpoint',
    );
    oldFiles.deleteFirstSegment();
  }
}
