// Gives a group the history of a production store: an upgrade, expired files and a failover. A repair that works on a
// fresh store can fail on such a store.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import type { FilledGroup } from './group.fixture.ts';

/** Recovery reads at most this many files by default, from 5.4.0 on. */
const recoveredFilesMax = 10;

export async function buildHistory(group: FilledGroup): Promise<void> {
  await group.fill();
  await group.assertReadable();
  await group.stop(...group.brokers);
  // Deleting the files here saves the minute that a broker waits before its first deletion.
  for (const file of group.expireNextFile()) rmSync(file);
  await upgrade(group);
  await group.send(25);
  await group.assertReadable();
  await failOver(group);
  await group.send(25);
  await group.advanceCheckpoint();
  await group.assertReadable();
  assert.ok(group.logFiles(await group.master()).length > 2 * recoveredFilesMax);
}

async function upgrade(group: FilledGroup): Promise<void> {
  const { cluster, brokers, mode, target } = group;
  for (const broker of brokers) cluster.prepared(broker).reconfigure({ target });
  if (mode === 'controller') {
    const elected = { enableControllerMode: true, controllerAddr: cluster.addresses('controller').join(';') };
    for (const broker of brokers) group.configure(broker, { ...elected, brokerId: undefined, brokerRole: undefined });
    await group.start(brokers[0]!);
  }
  await group.start(...brokers);
}

/** Replaces the master, which returns as a slave. With fixed roles, the brokers swap their roles by hand. */
async function failOver(group: FilledGroup): Promise<void> {
  const master = await group.master();
  if (group.mode === 'fixed-roles') {
    const slave = group.brokers.find((name) => name !== master)!;
    await group.stop(master, slave);
    group.configure(slave, { brokerId: 0, brokerRole: 'ASYNC_MASTER' });
    group.configure(master, { brokerId: 1, brokerRole: 'SLAVE' });
    await group.start(slave, master);
  } else {
    await group.cluster.process(master).kill();
    await group.send(1);
    await group.start(master);
  }
  await group.assertReadable();
  assert.notEqual(await group.master(), master);
}
