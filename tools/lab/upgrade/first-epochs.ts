import { isRunning, type Site } from './site.ts';
import { type SafetyProbeResult, createProbeResult } from '../judge/probes.ts';
import type { SurvivingData } from './stores/surviving-data.ts';
import type { UpgradePlan } from './plan.ts';
import { roleModeOf } from '../cluster/cluster-server.ts';

/**
 * Checks that a master that entered controller mode started its first epoch at the end of its log. If the epoch
 * starts at 0, slaves find no common prefix and copy the whole log again.
 */
export async function probeFirstEpochs(
  { site, plan }: { readonly site: Site; readonly plan: UpgradePlan },
  surviving: SurvivingData,
): Promise<SafetyProbeResult> {
  if (plan.start.roles !== 'fixed') return createProbeResult('first-epochs', false);
  const elected = site.brokers
    .filter((member) => !member.joins && isRunning(member) && roleModeOf(member.prepared.config) === 'elected')
    .filter(({ settings = {} }) => roleModeOf(settings) !== 'elected')
    .filter(({ name }) => surviving.has(name, 'messages'));
  const begins = await Promise.all(
    elected.map(async ({ name }) => {
      const [first] = (await site.cluster.observer.epochs(name)).epochList;
      return first?.startOffset === 0 ? [{ broker: name, firstEpoch: first.epoch }] : [];
    }),
  );
  return createProbeResult('first-epochs', elected.length > 0, begins.flat());
}
