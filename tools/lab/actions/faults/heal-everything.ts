import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import type { Trial } from '../../trial/trial.ts';
import { Partition } from './partition.ts';

/** Clears all faults, and waits until every server runs, every replica is in sync and sends are acknowledged. */
export async function healEverything(trial: Trial): Promise<void> {
  const { cluster, faults } = trial;
  await trial.with(Partition).heal();
  // Clear faults sequentially within a process, because two servers can share one.
  const hit = [...Map.groupBy(faults.open, ({ process }) => process).values()];
  await Promise.all(
    hit.map(async (servers) => {
      for (const server of servers) await cluster.mend(server);
    }),
  );
  await awaitGroupOnline(trial);
  // Wait for acknowledgements, not deliveries: lost messages are never delivered, and the next step checks for them.
  await trial.traffic.awaitAcknowledged();
}
