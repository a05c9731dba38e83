import path from 'node:path';
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import { connectedComponents } from './connected-components.ts';
import type { ConfFile } from './conf-file.ts';
import { memberAddresses, ownAddress, readPeers } from './controllers.ts';
import { hasEmbeddedController } from './deployment.ts';
import { parseEndpoint, isLoopback, normalizedAddress } from './host.ts';
import { announcedAddress } from './ports.ts';

/**
 * Splits files into the clusters that they describe. A folder may hold one cluster, a subfolder per machine or role,
 * several environments, or alternatives like a distribution's samples. Parts that share an address form one cluster.
 * Parts that define the same broker, or have separate NameServers, are separate clusters.
 */
export function splitIntoClusters(files: readonly ConfFile[]): ConfFile[][] {
  return clustersBelow(files.map((file) => ({ file, folders: foldersOf(file) })));
}

/**
 * Returns the names of the folders on a file's path. A Compose file counts as a folder, so that its services are
 * separate from those of other Compose files next to it.
 */
function foldersOf({ path: file, facts: { workload } }: ConfFile): string[] {
  const place = workload?.docker === undefined ? path.dirname(file) : workload.path;
  return path.normalize(place).split(path.sep);
}

interface Located {
  readonly file: ConfFile;
  /** The folders between the current level and the file. */
  readonly folders: readonly string[];
}

function clustersBelow(files: readonly Located[]): ConfFile[][] {
  const here = files.filter(({ folders }) => folders.length === 0).map(({ file }) => file);
  const byFolder = Map.groupBy(
    files.filter(({ folders }) => folders.length > 0),
    ({ folders }) => folders[0]!,
  );
  const below = [...byFolder.values()].flatMap((inFolder) =>
    clustersBelow(inFolder.map(({ file, folders }) => ({ file, folders: folders.slice(1) }))),
  );
  const all = [...(here.length === 0 ? [] : [here]), ...below];
  const versions = versionsAmong(all);
  const parts = mergePartsSharingAddresses(all.filter((part) => !versions.has(part)));
  const others =
    parts.length > 1 && areSeparateClusters(parts) ? parts : [parts.flat()].filter(({ length }) => length > 0);
  return [...versions, ...others];
}

/**
 * Finds parts that are versions of one cluster, before and after a change: they share two or more broker addresses. A
 * single shared address just means that a file was copied to another machine.
 */
function versionsAmong(parts: readonly ConfFile[][]): Set<ConfFile[]> {
  const owners = new Map<string, number>();
  const common = new Map<string, number>();
  const versions = new Set<ConfFile[]>();
  for (const [i, part] of parts.entries())
    for (const address of new Set(part.flatMap((file) => announcedAddress(file) ?? []))) {
      const first = owners.get(address) ?? i;
      owners.set(address, first);
      const count = (common.get(`${first} ${i}`) ?? 0) + 1;
      common.set(`${first} ${i}`, count);
      if (first !== i && count > 1) versions.add(parts[first]!).add(part);
    }
  return versions;
}

function mergePartsSharingAddresses(parts: readonly ConfFile[][]): ConfFile[][] {
  return connectedComponents(parts, (part) => part.flatMap(addressesOf)).map((same) => same.flat());
}

/**
 * Whether the parts are separate clusters. They are if two parts define the same process, or if a part shares no broker
 * group with the others.
 */
function areSeparateClusters(parts: readonly ConfFile[][]): boolean {
  const seen = new Set<string>();
  for (const part of parts) {
    const identities = new Set(part.flatMap(identityOf));
    if ([...identities].some((identity) => seen.has(identity))) return true;
    for (const identity of identities) seen.add(identity);
  }
  // Parts without a common address still belong together if they hold replicas of the same broker group.
  const groups = parts
    .filter((part) => part.some((file) => file.role === 'broker' && addressesOf(file).length > 0))
    .map((part) => new Set(part.flatMap(groupOf)));
  const partCountByGroup = new Map<string, number>();
  for (const group of groups.flatMap((group) => [...group]))
    partCountByGroup.set(group, (partCountByGroup.get(group) ?? 0) + 1);
  return (
    groups.length > 1 &&
    groups.some((groupNames) => [...groupNames].every((group) => partCountByGroup.get(group) === 1))
  );
}

/**
 * Returns the identity of the file's server, which must be unique within a cluster: the group and id of a broker with a
 * fixed role, or the address of a controller. The list is empty if there is no such identity.
 */
function identityOf(file: ConfFile): string[] {
  if (file.role === 'broker') {
    const isElected = file.flag('enableControllerMode') || file.flag('enableDLegerCommitLog');
    const id = file.text('brokerRole') === 'SLAVE' ? file.text('brokerId') : '0';
    return isElected || file.given('brokerName') === undefined ? [] : [`${groupOf(file)[0]}#${id}`];
  }
  const address = file.role === 'controller' || hasEmbeddedController(file) ? ownAddress(file) : null;
  return address === null ? [] : [normalizedAddress(address)];
}

function groupOf(file: ConfFile): string[] {
  if (file.role !== 'broker') return [];
  return [`${file.text('brokerClusterName')}#${file.text('brokerName')}`];
}

/**
 * Returns the non-loopback addresses that a file mentions. A host name without a dot is prefixed with its container
 * network, because it resolves only there.
 */
function addressesOf(file: ConfFile): string[] {
  const lists = ['namesrvAddr', 'controllerAddr', 'haMasterAddress'].map((key) => file.given(key)?.value ?? '');
  const peers = readPeers(file.given('dLegerPeers')?.value ?? '').peers.map(({ address }) => address);
  const members = file.role === 'controller' || hasEmbeddedController(file) ? memberAddresses(file) : [];
  const network = file.facts.workload?.network ?? file.facts.workload?.path;
  const named = lists
    .flatMap(splitAddresses)
    .concat(peers, members)
    .filter((address) => !isLoopback(parseEndpoint(address)?.host ?? 'localhost'))
    .map(normalizedAddress)
    .map((address) => (network === undefined || address.includes('.') ? address : `${network} ${address}`));
  return network === undefined ? named : [...named, network];
}
