// What the loss of each host or pod stops, derived from the files alone.
import { acknowledgementsOf } from './acknowledgements.ts';
import type { ConfFile } from './conf-file.ts';
import { type ConfiguredGroup, type Deployment, isLearner } from './deployment.ts';
import { inDLedgerMode } from './dledger-groups.ts';
import { controllerDomains, domainKey, type FailureDomain, namesrvDomains, replicaDomains } from './failure-domains.ts';
import { hasFixedRole, isFixedSlave } from './fixed-roles.ts';
import { isLoopback } from './host.ts';
import { controllerSets } from './sites.ts';

export type EffectKind =
  | 'only-replica'
  | 'all-replicas'
  | 'no-successor'
  | 'dledger-majority'
  | 'no-failover'
  | 'fixed-master'
  | 'needed-slave'
  | 'too-few-replicas'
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

/** Loopback addresses are left out: they belong to a test cluster, or do not identify a host. */
export function hostLossesOf(deployment: Deployment): HostLoss[] {
  const controllers = controllerSets(deployment).flatMap((files) => controllerSet(deployment, files));
  // With several controller groups, it is certain only that none can elect.
  const canElect = (lost: string) => controllers.length === 0 || controllers.some((set) => set.effectOf(lost) === null);
  const sets = [
    ...deployment.groups.map((group) => replicaSet(deployment, group, canElect)),
    ...controllers,
    ...namesrvSet(deployment),
  ];
  const servers = sets.flatMap((set) =>
    set.domains.flatMap((domain) => (isLoopback(domain.name) ? [] : { domain, set })),
  );
  return Array.from(
    Map.groupBy(servers, ({ domain }) => domainKey(domain)),
    ([lost, own]) => ({
      domain: own[0]!.domain,
      effects: [...new Set(own.map(({ set }) => set))].flatMap((set) => {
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
  domains.filter((one) => domainKey(one) !== lost).length;

function controllerSet(deployment: Deployment, files: readonly ConfFile[]): ServerSet[] {
  const domains = controllerDomains(deployment, files);
  const kind = domains.length === 1 ? 'only-controller' : 'controller-majority';
  const effectOf = (lost: string) => (countLeft(domains, lost) * 2 > domains.length ? null : kind);
  return domains.length === 0
    ? []
    : [{ domains, group: null, file: files[0] ?? deployment.controllerModeBrokers[0]!, effectOf }];
}

function namesrvSet(deployment: Deployment): ServerSet[] {
  const domains = namesrvDomains(deployment);
  const kind = domains.length === 1 ? 'only-namesrv' : 'all-namesrvs';
  const effectOf = (lost: string) => (countLeft(domains, lost) > 0 ? null : kind);
  return deployment.brokers.slice(0, 1).map((file) => ({ domains, group: null, file, effectOf }));
}

function replicaSet(deployment: Deployment, group: ConfiguredGroup, canElect: (lost: string) => boolean): ServerSet {
  const all = replicaDomains(deployment, group);
  const file = group.replicas.find((one) => !isFixedSlave(one) && !isLearner(one)) ?? group.replicas[0]!;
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
    if (left.length === 0) return 'no-successor';
    if (!canElect(lost)) return 'no-failover';
    return areTooFew ? 'too-few-replicas' : 'failover';
  };
  return { domains, group: group.name, file, effectOf };
}
