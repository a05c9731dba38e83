import { isOnline } from '../assertions/group.ts';
import type { Trial } from '../trial/trial.ts';
import { Partition } from './partition.ts';

/** Ends every fault that lasts. Then all servers run, every replica is in sync, and messages are taken. */
export async function healEverything(trial: Trial): Promise<void> {
  const { cluster, faults } = trial;
  await trial.with(Partition).heal();
  // Two servers can be one process.
  const hit = [...Map.groupBy(faults.open, ({ process }) => process).values()];
  await Promise.all(
    hit.map(async (servers) => {
      for (const server of servers) await cluster.mend(server);
    }),
  );
  await isOnline(trial);
  // What was lost before is never delivered, and for the next step to check.
  await trial.traffic.acknowledges();
}
