// What the loss of each host or pod stops, derived from the files alone.
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import { acknowledgementsOf } from './acknowledgements.ts';
import type { ConfFile } from './conf-file.ts';
import { connectedComponents } from './connected-components.ts';
import { memberAddresses } from './controllers.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode, isLearner } from './deployment.ts';
import { inDLedgerMode } from './dledger-groups.ts';
import { controllerDomains, domainKey, type FailureDomain, namesrvDomains, replicaDomains } from './failure-domains.ts';
import { hasFixedRole, isFixedSlave } from './fixed-roles.ts';
import { isLoopback, normalizedAddress } from './host.ts';

export type EffectKind =
  | 'only-replica'
  | 'all-replicas'
  | 'no-successor'
  | 'dledger-majority'
  | 'no-failover'
  | 'fixed-master'
  | 'needed-slave'
  | 'too-few-replicas'
  | 'spare-replicas'
  | 'unknown-failover'
  | 'stalling-failover'
  | 'failover'
  | 'only-controller'
  | 'controller-majority'
  | 'only-namesrv'
  | 'all-namesrvs';

export interface LossEffect {
  readonly kind: EffectKind;
  /** Null if it concerns the whole cluster. */
  readonly group: string | null;
  /** A file of an affected server. */
  readonly file: ConfFile;
}

export interface HostLoss {
  readonly domain: FailureDomain;
  /** Empty if nothing stops. */
  readonly effects: readonly LossEffect[];
}

/** Servers that can replace each other. `lost` is the key of a failure domain. */
interface ServerSet extends Omit<LossEffect, 'kind'> {
  readonly domains: readonly FailureDomain[];
  effectOf(lost: string): EffectKind | null;
}

interface ControllerSet extends ServerSet {
  readonly addresses: readonly string[];
}

/** Loopback addresses are left out: they belong to a test cluster, or do not identify a host. */
export function hostLossesOf(deployment: Deployment): HostLoss[] {
  const controllers = allControllerSets(deployment);
  const sets = [
    ...deployment.groups.map((group) => replicaSet(deployment, group, controllersOf(group, controllers))),
    ...controllers,
    ...namesrvSet(deployment),
  ];
  const servers = sets.flatMap((set) =>
    set.domains.flatMap((domain) => (isLoopback(domain.name) ? [] : { domain, set })),
  );
  return Array.from(
    Map.groupBy(servers, ({ domain }) => domainKey(domain)),
    ([lost, inDomain]) => ({
      domain: inDomain[0]!.domain,
      effects: [...new Set(inDomain.map(({ set }) => set))].flatMap((set) => {
        const kind = set.effectOf(lost);
        return kind === null ? [] : { kind, group: set.group, file: set.file };
      }),
    }),
  );
}

/** A whole cluster on one host is not meant to survive its loss. A pod, by contrast, is replaced routinely. */
export function isOneHost(losses: readonly HostLoss[]): boolean {
  return losses.length === 1 && losses[0]!.domain.kind !== 'pod';
}

const countLeft = (domains: readonly FailureDomain[], lost: string) =>
  domains.filter((domain) => domainKey(domain) !== lost).length;

const dialledBy = (broker: ConfFile) => splitAddresses(broker.text('controllerAddr')).map(normalizedAddress);

/** Without the controllers' files, brokers that list a common address share a controller group. */
function allControllerSets(deployment: Deployment): ControllerSet[] {
  const { controllerGroups, controllerModeBrokers } = deployment;
  if (controllerGroups.length > 0)
    return controllerGroups.map((files) =>
      Object.assign(controllerSet(deployment, files), {
        addresses: files.flatMap(memberAddresses).map(normalizedAddress),
      }),
    );
  return connectedComponents(controllerModeBrokers, dialledBy).map((brokers) =>
    Object.assign(controllerSet(deployment.with(brokers), []), { addresses: brokers.flatMap(dialledBy) }),
  );
}

/**
 * The controller groups that may serve a broker group. An unlisted address, such as that of a Service, can lead to any.
 */
function controllersOf({ replicas }: ConfiguredGroup, all: readonly ControllerSet[]): ServerSet[] {
  const dialled = new Set(replicas.filter(inControllerMode).flatMap(dialledBy));
  const dialledServers = all.filter(({ addresses }) => addresses.some((address) => dialled.has(address)));
  return (dialledServers.length > 0 ? dialledServers : all).filter(({ domains }) => domains.length > 0);
}

function controllerSet(deployment: Deployment, files: readonly ConfFile[]): ServerSet {
  const domains = controllerDomains(deployment, files);
  const kind = domains.length === 1 ? 'only-controller' : 'controller-majority';
  const effectOf = (lost: string) => (countLeft(domains, lost) * 2 > domains.length ? null : kind);
  return { domains, group: null, file: files[0] ?? deployment.controllerModeBrokers[0]!, effectOf };
}

function namesrvSet(deployment: Deployment): ServerSet[] {
  const domains = namesrvDomains(deployment);
  const kind = domains.length === 1 ? 'only-namesrv' : 'all-namesrvs';
  const effectOf = (lost: string) => (countLeft(domains, lost) > 0 ? null : kind);
  return deployment.brokers.slice(0, 1).map((file) => ({ domains, group: null, file, effectOf }));
}

function replicaSet(deployment: Deployment, group: ConfiguredGroup, controllers: readonly ServerSet[]): ServerSet {
  const all = replicaDomains(deployment, group);
  const file = group.replicas.find((replica) => !isFixedSlave(replica) && !isLearner(replica)) ?? group.replicas[0]!;
  const counting = all.filter((replica) => !isLearner(replica.file));
  const { needed } = acknowledgementsOf(file, counting.length);
  const domains = all.map(({ domain }) => domain);
  const effectOf = (lost: string): EffectKind | null => {
    if (countLeft(domains, lost) === 0) return all.length === 1 ? 'only-replica' : 'all-replicas';
    const left = counting.filter(({ domain }) => domainKey(domain) !== lost);
    const areTooFew = left.length < needed;
    if (left.length === counting.length) return null;
    if (inDLedgerMode(file)) return areTooFew ? 'dledger-majority' : 'failover';
    if (hasFixedRole(file)) {
      if (left.every((replica) => isFixedSlave(replica.file))) return 'fixed-master';
      return areTooFew && needed <= counting.length ? 'needed-slave' : null;
    }
    if (areTooFew && counting.length > needed) return 'spare-replicas';
    if (left.length === 0) return 'no-successor';
    const canElect = controllers.map((set) => set.effectOf(lost) === null);
    if (canElect.length > 0 && !canElect.includes(true)) return 'no-failover';
    if (areTooFew) return 'too-few-replicas';
    if (canElect.length === 0 || canElect.includes(false)) return 'unknown-failover';
    // The known issue `slave-stays-with-former-master` can leave a new master without the slave that it needs.
    return needed > 1 ? 'stalling-failover' : 'failover';
  };
  return { domains, group: group.name, file, effectOf };
}
