import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { parseAddress, normalizedAddress } from '../../../model/deployment/host.ts';
import { haPort } from '../../../model/deployment/ports.ts';
import { clusterPorts } from '../../../lab/machine/ports.ts';
import type { DeployedServer } from './server.ts';
import { splitSemicolonList } from './namesrvs.ts';
import { replicationAddressesOf } from '../../../model/deployment/addresses.ts';

/**
 * Maps each address of the user's cluster, normalized by `normalizedAddress`, to its local address in the rehearsal.
 */
export type LabAddresses = ReadonlyMap<string, string>;

/**
 * Reserves a loopback port for every address that the servers listen on.
 * @param ports the allocator that also supplies the rehearsal's other ports
 */
export async function reserveLabAddresses(
  servers: readonly DeployedServer[],
  ports = clusterPorts(),
): Promise<LabAddresses> {
  const port = () => ports.reserve();
  const brokerPorts = () => ports.reserveBroker();
  const places = new Map<string, string>();
  const place = async (address: string, reserve: () => Promise<number>) => {
    const known = normalizedAddress(address);
    if (!places.has(known)) places.set(known, `127.0.0.1:${await reserve()}`);
  };
  for (const { role, address, controllerAddress, file } of servers) {
    await place(address, role === 'broker' ? brokerPorts : port);
    if (controllerAddress !== null) await place(controllerAddress, port);
    if (role === 'broker')
      for (const replication of [haAddressOf(address, file), ...replicationAddressesOf(file)])
        places.set(normalizedAddress(replication), addressWithNextPort(places.get(normalizedAddress(address))!));
    if (role === 'broker' && file.flag('enableDLegerCommitLog'))
      for (const peer of splitSemicolonList(file.text('dLegerPeers'))) await place(peerAddress(peer), port);
  }
  return places;
}

function haAddressOf(address: string, file: ConfFile): string {
  const host = file.given('brokerIP2')?.value.trim() ?? parseAddress(address).host;
  return `${host}:${haPort(file)}`;
}

/** Returns the address with its port increased by one, which is the HA address in the rehearsal. */
export function addressWithNextPort(address: string): string {
  const { host, port } = parseAddress(address);
  return `${host}:${port + 1}`;
}

/** Extracts `host:port` from a peer entry `n0-host:port`. */
export function peerAddress(peer: string): string {
  return peer.slice(peer.indexOf('-') + 1);
}
