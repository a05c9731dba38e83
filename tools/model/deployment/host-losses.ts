// Determines, from the configuration files alone, what stops working when each host or pod is lost.
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import { replicaAckRequirements } from './acknowledgements.ts';
import type { ConfFile } from './conf-file.ts';
import { connectedComponents } from './connected-components.ts';
import { memberAddresses } from './controllers.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode, isLearner } from './deployment.ts';
import { inDLedgerMode } from './dledger-groups.ts';
import { controllerDomains, domainKey, type FailureDomain, namesrvDomains, replicaDomains } from './failure-domains.ts';
import { hasFixedRole, isFixedSlave } from './fixed-roles.ts';
import { isLoopback, normalizedAddress } from './host.ts';

export type HostLossEffectKind =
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
  readonly kind: HostLossEffectKind;
  /** The affected broker group; null if the effect concerns the whole cluster. */
  readonly group: string | null;
  /** A file of an affected server. */
  readonly file: ConfFile;
}

export interface HostLoss {
  readonly domain: FailureDomain;
  /** The effects of losing this host or pod; empty if nothing stops working. */
  readonly effects: readonly LossEffect[];
}

/**
 * A set of servers that can replace each other. `effectOf` returns the effect on the set of losing the failure domain
 * whose key is `lost`.
 */
interface ServerSet extends Omit<LossEffect, 'kind'> {
  readonly domains: readonly FailureDomain[];
  effectOf(lost: string): HostLossEffectKind | null;
}

interface ControllerSet extends ServerSet {
  readonly addresses: readonly string[];
}

/**
 * Returns the effects of losing each host or pod of the deployment. Loopback addresses are left out, because they
 * either belong to a test cluster or do not identify a host.
 */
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

/**
 * Whether the whole cluster runs on a single host, and so is not meant to survive the loss of that host. A single pod
 * does not count, because pods are replaced routinely.
 */
export function isSingleHostCluster(losses: readonly HostLoss[]): boolean {
  return losses.length === 1 && losses[0]!.domain.kind !== 'pod';
}

const countLeft = (domains: readonly FailureDomain[], lost: string) =>
  domains.filter((domain) => domainKey(domain) !== lost).length;

const dialledBy = (broker: ConfFile) => splitAddresses(broker.text('controllerAddr')).map(normalizedAddress);

/**
 * Returns the controller groups of the deployment. If no controller files were given, brokers that list a common
 * controller address are assumed to share a group.
 */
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
 * Returns the controller groups that may serve a broker group. If the brokers' `controllerAddr` matches no known
 * member, as with the address of a Kubernetes Service, any group may serve them.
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
  const { needed } = replicaAckRequirements(file, counting.length);
  const domains = all.map(({ domain }) => domain);
  const effectOf = (lost: string): HostLossEffectKind | null => {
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
