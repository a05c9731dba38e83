import { parseDelayLevels } from '../../../../reference-impl/store/queues/delay-levels.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { defaultSettingsOfRole } from '../../settings/overridden-settings.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Returns the broker's delay for a level of `messageDelayLevel`. If the broker has fewer levels, it uses the last one.
 */
export function levelDelayMs({ cluster }: Trial, broker: PlannedServer, level: number): number {
  const levels = cluster.configOf(broker).messageDelayLevel ?? defaultSettingsOfRole('broker').messageDelayLevel;
  return parseDelayLevels(String(levels)).slice(0, level).at(-1)!;
}
