// Assigns the servers of a deployment to hosts. One file can configure several pods, and a server may be known only
// from other servers' files.
import path from 'node:path';
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import type { ConfFile } from './conf-file.ts';
import { memberAddresses, ownAddress } from './controllers.ts';
import type { ConfiguredGroup, Deployment } from './deployment.ts';
import { normalizedAddress, normalizedHost, parseEndpoint } from './host.ts';

export interface PlacedServer {
  /** The host name or, if that is unknown, the path of the server's file. */
  readonly host: string;
  readonly isHostKnown: boolean;
  /** The server's configuration file; null if the server is known only from other servers' files. */
  readonly file: ConfFile | null;
}

export function placedReplicas(deployment: Deployment, { replicas }: ConfiguredGroup): PlacedServer[] {
  return [...Map.groupBy(replicas, (file) => file)].flatMap(([file, { length }]) =>
    serversReadingFile(deployment, file, length),
  );
}

/**
 * Returns every member of a controller group, with its host.
 * @param files the group's files; if there are none, the members are taken from the brokers' `controllerAddr`
 */
export function placedControllers(deployment: Deployment, files: readonly ConfFile[]): PlacedServer[] {
  const [first] = files;
  const listed = first === undefined ? dialledControllers(deployment) : memberAddresses(first);
  const addresses = listed.filter((address) => parseEndpoint(address) !== null).map(normalizedAddress);
  if (addresses.length < files.length) return files.flatMap((file) => serversReadingFile(deployment, file));
  return [...new Set(addresses)].map((address) => {
    const file = files.find((file) => normalizedAddress(ownAddress(file) ?? '') === address) ?? null;
    return file !== null && podCount(file) === 1
      ? serversReadingFile(deployment, file)[0]!
      : serverAtAddress(address, file);
  });
}

export function serverAtAddress(address: string, file: ConfFile | null): PlacedServer {
  return { host: normalizedHost(parseEndpoint(address)?.host ?? address), isHostKnown: true, file };
}

/** The servers that read one file. Each pod counts as a host. */
export function serversReadingFile(deployment: Deployment, file: ConfFile, count = podCount(file)): PlacedServer[] {
  const known = deployment.hostOf(file);
  const host = known ?? file.path;
  return Array.from({ length: count }, (_, i) => ({
    host: count === 1 ? host : `${host}-${i}`,
    isHostKnown: known !== null,
    file,
  }));
}

/** Maps each host to the paths and base names of its files, which `--site` accepts as aliases for the host. */
export function fileNamesByHost(servers: readonly PlacedServer[]): Map<string, string[]> {
  const namesOf = ({ file }: PlacedServer) => (file === null ? [] : [file.path, path.basename(file.path)]);
  return new Map(
    [...Map.groupBy(servers, ({ host }) => host)].map(([host, onHost]) => [host, onHost.flatMap(namesOf)]),
  );
}

function podCount({ facts }: ConfFile): number {
  return Math.max(1, facts.workload?.replicas ?? 1);
}

/**
 * The controllers in the brokers' `controllerAddr`. Brokers that use DNS lookup are skipped, because one name can
 * resolve to any number of them.
 */
function dialledControllers({ controllerModeBrokers }: Deployment): string[] {
  const listing = controllerModeBrokers.filter((broker) => !broker.flag('fetchControllerAddrByDnsLookup'));
  return listing.flatMap((broker) => splitAddresses(broker.text('controllerAddr')));
}
