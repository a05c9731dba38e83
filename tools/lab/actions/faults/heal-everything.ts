import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import type { Trial } from '../../trial/trial.ts';
import { MachineFailures } from './lost-servers.ts';
import { Partition } from './partition.ts';

/** Clears all faults, and waits until every server runs, every replica is in sync and sends are acknowledged. */
export async function healEverything(trial: Trial): Promise<void> {
  await recoverGroup(trial);
  // Wait for acknowledgements, not deliveries: lost messages are never delivered, and the next step checks for them.
  if (trial.hasTraffic) await trial.traffic.awaitAcknowledged();
}

/** Like `healEverything`, but does not wait for sends. */
export async function recoverGroup(trial: Trial): Promise<void> {
  await trial.with(Partition).heal();
  await trial.with(MachineFailures).end(trial.faults.open);
  await trial.cluster.mendTogether(trial.faults.open);
  // Heal every link. A step that was aborted halfway may have left a fault behind, which must not be blamed on the
  // servers.
  for (const link of trial.cluster.network.allLinks) if (link.fault !== 'none') await link.heal();
  await awaitGroupOnline(trial);
}
