// Measures when a master removes its paused slaves from the SyncStateSet.
import { Inconclusive } from '../../../base/errors.ts';
import { assertDuration } from '../../../base/waiting/duration.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { brokerIntervalMs, earliestRemovalFraction } from '../intervals.ts';
import { TrialCondition } from '../trial-condition.ts';
import { withObservedFields } from '../group/observed-fields.ts';
import { observeBacklog } from './backlog-fields.ts';
import { syncStateSetNames } from './sync-state-set.ts';

/** The time allowed for the master's proposal to reach the controllers, and for the lab's next poll to see it. */
const reportMs = 600;

/** Asserts that a slave leaves the SyncStateSet at the master's first check after it has been behind for `limitMs`. */
export async function assertLeavesAfter(trial: Trial, slave: PlannedServer, limitMs: number): Promise<void> {
  const { atMs } = trial.faults.of(slave);
  const mostMs = limitMs + brokerIntervalMs(trial, 'checkSyncStateSetPeriod') + reportMs;
  const ms = (await leftAtMs(trial, slave, atMs + mostMs)) - atMs;
  const text = `${slave.name} left the SyncStateSet after ${ms} ms`;
  trial.observe('removed', ms, text);
  assertDuration({ text, ms, sinceMs: atMs - limitMs }, Math.round(limitMs * earliestRemovalFraction), mostMs);
}

/**
 * Asserts that the master checks its SyncStateSet every `periodMs`. It pauses one slave, and pauses the other as soon
 * as the first has left the set. Each slave leaves at a check, so the two leave one period apart, provided that
 * haMaxTimeSlaveNotCatchup is shorter than the period.
 * @param fallBehind makes a paused slave fall behind, and must take less than a period
 */
export async function assertLeaveOnePeriodApart(
  trial: Trial,
  slaves: readonly PlannedServer[],
  periodMs: number,
  fallBehind?: () => Promise<void>,
): Promise<void> {
  const limitMs = brokerIntervalMs(trial, 'haMaxTimeSlaveNotCatchup');
  const times: number[] = [];
  for (const slave of slaves) {
    if (!(await syncStateSetNames(trial)).includes(slave.name))
      throw new Inconclusive(`${slave.name} left the SyncStateSet before it was paused.`);
    await trial.cluster.hit(slave, 'paused');
    // A slave that is still falling behind can miss one check. The time between the two removals is asserted anyway.
    const dueMs = Date.now() + limitMs + periodMs + reportMs + (fallBehind === undefined ? 0 : periodMs);
    const [leftMs] = await Promise.all([leftAtMs(trial, slave, dueMs), fallBehind?.()]);
    times.push(leftMs);
  }
  const ms = times[1]! - times[0]!;
  const text = `${slaves.map(({ name }) => name).join(' and ')} left the SyncStateSet ${ms} ms apart`;
  trial.observe('period', ms, text);
  assertDuration({ text, ms, sinceMs: times[0]! - periodMs }, periodMs - reportMs, periodMs + reportMs);
}

async function leftAtMs(trial: Trial, slave: PlannedServer, dueMs: number): Promise<number> {
  const deadlineMs = Math.max(0, dueMs - Date.now()) + trial.options.profile.slack.notice;
  const isOutside = new TrialCondition(trial, 'outside the SyncStateSet', [slave]);
  const left = isOutside.until(`${slave.name} is out of the SyncStateSet`, { deadlineMs, pollMs: 100 });
  await withObservedFields(left, () => observeBacklog(trial));
  return Date.now();
}
