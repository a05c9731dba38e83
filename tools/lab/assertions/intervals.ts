import { brokerConfig } from '../../../reference-impl/config/broker.ts';
import { controllerConfig } from '../../../reference-impl/config/controller.ts';
import type { Trial } from '../trial/trial.ts';

/** Intervals and limits of brokers that a scenario measures against. */
type BrokerInterval =
  | 'haMaxTimeSlaveNotCatchup'
  | 'checkSyncStateSetPeriod'
  | 'brokerHeartbeatInterval'
  | 'controllerHeartBeatTimeoutMills'
  | 'transactionCheckInterval'
  | 'flushConsumerOffsetInterval'
  | 'timerFlushIntervalMs'
  | 'transactionTimeOut'
  | 'registerNameServerPeriod';

/** A replica in step may have reported up to this part of the limit before its fault. */
const earliestPart = 0.8;

/** What the brokers of a trial were configured with, the documented default where they were not, ms. */
export function intervalMs({ cluster, replicas }: Trial, key: BrokerInterval): number {
  return Number(cluster.configOf(replicas[0]!)[key] ?? brokerConfig('new', {})[key]);
}

/** Silence after which a controller counts a broker as dead; its last heartbeat may have come before its fault, ms. */
export function silenceMs(trial: Trial): readonly [least: number, most: number] {
  const limitMs = intervalMs(trial, 'controllerHeartBeatTimeoutMills');
  return [limitMs - intervalMs(trial, 'brokerHeartbeatInterval') - trial.options.profile.slack.heartbeat, limitMs];
}

/** Time after which a replica that does not catch up is out of the SyncStateSet, ms. */
export function removalMs(trial: Trial): readonly [least: number, most: number] {
  const limitMs = intervalMs(trial, 'haMaxTimeSlaveNotCatchup');
  const checkMs = intervalMs(trial, 'checkSyncStateSetPeriod');
  return [limitMs * earliestPart, limitMs + 2 * checkMs + trial.options.profile.slack.notice];
}

/** How often the controllers of a trial look for silent brokers, ms. */
export function scanIntervalMs({ controllers, cluster }: Trial): number {
  const config = cluster.configOf(controllers[0]!);
  return Number(config.scanNotActiveBrokerInterval ?? controllerConfig().scanNotActiveBrokerInterval);
}
