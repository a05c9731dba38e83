import { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { parseEndpoint, parseAddress, normalizedHost } from '../../../model/deployment/host.ts';
import type { AddressedNamesrv } from '../../../model/deployment/namesrvs.ts';
import { splitSemicolonList } from './namesrvs.ts';

/**
 * Creates default configurations for the controllers that brokers connect to when no controller file was given. Returns
 * none if the controllers may run inside NameServers that have no file either, because those are upgraded differently.
 */
export function controllersWithoutFile(deployment: Deployment, namesrvs: readonly AddressedNamesrv[]): ConfFile[] {
  const { controllers, controllerModeBrokers } = deployment;
  const listing = controllerModeBrokers.filter((broker) => !broker.flag('fetchControllerAddrByDnsLookup'));
  if (controllers.length > 0 || listing.length === 0) return [];
  const addresses = [...new Set(listing.flatMap((broker) => splitSemicolonList(broker.text('controllerAddr'))))];
  const unknown = new Set(namesrvs.filter(({ hasFile }) => !hasFile).map(({ address }) => hostOf(address)));
  if (addresses.some((address) => parseEndpoint(address) === null || unknown.has(hostOf(address)))) return [];
  const isOperated = deployment.workloads.some(({ kind, role }) => kind === 'operator' && role === 'controller');
  const peers = addresses.map((address, i) => `n${i}-${address}`).join(';');
  return addresses.map((address, i) => {
    const settings = {
      controllerDLegerGroup: 'controllers',
      controllerDLegerPeers: peers,
      controllerDLegerSelfId: `n${i}`,
      // The RocketMQ operator sets this path for each of its pods.
      ...(isOperated && { controllerStorePath: '/root/store' }),
    };
    return new ConfFile({
      path: `controller ${address}`,
      role: 'controller',
      version: listing[0]!.version,
      versionGiven: false,
      host: parseAddress(address).host,
      pairs: Object.entries(settings).map(([key, value]) => ({ key, value, line: 1 })),
    });
  });
}

const hostOf = (address: string) => normalizedHost(parseAddress(address).host);
