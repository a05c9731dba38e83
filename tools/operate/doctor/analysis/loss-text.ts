import { t } from '../../../base/text/language.ts';
import type { FailureDomain } from '../../../model/deployment/failure-domains.ts';
import type { HostLossEffectKind, LossEffect } from '../../../model/deployment/host-losses.ts';

const clauses: Readonly<Record<HostLossEffectKind, (group: string | null) => string>> = {
  'only-replica': (group) => t`${group} stops, because it has no other replica`,
  'all-replicas': (group) => t`all replicas of ${group} stop together`,
  'no-successor': (group) => t`writes to ${group} stop, because only learners remain`,
  'dledger-majority': (group) => t`writes to ${group} stop, because it has no majority`,
  'no-failover': (group) =>
    t`${group} cannot fail over, so its writes stop if the master was there or waits for a slave there`,
  'fixed-master': (group) => t`writes to ${group} stop, including the acknowledgements of POP and gRPC consumers`,
  'needed-slave': (group) => t`sends to ${group} fail, because the master waits for a slave there`,
  'too-few-replicas': (group) => t`sends to ${group} fail, because too few replicas remain`,
  'spare-replicas': (group) => t`writes to ${group} stop, because several of its replicas run there`,
  'unknown-failover': (group) =>
    t`${group} fails over only if a majority of its controllers remains, which the files do not show`,
  'stalling-failover': (group) =>
    t`writes to ${group} can stall until a slave is in sync with the new master, on stock releases for over a minute`,
  failover: (group) => t`writes to ${group} can pause, and resume without an operator`,
  'only-controller': () => t`the only controller stops, so no master can be elected`,
  'controller-majority': () => t`the controllers have no majority, so no master can be elected`,
  'only-namesrv': () => t`the only NameServer stops, so clients get no new routes`,
  'all-namesrvs': () => t`all NameServers stop, so clients get no new routes`,
};

export function hostLossEffectsText(effects: readonly LossEffect[]): string {
  return effects.length === 0 ? t`nothing stops` : effects.map(({ kind, group }) => clauses[kind](group)).join('; ');
}

export function failureDomainsText(domains: readonly FailureDomain[]): string {
  return domains
    .map(({ kind, name }) => ({ host: t`host ${name}`, pod: t`pod ${name}`, 'host of': t`the host of ${name}` })[kind])
    .join(t` or `);
}
