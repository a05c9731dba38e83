import { brokerConfig } from '../../../reference-impl/config/broker.ts';
import { controllerConfig } from '../../../reference-impl/config/controller.ts';
import type { Trial } from '../trial/trial.ts';

type BrokerInterval =
  | 'haMaxTimeSlaveNotCatchup'
  | 'haHousekeepingInterval'
  | 'brokerNotActiveTimeoutMillis'
  | 'checkSyncStateSetPeriod'
  | 'cleanResourceInterval'
  | 'brokerHeartbeatInterval'
  | 'controllerHeartBeatTimeoutMills'
  | 'transactionCheckInterval'
  | 'flushConsumerOffsetInterval'
  | 'timerFlushIntervalMs'
  | 'transactionTimeOut'
  | 'syncBrokerMetadataPeriod'
  | 'syncControllerMetadataPeriod'
  | 'registerNameServerPeriod';

/**
 * The earliest time at which a replica may be removed from the SyncStateSet, as a fraction of the configured limit. It
 * is below 1 because an in-sync replica's last report can be somewhat older than its fault.
 */
export const earliestRemovalFraction = 0.8;

let brokerDefaults: ReturnType<typeof brokerConfig> | undefined;

export function brokerIntervalMs({ cluster, replicas }: Trial, key: BrokerInterval): number {
  brokerDefaults ??= brokerConfig('new', {});
  return Number(cluster.configOf(replicas[0]!)[key] ?? brokerDefaults[key]);
}

/**
 * Returns the shortest and the longest time from a broker's fault until a controller counts it as dead. The shortest is
 * below the timeout, because the last heartbeat can precede the fault.
 */
export function deadDetectionRangeMs(trial: Trial): readonly [least: number, most: number] {
  const limitMs = brokerIntervalMs(trial, 'controllerHeartBeatTimeoutMills');
  return [
    limitMs - brokerIntervalMs(trial, 'brokerHeartbeatInterval') - trial.options.profile.slack.heartbeat,
    limitMs,
  ];
}

export function syncRemovalRangeMs(trial: Trial): readonly [least: number, most: number] {
  const limitMs = brokerIntervalMs(trial, 'haMaxTimeSlaveNotCatchup');
  const checkMs = brokerIntervalMs(trial, 'checkSyncStateSetPeriod');
  return [limitMs * earliestRemovalFraction, limitMs + 2 * checkMs + trial.options.profile.slack.notice];
}

export function scanIntervalMs({ controllers, cluster }: Trial): number {
  const config = cluster.configOf(controllers[0]!);
  return Number(config.scanNotActiveBrokerInterval ?? controllerConfig().scanNotActiveBrokerInterval);
}

/** The longest period of the tasks that maintain routes, roles and the SyncStateSet. */
export function longestTaskPeriodMs(trial: Trial): number {
  const registrationMs = brokerIntervalMs(trial, 'registerNameServerPeriod');
  if (!trial.isElected || trial.controllers.length === 0) return registrationMs;
  const periods = ['syncBrokerMetadataPeriod', 'syncControllerMetadataPeriod', 'checkSyncStateSetPeriod'] as const;
  return Math.max(registrationMs, scanIntervalMs(trial), ...periods.map((key) => brokerIntervalMs(trial, key)));
}

/** The longest time until a broker checks an undecided transaction. */
export function transactionCheckDelayMs(trial: Trial): number {
  return brokerIntervalMs(trial, 'transactionCheckInterval') + brokerIntervalMs(trial, 'transactionTimeOut');
}
