import assert from 'node:assert/strict';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { type AutoSwitchReplica, startReplicaGroup, waitUntilInSync } from './group.fixture.ts';
import { Replica, until } from './replica.fixture.ts';

test('a replica whose whole store is restored from before a failover truncates its unreplicated message again', async (t) => {
  const { master, restored } = await restoreAfterFailover(t, '.');
  assert.deepEqual(restored.bytes, master.bytes);
});

// docs/development/server.md lists this limit, which Apache RocketMQ shares (restored-log-keeps-truncated-tail).
test('known fault: a replica whose commit log alone is restored keeps that message, and counts as in sync', async (t) => {
  const { master, restored } = await restoreAfterFailover(t, 'commitlog');
  assert.deepEqual([master.bytes.includes('old tail'), restored.bytes.includes('old tail')], [false, true]);
});

/**
 * Backs up a master with a message that its slave lacks, and restores `part` of its store after it has rejoined as a
 * slave.
 */
async function restoreAfterFailover(t: TestContext, part: string) {
  const { stage, controller, brokers } = await startReplicaGroup(t, 2);
  const [former, master] = brokers as [AutoSwitchReplica, AutoSwitchReplica];
  const store = join(stage.folder, '1', part);
  const backup = join(stage.folder, 'backup');
  const rejoin = async (text: string) => {
    const { endOffset } = master.put(text);
    const slave = await Replica.autoSwitch(stage, 1);
    await controller.follow(slave, master, master.address);
    await until(
      () => master.ha.replicas[0]?.ackOffset === endOffset,
      () => master.ha.replicas,
    );
    await waitUntilInSync(master, 2);
    return slave;
  };
  await controller.elect(former, [master]);
  former.put('shared');
  await waitUntilInSync(former, 2);
  await controller.elect(master, []);
  former.put('old tail');
  await former.close();
  cpSync(store, backup, { recursive: true });
  await (await rejoin('new tail')).close();
  rmSync(store, { recursive: true });
  cpSync(backup, store, { recursive: true });
  return { master, restored: await rejoin('later') };
}
