import { createTopicOnSlaves } from '../../tools/lab/actions/operator.ts';
import { assertOnlySlavesConnected } from '../../tools/lab/assertions/replication/connections.ts';
import { awaitGroupOnline, awaitTraffic } from '../../tools/lab/assertions/roles/group.ts';
import type { Topology } from '../../tools/lab/settings/topology.ts';
import { explainTooFewRunning, explainTakenDown } from '../../tools/lab/trial/taken-down.ts';
import type { Trial } from '../../tools/lab/trial/trial.ts';
import type { SwitchlabWorld } from './world.ts';

const old = 'nameservers/old';
const elected = 'brokers/controller-mode';

/** Maps each `{group}` phrase to its files in `configs/topologies`. */
export const groupTopologies: Readonly<Record<string, readonly string[]>> = {
  'a group under one controller': ['nameservers/new-and-controller', elected],
  'a group under three controllers': ['nameservers/three-controllers', elected],
  '2 replicas under an embedded controller': ['nameservers/new-with-controller', elected],
  '3 replicas under an embedded controller': ['nameservers/new-with-controller', 'brokers/controller-mode-three'],
  '3 replicas under three controllers': ['nameservers/three-controllers', 'brokers/controller-mode-three'],
  'two groups under an embedded controller': ['nameservers/new-with-controller', 'brokers/controller-mode-two-groups'],
  'a group under three jRaft controllers': ['nameservers/three-jraft-controllers', elected],
  'a group with RocksDB stores': ['nameservers/new-with-controller', 'brokers/rocksdb'],
  'a group whose slave can act as master, and a second group': ['acting-master'],
  'three old brokers in a DLedger group': [old, 'brokers/old-dledger'],
  'three new brokers in a DLedger group': ['nameservers/new-without-controller', 'brokers/new-dledger'],
  'a DLedger group of two brokers of the implementation under test and one of the second': [
    old,
    'brokers/old-dledger-and-a-guest',
  ],
  'brokers of the implementation under test with NameServer and controller of the second implementation': [
    'nameservers/guest-with-controller',
    elected,
  ],
  'brokers of the second implementation with NameServer and controller of the implementation under test': [
    'nameservers/new-with-controller',
    'brokers/guests',
  ],
};

/**
 * Waits until the broker group is online, like `awaitGroupOnline`, in a step that may come after faults. If the
 * scenario's own faults keep the group offline, the error reports a mistake in the scenario.
 */
export async function requireGroupOnline(trial: Trial): Promise<void> {
  const faulty = trial.replicas.filter((replica) => trial.faults.open.includes(replica));
  const asked = trial.isElected ? (['namesrv', 'controller'] as const) : (['namesrv'] as const);
  await awaitGroupOnline(trial).catch((thrown: unknown) => {
    throw explainTooFewRunning(trial, asked, explainTakenDown(trial, faulty, thrown));
  });
}

export async function startGroup(
  world: SwitchlabWorld,
  parts: readonly string[] | Topology,
  traffic = true,
): Promise<void> {
  await world.startTrial(parts);
  await awaitGroupOnline(world.trial);
  if (traffic) await awaitTraffic(world.trial);
}

/**
 * Starts a group with fixed roles, and then its traffic. A slave is listed before it connects to its master, which
 * rightly refuses sends until then if it needs that slave.
 */
export async function startWithConnectedSlaves(
  world: SwitchlabWorld,
  parts: readonly string[] | Topology,
): Promise<void> {
  await startGroup(world, parts, false);
  await assertOnlySlavesConnected(world.trial);
  await awaitTraffic(world.trial);
  await createTopicOnSlaves(world.trial);
}
