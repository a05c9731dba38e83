import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint, isLoopback, normalizedHost } from '../../../../model/deployment/host.ts';

export interface NamesrvAddress {
  readonly host: string;
  readonly port: number;
}

/**
 * The NameServers that a broker registers with. Loopback is replaced by the broker's host. Empty if the broker looks
 * them up dynamically, or if the list is malformed.
 */
export function namesrvsListedBy(broker: ConfFile, deployment: Deployment): NamesrvAddress[] {
  if (broker.flag('fetchNameSrvAddrByDnsLookup') || broker.flag('fetchNamesrvAddrByAddressServer')) return [];
  const items = broker.text('namesrvAddr').replace(/;+$/, '').split(';');
  const list = items.map((item) => (item === item.trim() ? parseEndpoint(item) : null));
  if (list.includes(null)) return [];
  return list.flatMap((address) => {
    if (address === null) return [];
    const host = isLoopback(address.host) ? (deployment.hostOf(broker) ?? '127.0.0.1') : normalizedHost(address.host);
    return [{ host, port: address.port }];
  });
}

export function namesrvAddressText({ host, port }: NamesrvAddress): string {
  return `${host}:${port}`;
}
