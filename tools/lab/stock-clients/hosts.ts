import type { Cluster } from '../cluster/cluster.ts';
import { hostsText } from '../settings/hosts-text.ts';
import { addressOf } from '../cluster/plan-servers.ts';

export function hostsOf(cluster: Cluster): string {
  const named = cluster.plan.servers.filter((server) => addressOf(server).startsWith(`${server.name}:`));
  return hostsText(Object.fromEntries(named.map(({ name }) => [name, '127.0.0.1'])));
}
