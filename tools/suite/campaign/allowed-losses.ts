import { isSettingTrue } from '../../base/input/settings-file.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { type LossEvent, lossEvents } from '../../lab/judge/account.ts';
import type { Schedule } from './schedule.ts';

/** The number of acknowledged messages whose loss the settings allow, for each kind of event that caused a loss. */
export type AllowedLossCounts = Partial<Record<LossEvent['event'], number>>;

interface Entry {
  readonly schedule: Schedule;
  readonly allowed?: number;
  readonly allowedAfter?: AllowedLossCounts;
}

export function countAllowedLosses(losses: Iterable<LossEvent & { readonly count?: number }>): AllowedLossCounts {
  const counts: AllowedLossCounts = {};
  for (const { event, count = 1 } of losses) counts[event] = (counts[event] ?? 0) + count;
  return counts;
}

/**
 * Returns summary lines for the allowed losses, grouped by the setting that allows them. These losses fail no check, so
 * no other line of a summary counts them.
 */
export function allowedLossLines(entries: readonly Entry[]): string[] {
  const losses = entries.flatMap(lossesOf).filter(({ count }) => count > 0);
  if (losses.length === 0) return [];
  const total = (some: typeof losses) => some.reduce((sum, { count }) => sum + count, 0);
  return [
    `Lost as the settings allow: ${countWithNoun(total(losses), 'acknowledged message')}.`,
    ...Array.from(
      Map.groupBy(losses, ({ reason }) => reason),
      ([reason, same]) =>
        `- ${total(same)} ${reason} (${countWithNoun(same.length, 'cluster')}, such as seed ${same[0]!.seed})`,
    ),
  ];
}

function lossesOf({ schedule: { seed, settings }, allowed = 0, allowedAfter }: Entry) {
  if (allowedAfter === undefined) return [{ seed, count: allowed, reason: 'whose cause was not recorded' }];
  const reasons: Record<LossEvent['event'], string> = {
    failover: `in a failover, with ${isSettingTrue(settings.allAckInSyncStateSet) ? 'enableElectUncleanMaster=true' : 'allAckInSyncStateSet=false'}`,
    'power-loss': 'in a power loss, with flushDiskType=ASYNC_FLUSH',
    crash: 'in a crash, with transientStorePoolEnable=true',
  };
  return lossEvents.map((event) => ({ seed, count: allowedAfter[event] ?? 0, reason: reasons[event] }));
}
