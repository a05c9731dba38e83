// A failure domain is a host or a pod: all servers in it stop together. Servers share one only if the files show that.
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import type { ConfFile } from './conf-file.ts';
import { ownAddress } from './controllers.ts';
import type { ConfiguredGroup, Deployment } from './deployment.ts';
import { inDLedgerMode } from './dledger-groups.ts';
import { announcedHost, isLoopback, normalizedHost, parseEndpoint, normalizedAddress } from './host.ts';
import { placedControllers } from './placed-servers.ts';
import type { Workload } from './platforms/workload.ts';
import { membersOf } from './raft-members.ts';

export interface FailureDomain {
  /** `host of`: the host is unknown, and `name` is a file that it reads. */
  readonly kind: 'host' | 'pod' | 'host of';
  readonly name: string;
}

export interface PlacedReplica {
  readonly domain: FailureDomain;
  readonly file: ConfFile;
}

export const domainKey = ({ kind, name }: FailureDomain) => `${kind} ${name}`;

/** The replicas of a group. A DLedger group has all of its peers, even if their files are missing. */
export function replicaDomains(deployment: Deployment, { replicas }: ConfiguredGroup): PlacedReplica[] {
  const placements = [...new Set(replicas)].flatMap((file) =>
    domainsOf(deployment, file).map((domain) => ({ domain, file })),
  );
  const file = replicas[0]!;
  const peers = inDLedgerMode(file) ? membersOf(file) : [];
  return peers.length > placements.length ? peers.map(({ host }) => ({ domain: hostNamed(host), file })) : placements;
}

/** One entry for each member of a controller group; empty if they are unknown. */
export function controllerDomains(deployment: Deployment, files: readonly ConfFile[]): FailureDomain[] {
  const fileDomains = files.flatMap((file) => domainsOf(deployment, file));
  const members = placedControllers(deployment, files);
  // The peer list has the DNS names of containers, which do not show what they share.
  if (fileDomains.length === members.length && files.some(({ facts }) => facts.workload != null)) return fileDomains;
  // A broker learns the other members from one address, so a single entry does not show a single controller.
  return files.length === 0 && members.length === 1 ? [] : members.map(({ host }) => hostNamed(host));
}

/** One entry for each NameServer; empty if they are unknown. */
export function namesrvDomains(deployment: Deployment): FailureDomain[] {
  const { brokers, workloads } = deployment;
  const listed = [
    ...new Set(brokers.flatMap((file) => splitAddresses(file.text('namesrvAddr')).map(normalizedAddress))),
  ];
  const contained = workloads
    .filter(({ role }) => role === 'namesrv')
    .flatMap((workload) => ofWorkload(deployment, workload));
  if (contained.length >= listed.length) return contained;
  return listed.flatMap((address) => parseEndpoint(address) ?? []).map(({ host }) => hostNamed(host));
}

function domainsOf(deployment: Deployment, file: ConfFile): FailureDomain[] {
  const { workload, within } = file.facts;
  if (workload != null) return ofWorkload(deployment, workload, dockerHostOf(file));
  const host = deployment.hostOf(file);
  return [
    host === null
      ? { kind: 'host of', name: within == null ? file.path : `${file.path} (${within})` }
      : hostNamed(host),
  ];
}

function ofWorkload({ files }: Deployment, workload: Workload, host: string | null = null): FailureDomain[] {
  const { name, replicas: length, pods, path } = workload;
  if (pods !== undefined) {
    const names = pods.names.slice(Math.max(0, pods.names.indexOf(name)));
    const prefix = pods.namespace === null ? '' : `${pods.namespace}/`;
    return Array.from({ length }, (_, i) => ({
      kind: 'pod',
      name: prefix + (names[i] ?? (length === 1 ? name : `${name}-${i}`)),
    }));
  }
  // The containers of one file run on one host, unless they announce different ones.
  const beside = files.flatMap((file) => (file.facts.workload?.path === path ? (dockerHostOf(file) ?? []) : []));
  const [only, other] = new Set(host === null ? beside : [host]);
  const unknown = { kind: 'host of', name: other === undefined ? path : `${path} (${name})` } as const;
  return Array.from({ length }, () => (only === undefined || other !== undefined ? unknown : hostNamed(only)));
}

/** The address that a container announces, unless that is its own. */
function dockerHostOf(file: ConfFile): string | null {
  const isController = file.keys.has('controllerDLegerPeers');
  const host = isController ? parseEndpoint(ownAddress(file) ?? '')?.host : announcedHost(file);
  return host == null || file.facts.workload?.docker?.names.includes(host) ? null : host;
}

function hostNamed(host: string): FailureDomain {
  return { kind: 'host', name: isLoopback(host) ? '127.0.0.1' : normalizedHost(host) };
}
