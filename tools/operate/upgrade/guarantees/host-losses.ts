import { t } from '../../../base/text/language.ts';
import {
  type HostLossEffectKind,
  type HostLoss,
  hostLossesOf,
  isSingleHostCluster,
} from '../../../model/deployment/host-losses.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { failureDomainsText, hostLossEffectsText } from '../../doctor/analysis/loss-text.ts';
import { finalDeploymentOf, type UserFiles } from '../runbook/planned-deployments.ts';

const ofControllers: readonly HostLossEffectKind[] = ['no-failover', 'only-controller', 'controller-majority'];
/**
 * The effects of losing a host that the cluster's layout was meant to prevent. Other effects, such as the outage of a
 * fixed master, are inherent in the broker mode.
 */
const flaws = new Set<HostLossEffectKind>([
  ...ofControllers,
  'all-replicas',
  'no-successor',
  'spare-replicas',
  'dledger-majority',
  'all-namesrvs',
]);

/**
 * Returns a decision for the operator to make if the loss of a single host or pod defeats the redundancy of the
 * upgraded cluster.
 */
export function hostLossDecisions(files: UserFiles): string[] {
  const losses = hostLossesOf(finalDeploymentOf(files));
  const flawed = losses.filter(({ effects }) => effects.some(({ kind }) => flaws.has(kind)));
  const stopsElections = flawed.some(({ effects }) => effects.some(({ kind }) => ofControllers.includes(kind)));
  if (flawed.length === 0 || (isSingleHostCluster(losses) && !stopsElections)) return [];
  const remedy = stopsElections
    ? t`Run three controllers on three hosts, and each replica of a group on another host; or accept that.`
    : t`Spread these servers over more hosts, or accept that.`;
  return [
    t`Decide before you begin: the upgraded cluster does not survive every loss of one host or pod. ${lossesText(flawed)} ${remedy}`,
  ];
}

/** Returns a note that says what stops working after the upgrade if a host or pod is lost. */
export function hostLossNotes(files: UserFiles): string[] {
  const deployment = finalDeploymentOf(files);
  const all = hostLossesOf(deployment);
  const ambiguous = ambiguousHosts(deployment, all);
  // More than its known servers may stop with a host that is not told apart from the others.
  const isCertain = ({ domain, effects }: HostLoss) =>
    !ambiguous.includes(domain.name) && (domain.kind !== 'host of' || effects.length > 0);
  const losses = all.filter(isCertain);
  return losses.length === 0 ? [] : [t`After the upgrade: ${lossesText(losses)}`];
}

/** Returns a question if two names in the files may be one machine. */
export function hostNameQuestions(files: UserFiles): string[] {
  const deployment = finalDeploymentOf(files);
  const ambiguous = ambiguousHosts(deployment, hostLossesOf(deployment));
  if (ambiguous.length === 0) return [];
  return [
    t`Are these hosts different machines: ${ambiguous.join(', ')}? Your files do not show it, so the effect of losing one is unknown. Write each host the same way everywhere, or name the host of each broker's file with --host or --hosts-by-folder.`,
  ];
}

function ambiguousHosts({ hosts }: Deployment, losses: readonly HostLoss[]): string[] {
  return hosts.ambiguous(losses.flatMap(({ domain }) => (domain.kind === 'host' ? domain.name : [])));
}

function lossesText(losses: readonly HostLoss[]): string {
  const byEffects = Map.groupBy(losses, ({ effects }) => hostLossEffectsText(effects));
  return Array.from(
    byEffects,
    ([effects, sameEffects]) =>
      t`If ${failureDomainsText(sameEffects.map(({ domain }) => domain))} is lost, ${effects}.`,
  ).join(' ');
}
