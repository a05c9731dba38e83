import type { Cluster } from '../cluster/cluster.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { FaultName } from '../faults/faults.ts';

/** The faults that close no connection. A closed one is noticed at once, whatever the settings. */
const silentFaults: ReadonlySet<FaultName> = new Set(['paused', 'disconnected', 'power-loss']);

/**
 * The heartbeat timeout, if a wait may have to outlast it because the master or a controller has been silent. Apache's
 * controller can be left watching a connection that a broker gave up meanwhile, and then misses that broker's end.
 */
export function silenceTimeoutMs(cluster: Cluster, replica: PlannedServer): number {
  const wasSilent = cluster.faults.all.some(
    ({ name, wasMaster, server }) => silentFaults.has(name) && (wasMaster || server.role === 'controller'),
  );
  return wasSilent ? Number(cluster.configOf(replica).controllerHeartBeatTimeoutMills ?? 0) : 0;
}
