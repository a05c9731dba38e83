import { splitAddresses } from '../../../reference-impl/base/address.ts';
import type { Snapshot } from '../cluster/snapshot.ts';
import { controllerGroups, ownAddress } from './controllers.ts';
import type { ConfFile } from './conf-file.ts';
import type { AuxiliaryFile } from './auxiliary-files/auxiliary-file.ts';
import type { FileLocation, Workload } from './platforms/workload.ts';
import { announcedHost, parseEndpoint, isLoopback, isWildcard, normalizedHost } from './host.ts';
import { type HostClaim, HostInventory } from './host-inventory.ts';
import { isPlaceholder } from './text/placeholder.ts';
import { raftMembersOf, ownRaftMember } from './raft-members.ts';

export interface ConfiguredGroup {
  readonly cluster: string;
  readonly name: string;
  readonly replicas: readonly ConfFile[];
}

/** All given configuration files, indexed by role, with the groups and hosts inferred from them. */
export class Deployment {
  readonly files: readonly ConfFile[];
  /** The ports, or `host:port` addresses, to which health probes connect. */
  readonly probes: readonly string[];
  readonly brokers: readonly ConfFile[];
  readonly namesrvs: readonly ConfFile[];
  /** Standalone controllers, and NameServers with an embedded controller. */
  readonly controllers: readonly ConfFile[];
  readonly controllerGroups: readonly (readonly ConfFile[])[];
  readonly groups: readonly ConfiguredGroup[];
  /** The containers that run a RocketMQ program, including those without a configuration file. */
  readonly workloads: readonly Workload[];
  #declaredHosts: Map<ConfFile, string | null> | undefined;
  #hosts: HostInventory | undefined;
  #isOneMachine: boolean | undefined;
  #namedHosts: Map<string, NamedHost> | undefined;

  /**
   * Accounts and TLS files, possibly of other clusters too. `auxiliary-lookup.ts` finds those that belong to a file.
   */
  readonly auxiliaryFiles: readonly AuxiliaryFile[];
  /** The snapshot of the running cluster from which `files` were built; null for files on disk. */
  readonly running: Snapshot | null;
  /**
   * The configuration files that the user keeps for a running cluster. They are compared with the cluster's live
   * settings.
   */
  readonly kept: readonly ConfFile[];
  /**
   * The locations of commands that could not be resolved. They may start additional servers, or start the known servers
   * with different files.
   */
  readonly unresolvedStarts: readonly FileLocation[];

  constructor(
    files: readonly ConfFile[],
    probes: readonly string[] = [],
    workloads: readonly Workload[] = [],
    auxiliaryFiles: readonly AuxiliaryFile[] = [],
    running: Snapshot | null = null,
    kept: readonly ConfFile[] = [],
    unresolvedStarts: readonly FileLocation[] = [],
  ) {
    this.unresolvedStarts = unresolvedStarts;
    this.running = running;
    this.kept = kept;
    this.workloads = workloads;
    this.auxiliaryFiles = auxiliaryFiles;
    this.files = files;
    this.probes = probes;
    this.brokers = files.filter(({ role, reader }) => role === 'broker' && reader !== 'container');
    this.namesrvs = files.filter(({ role }) => role === 'namesrv');
    this.controllers = files.filter((file) => file.role === 'controller' || hasEmbeddedController(file));
    this.controllerGroups = controllerGroups(this.controllers);
    this.groups = groupsOf(this.brokers, (file) => this.hostOf(file) ?? file.path);
  }

  with(files: readonly ConfFile[], workloads = this.workloads): Deployment {
    return new Deployment(
      files,
      this.probes,
      workloads,
      this.auxiliaryFiles,
      this.running,
      this.kept,
      this.unresolvedStarts,
    );
  }

  get controllerModeBrokers(): ConfFile[] {
    return this.brokers.filter(inControllerMode);
  }

  get hosts(): HostInventory {
    this.#hosts ??= new HostInventory(this.files.flatMap(hostClaimOf));
    return this.#hosts;
  }

  /** The normalized host of a file; null if unknown. If all files name only loopback addresses, they share one host. */
  hostOf(file: ConfFile): string | null {
    this.#declaredHosts ??= declaredHosts(this.files);
    this.#isOneMachine ??= isOnlyLoopback([...this.#declaredHosts.values()]);
    return this.#declaredHosts.get(file) ?? (this.#isOneMachine ? '127.0.0.1' : null);
  }

