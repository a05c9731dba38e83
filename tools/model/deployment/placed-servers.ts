// The servers of a deployment with their hosts. A file can stand for several pods, and a server that others list can lack a file.
import path from 'node:path';
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import type { ConfFile } from './conf-file.ts';
import { memberAddresses, ownAddress } from './controllers.ts';
import type { ConfiguredGroup, Deployment } from './deployment.ts';
import { normalizedAddress, normalizedHost, parseEndpoint } from './host.ts';

export interface PlacedServer {
  /** The path of its file, if nothing names the host. */
  readonly host: string;
  readonly isHostKnown: boolean;
  /** Null for a server that only other files mention. */
  readonly file: ConfFile | null;
}

export function placedReplicas(deployment: Deployment, { replicas }: ConfiguredGroup): PlacedServer[] {
  return [...Map.groupBy(replicas, (file) => file)].flatMap(([file, { length }]) => podsOf(deployment, file, length));
}

/** Every member of a group of controllers. @param files the group's files; with none, the brokers' `controllerAddr` counts */
export function placedControllers(deployment: Deployment, files: readonly ConfFile[]): PlacedServer[] {
  const [first] = files;
  const listed = first === undefined ? dialledControllers(deployment) : memberAddresses(first);
  const addresses = listed.filter((address) => parseEndpoint(address) !== null).map(normalizedAddress);
  if (addresses.length < files.length) return files.flatMap((file) => podsOf(deployment, file));
  return [...new Set(addresses)].map((address) => {
    const file = files.find((one) => normalizedAddress(ownAddress(one) ?? '') === address) ?? null;
    return file !== null && podCount(file) === 1 ? podsOf(deployment, file)[0]! : atAddress(address, file);
  });
}

export function atAddress(address: string, file: ConfFile | null): PlacedServer {
  return { host: normalizedHost(parseEndpoint(address)?.host ?? address), isHostKnown: true, file };
}

/** The servers that read one file. Each pod counts as a host. */
export function podsOf(deployment: Deployment, file: ConfFile, count = podCount(file)): PlacedServer[] {
  const known = deployment.hostOf(file);
  const host = known ?? file.path;
  return Array.from({ length: count }, (_, i) => ({
    host: count === 1 ? host : `${host}-${i}`,
    isHostKnown: known !== null,
    file,
  }));
}

/** Each host with the paths and names of its files, by which a site may name it too. */
export function hostsWithFiles(servers: readonly PlacedServer[]): Map<string, string[]> {
  const namesOf = ({ file }: PlacedServer) => (file === null ? [] : [file.path, path.basename(file.path)]);
  return new Map([...Map.groupBy(servers, ({ host }) => host)].map(([host, own]) => [host, own.flatMap(namesOf)]));
}

function podCount({ facts }: ConfFile): number {
  return Math.max(1, facts.workload?.replicas ?? 1);
}

/** A name that is looked up in DNS stands for an unknown number of controllers. */
function dialledControllers({ controllerModeBrokers }: Deployment): string[] {
  const listing = controllerModeBrokers.filter((broker) => !broker.flag('fetchControllerAddrByDnsLookup'));
  return listing.flatMap((broker) => splitAddresses(broker.text('controllerAddr')));
}
