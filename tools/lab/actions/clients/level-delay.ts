import { parseDelayLevels } from '../../../../reference-impl/store/queues/delay-levels.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { defaultsOf } from '../../settings/overridden-settings.ts';
import type { Trial } from '../../trial/trial.ts';

/** The delay of a level of `messageDelayLevel`. A broker that has too few levels uses its last. */
export function levelDelayMs({ cluster }: Trial, broker: PlannedServer, level: number): number {
  const levels = cluster.configOf(broker).messageDelayLevel ?? defaultsOf('broker').messageDelayLevel;
  return parseDelayLevels(String(levels)).slice(0, level).at(-1)!;
}
