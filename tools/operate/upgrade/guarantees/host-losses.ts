import { t } from '../../../base/text/language.ts';
import { type EffectKind, type HostLoss, hostLossesOf, isOneHost } from '../../../model/deployment/host-losses.ts';
import { domainsText, effectsText } from '../../doctor/analysis/loss-text.ts';
import { finalDeploymentOf, type UserFiles } from '../runbook/planned-deployments.ts';

const ofControllers: readonly EffectKind[] = ['no-failover', 'only-controller', 'controller-majority'];
/**
 * The effects that the layout was meant to prevent. Others, such as the outage of a fixed master, come with the mode.
 */
const flaws = new Set<EffectKind>([
  ...ofControllers,
  'all-replicas',
  'no-successor',
  'spare-replicas',
  'dledger-majority',
  'all-namesrvs',
]);

/** An open decision if one lost host or pod defeats the redundancy of the upgraded cluster. */
export function hostLossDecisions(files: UserFiles): string[] {
  const losses = hostLossesOf(finalDeploymentOf(files));
  const flawed = losses.filter(({ effects }) => effects.some(({ kind }) => flaws.has(kind)));
  const stopsElections = flawed.some(({ effects }) => effects.some(({ kind }) => ofControllers.includes(kind)));
  if (flawed.length === 0 || (isOneHost(losses) && !stopsElections)) return [];
  const remedy = stopsElections
    ? t`Run three controllers on three hosts, and each replica of a group on another host; or accept that.`
    : t`Spread these servers over more hosts, or accept that.`;
  return [
    t`Decide before you begin: the upgraded cluster does not survive every loss of one host or pod. ${lossesText(flawed)} ${remedy}`,
  ];
}

/** What the loss of each host or pod stops after the upgrade. */
export function hostLossNotes(files: UserFiles): string[] {
  const losses = hostLossesOf(finalDeploymentOf(files));
  return losses.length === 0 ? [] : [t`After the upgrade: ${lossesText(losses)}`];
}

function lossesText(losses: readonly HostLoss[]): string {
  const byEffects = Map.groupBy(losses, ({ effects }) => effectsText(effects));
  return Array.from(
    byEffects,
    ([effects, sameEffects]) => t`If ${domainsText(sameEffects.map(({ domain }) => domain))} is lost, ${effects}.`,
  ).join(' ');
}