  /**
   * Returns a host that is named in any of the files and differs from the host of `file`; null if everything runs on
   * one machine.
   */
  otherHostThan(file: ConfFile): string | null {
    this.#namedHosts ??= namedHosts(this.files);
    const fileHost = file.facts.host === null ? null : normalizedHost(file.facts.host);
    for (const { host, by } of this.#namedHosts.values()) if (host !== fileHost && by !== file) return host;
    return null;
  }
}

/**
 * Maps each file to its host. If the processes that one script starts all declare the same host, the script's
 * NameServers and controllers are assigned that host too.
 */
function declaredHosts(files: readonly ConfFile[]): Map<ConfFile, string | null> {
  const declared = new Map(files.map((file) => [file, declaredHost(file)]));
  for (const [script, together] of Map.groupBy(files, ({ facts }) => facts.start?.path)) {
    const [host, other] = new Set(together.flatMap((file) => declared.get(file) ?? []));
    if (script === undefined || host === undefined || other !== undefined) continue;
    for (const file of together) if (file.role !== 'broker') declared.set(file, host);
  }
  return declared;
}

function isOnlyLoopback(declared: readonly (string | null)[]): boolean {
  const hosts = declared.filter((host) => host !== null);
  return hosts.length > 0 && hosts.every(isLoopback);
}

interface NamedHost {
  readonly host: string;
  /** The file whose server runs on this host, if nothing else mentions the host; otherwise null. */
  readonly by: ConfFile | null;
}

function namedHosts(files: readonly ConfFile[]): Map<string, NamedHost> {
  const named = new Map<string, NamedHost>();
  for (const file of files) {
    const fileHost = declaredHost(file);
    for (const host of new Set([...contactedHosts(file), ...(fileHost === null ? [] : [fileHost])])) {
      if (isLoopback(host)) continue;
      const isOwn = host === fileHost && !named.has(host) && !contactedHosts(file).includes(host);
      named.set(host, { host, by: isOwn ? file : null });
    }
  }
  return named;
}

export function inControllerMode(broker: ConfFile): boolean {
  return broker.role === 'broker' && broker.release === 'new' && broker.flag('enableControllerMode');
}

export function isLearner(broker: ConfFile): boolean {
  return inControllerMode(broker) && broker.flag('asyncLearner');
}

export function hasEmbeddedController(file: ConfFile): boolean {
  return file.role === 'namesrv' && file.release === 'new' && file.flag('enableControllerInNamesrv');
}

function declaredHost(file: ConfFile): string | null {
  if (file.facts.host !== null) return normalizedHost(file.facts.host);
  const named = ownHost(file);
  if (named !== null && named !== '' && !isWildcard(named)) return normalizedHost(named);
  // A broker that reaches all other servers by loopback runs on their machine.
  const others = contactedHosts(file);
  return others.length > 0 && others.every(isLoopback) ? '127.0.0.1' : null;
}

/** A container announces its own name or that of a service, which says nothing about its machine. */
function hostClaimOf(file: ConfFile): HostClaim[] {
  const { host: given, workload } = file.facts;
  const announced = ownHost(file) ?? '';
  return given === null || workload != null || announced === '' || isWildcard(announced) ? [] : [{ given, announced }];
}

/** Whether the host of the file's process has to be inferred, because neither the user nor the file names it. */
export function isHostInferred(file: ConfFile): boolean {
  const named = file.facts.host ?? ownHost(file);
  return named === null || named === '' || isWildcard(named);
}

function ownHost(file: ConfFile): string | null {
  if (file.role === 'broker') return announcedHost(file) ?? raftHost(file) ?? boundHost(file);
  if (file.role === 'proxy') return null;
  const address = file.role === 'controller' || hasEmbeddedController(file) ? ownAddress(file) : null;
  const bound = file.given('bindAddress')?.value.trim() ?? null;
  return address === null ? bound : (parseEndpoint(address)?.host ?? null);
}

/** A broker's host according to `bindAddress`. A loopback address identifies no host. */
function boundHost(file: ConfFile): string | null {
  const host = file.given('bindAddress')?.value.trim();
  return host === undefined || isLoopback(host) || isPlaceholder('bindAddress', host) ? null : host;
}

/**
 * A broker's host according to its entry in `dLegerPeers`. Ignores loopback, which may be left over from the samples.
 */
function raftHost(file: ConfFile): string | null {
  const host = file.flag('enableDLegerCommitLog') ? ownRaftMember(file)?.host : undefined;
  return host === undefined || isLoopback(host) ? null : host;
}

/** The hosts that a broker is configured to connect to. */
function contactedHosts(file: ConfFile): string[] {
  if (file.role !== 'broker') return [];
  const lists = [file.text('controllerAddr'), file.text('namesrvAddr')].flatMap(splitAddresses);
  const members = file.flag('enableDLegerCommitLog') ? raftMembersOf(file).map(({ address }) => address) : [];
  return [...lists, ...members].flatMap((address) => normalizedHost(parseEndpoint(address)?.host ?? '') || []);
}

/** The maximum number of pods that are counted for one configuration. It exceeds the size of any real broker group. */
const podsMax = 16;

/** Groups brokers by cluster and name. Without a `brokerName`, a broker is named after its host. */
function groupsOf(brokers: readonly ConfFile[], machineOf: (file: ConfFile) => string): ConfiguredGroup[] {
  const groups = new Map<string, ConfiguredGroup & { replicas: ConfFile[] }>();
  for (const broker of brokers) {
    const cluster = broker.text('brokerClusterName');
    const name = broker.given('brokerName') === undefined ? machineOf(broker) : broker.text('brokerName');
    const key = `${cluster}#${name}`;
    const group = groups.get(key) ?? { cluster, name, replicas: [] };
    // In controller mode, all pods that share a configuration are replicas of one group.
    const pods = inControllerMode(broker) ? (broker.facts.workload?.replicas ?? 1) : 1;
    for (let i = 0; i < Math.min(pods, podsMax); i++) group.replicas.push(broker);
    groups.set(key, group);
  }
  return [...groups.values()];
}
