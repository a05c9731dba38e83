import { connectedComponents } from './connected-components.ts';
import type { ConfFile } from './conf-file.ts';
import { parseEndpoint, normalizedAddress } from './host.ts';

/** One entry of `controllerDLegerPeers`. */
export interface Peer {
  readonly id: string;
  readonly address: string;
  readonly host: string;
  readonly port: number;
}

/** Parses `n0-host:port;n1-host:port`. Entries that RocketMQ would misread are returned verbatim in `bad`. */
export function readPeers(list: string): { readonly peers: readonly Peer[]; readonly bad: readonly string[] } {
  const peers: Peer[] = [];
  const bad: string[] = [];
  for (const raw of list.split(';').filter((text) => text.trim() !== '')) {
    const item = raw.trim();
    const dash = item.indexOf('-');
    const address = item.slice(dash + 1);
    const parts = dash < 1 ? null : parseEndpoint(address);
    // RocketMQ treats surrounding spaces as part of the id or port.
    if (parts === null || item !== raw) bad.push(raw);
    if (parts !== null) peers.push({ id: item.slice(0, dash), address, ...parts });
  }
  return { peers, bad };
}

export function isJRaft(controller: ConfFile): boolean {
  return controller.text('controllerType') === 'jRaft';
}

export function splitCommaList(text: string): string[] {
  return text.split(',').map((item) => item.trim());
}

/**
 * Returns the configuration key that lists the addresses at which brokers reach the members of this controller's group.
 */
export function controllerAddressKey(controller: ConfFile): 'jRaftControllerRPCAddr' | 'controllerDLegerPeers' {
  return isJRaft(controller) ? 'jRaftControllerRPCAddr' : 'controllerDLegerPeers';
}

export function memberAddresses(controller: ConfFile): string[] {
  if (isJRaft(controller))
    return splitCommaList(controller.text('jRaftControllerRPCAddr')).filter((item) => item !== '');
  return readPeers(controller.text('controllerDLegerPeers')).peers.map(({ address }) => address);
}

/** The `host:port` at which brokers reach this controller; null if its file does not determine it. */
export function ownAddress(controller: ConfFile): string | null {
  if (isJRaft(controller)) {
    const place = splitCommaList(controller.text('jRaftInitConf')).indexOf(controller.text('jRaftServerId'));
    return splitCommaList(controller.text('jRaftControllerRPCAddr'))[place] ?? null;
  }
  const selfId = controller.text('controllerDLegerSelfId');
  return readPeers(controller.text('controllerDLegerPeers')).peers.find(({ id }) => id === selfId)?.address ?? null;
}

export function controllerGroups(controllers: readonly ConfFile[]): ConfFile[][] {
  return connectedComponents(controllers, (file) => memberAddresses(file).map(normalizedAddress));
}
