import type { FaultFreePeriod } from '../../judge/invariants/consumer-offsets.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import type { Trial } from '../../trial/trial.ts';
import { faultFreePeriods } from '../../judge/history/fault-free-periods.ts';

/** The periods in which all started brokers of a trial's group were running, listed and connected to each other. */
export function faultFreePeriodsOf({ cluster, group }: Trial): FaultFreePeriod[] {
  const times = faultFreePeriods(cluster.observer.history, new Set(cluster.replicas(group).map(({ name }) => name)));
  return times.map(({ fromMs, untilMs }) => ({
    fromMs,
    untilMs,
    stretch: starvationMonitor.stretchIn(fromMs, untilMs),
  }));
}
