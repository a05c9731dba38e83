import type { Cluster } from '../cluster/cluster.ts';
import { plannedAddress, isAnnouncedByName } from '../cluster/plan-servers.ts';
import { reservePort } from '../machine/ports.ts';
import { openRelayOnThread } from '../network/relay-thread.ts';

/**
 * The NameServer addresses for a client that cannot resolve the lab's host names. If brokers are announced by name,
 * each NameServer gets a relay that replaces the names in its routes with addresses.
 * @param resources takes ownership of the relays
 */
export async function namesrvAddressesForClient(cluster: Cluster, resources: AsyncDisposableStack): Promise<string[]> {
  const named = cluster.plan.servers.flatMap(({ ports }) => ports).filter(isAnnouncedByName);
  const dialler = Object.fromEntries(named.map(({ announced, listens }) => [announced, listens]));
  const namesrvs = cluster.plan.servers.filter(({ role }) => role === 'namesrv');
  if (Object.keys(dialler).length === 0) return namesrvs.map(plannedAddress);
  return await Promise.all(
    namesrvs.map(async ({ ports: [{ listens: upstream }] }) => {
      const listen = `127.0.0.1:${await reservePort()}`;
      resources.use(await openRelayOnThread({ listen, upstream, dialler, server: {} }));
      return listen;
    }),
  );
}
