import type { Cluster } from '../cluster/cluster.ts';
import { jvmHostsFileText } from '../settings/hosts-text.ts';
import { plannedAddress } from '../cluster/plan-servers.ts';

export function clusterHostsFileText(cluster: Cluster): string {
  const named = cluster.plan.servers.filter((server) => plannedAddress(server).startsWith(`${server.name}:`));
  return jvmHostsFileText(Object.fromEntries(named.map(({ name }) => [name, '127.0.0.1'])));
}
