// A failure domain is a host or a pod: all servers in it stop together. Two servers count as sharing a domain only if
// the files show that they do.
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import type { ConfFile } from './conf-file.ts';
import { ownAddress } from './controllers.ts';
import type { ConfiguredGroup, Deployment } from './deployment.ts';
import { inDLedgerMode } from './dledger-groups.ts';
import { announcedHost, isLoopback, parseEndpoint, normalizedAddress } from './host.ts';
import { placedControllers } from './placed-servers.ts';
import type { Workload } from './platforms/workload.ts';
import { raftMembersOf } from './raft-members.ts';

export interface FailureDomain {
  /**
   * The kind `host of` means that the host is unknown. In that case, `name` is the path of a file that is read on the
   * host.
   */
  readonly kind: 'host' | 'pod' | 'host of';
  readonly name: string;
}

export interface PlacedReplica {
  readonly domain: FailureDomain;
  readonly file: ConfFile;
}

export const domainKey = ({ kind, name }: FailureDomain) => `${kind} ${name}`;

/**
 * Returns each replica of a broker group with its failure domain. For a DLedger group, all listed peers are included,
 * even if their files are missing.
 */
export function replicaDomains(deployment: Deployment, { replicas }: ConfiguredGroup): PlacedReplica[] {
  const placements = [...new Set(replicas)].flatMap((file) =>
    domainsOf(deployment, file).map((domain) => ({ domain, file })),
  );
  const file = replicas[0]!;
  const peers = inDLedgerMode(file) ? raftMembersOf(file) : [];
  return peers.length > placements.length
    ? peers.map(({ host }) => ({ domain: hostNamed(deployment, host), file }))
    : placements;
}

/** Returns the failure domain of each member of a controller group; empty if the members are unknown. */
export function controllerDomains(deployment: Deployment, files: readonly ConfFile[]): FailureDomain[] {
  const fileDomains = files.flatMap((file) => domainsOf(deployment, file));
  const members = placedControllers(deployment, files);
  // For containers, use the domains from their files. The peer list has only their DNS names, which do not show whether
  // they share a host.
  if (fileDomains.length === members.length && files.some(({ facts }) => facts.workload != null)) return fileDomains;
  // If there are no controller files and only one address is known, the group's size is unknown: a broker can discover
  // the other members from that one address.
  return files.length === 0 && members.length === 1 ? [] : members.map(({ host }) => hostNamed(deployment, host));
}

/** Returns the failure domain of each NameServer; empty if the NameServers are unknown. */
export function namesrvDomains(deployment: Deployment): FailureDomain[] {
  const { brokers, workloads } = deployment;
  const listed = [
    ...new Set(brokers.flatMap((file) => splitAddresses(file.text('namesrvAddr')).map(normalizedAddress))),
  ];
  const contained = workloads
    .filter(({ role }) => role === 'namesrv')
    .flatMap((workload) => workloadDomains(deployment, workload));
  if (contained.length >= listed.length) return contained;
  return listed.flatMap((address) => parseEndpoint(address) ?? []).map(({ host }) => hostNamed(deployment, host));
}

function domainsOf(deployment: Deployment, file: ConfFile): FailureDomain[] {
  const { workload, within } = file.facts;
  if (workload != null) return workloadDomains(deployment, workload, dockerHostOf(file));
  const host = deployment.hostOf(file);
  return [
    host === null
      ? { kind: 'host of', name: within == null ? file.path : `${file.path} (${within})` }
      : hostNamed(deployment, host),
  ];
}

function workloadDomains(deployment: Deployment, workload: Workload, host: string | null = null): FailureDomain[] {
  const { name, replicas: length, pods, path } = workload;
  if (pods !== undefined) {
    const names = pods.names.slice(Math.max(0, pods.names.indexOf(name)));
    const prefix = pods.namespace === null ? '' : `${pods.namespace}/`;
    return Array.from({ length }, (_, i) => ({
      kind: 'pod',
      name: prefix + (names[i] ?? (length === 1 ? name : `${name}-${i}`)),
    }));
  }
  // Assume that the containers defined in one file run on the same host, unless they announce different hosts.
  const beside = deployment.files.flatMap((file) =>
    file.facts.workload?.path === path ? (dockerHostOf(file) ?? []) : [],
  );
  const [only, other] = new Set(host === null ? beside : [host]);
  const unknown = { kind: 'host of', name: other === undefined ? path : `${path} (${name})` } as const;
  return Array.from({ length }, () =>
    only === undefined || other !== undefined ? unknown : hostNamed(deployment, only),
  );
}

/**
 * Returns the Docker host of a container, judging by the host in the address that its server announces. Returns null if
 * that is the container's own name, or if no address is announced.
 */
function dockerHostOf(file: ConfFile): string | null {
  const isController = file.keys.has('controllerDLegerPeers');
  const host = isController ? parseEndpoint(ownAddress(file) ?? '')?.host : announcedHost(file);
  return host == null || file.facts.workload?.docker?.names.includes(host) ? null : host;
}

function hostNamed({ hosts }: Deployment, host: string): FailureDomain {
  return { kind: 'host', name: isLoopback(host) ? '127.0.0.1' : hosts.machineOf(host).name };
}
