import type { Cluster } from '../cluster/cluster.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { FaultName } from '../faults/faults.ts';

/** The faults that close no connection. A closed one is noticed at once, whatever the settings. */
const silentFaults: ReadonlySet<FaultName> = new Set(['paused', 'disconnected', 'power-loss']);

/**
 * The heartbeat timeout, if the wait may have to outlast it. That is so for a failover after the master fell silent,
 * and for a group that is to come online after a controller or the master did.
 */
export function silenceTimeoutMs(cluster: Cluster, replica: PlannedServer, deadline: 'online' | 'switch'): number {
  const wasSilent = cluster.faults.all.some(
    ({ name, wasMaster, server }) =>
      silentFaults.has(name) && (wasMaster || (deadline === 'online' && server.role === 'controller')),
  );
  return wasSilent ? Number(cluster.configOf(replica).controllerHeartBeatTimeoutMills ?? 0) : 0;
}
