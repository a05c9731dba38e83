// Calculates how long a group needs to react to a fault, depending on how it gets its master.
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { steadyWritesMs } from '../../judge/invariants/writes.ts';
import type { Trial } from '../../trial/trial.ts';
import { brokerIntervalMs, scanIntervalMs } from '../intervals.ts';

/** The time that a Raft group with DLedger's default timeouts needs to elect a leader, allowing for a split vote. */
const leaderElectionMs = 15_000;
/**
 * A NameServer keeps a silent broker in its routes for this long, unless the broker registered with a different
 * timeout.
 */
const registrationMs = 120_000;
/** The interval at which NameServers of 4.9 look for silent brokers. Later releases look more often. */
const namesrvScanMs = 10_000;

/**
 * The time after a fault by which an unresponsive master is declared dead, or a master has given up an unresponsive
 * slave.
 */
export function faultDetectionTimeMs(trial: Trial): number {
  const ms = (key: Parameters<typeof brokerIntervalMs>[1]) => brokerIntervalMs(trial, key);
  const byRoles = {
    elected: () =>
      Math.max(
        ms('controllerHeartBeatTimeoutMills') + scanIntervalMs(trial),
        ms('haMaxTimeSlaveNotCatchup') + ms('checkSyncStateSetPeriod'),
      ),
    fixed: () => Math.max(ms('haHousekeepingInterval'), routeExpiryMs(trial)),
    dledger: () => leaderElectionMs,
  };
  return byRoles[trial.mode]() + steadyWritesMs;
}

/**
 * The time after a fault by which the cluster must have recovered. In the worst case, the controllers elect a new
 * leader, and the brokers must find it and poll it for their roles. Without controllers, the brokers must register
 * again.
 */
export function recoveryTimeLimitMs(trial: Trial): number {
  const learnedMs = trial.isElected
    ? leaderElectionMs +
      brokerIntervalMs(trial, 'syncControllerMetadataPeriod') +
      brokerIntervalMs(trial, 'syncBrokerMetadataPeriod')
    : brokerIntervalMs(trial, 'registerNameServerPeriod');
  return faultDetectionTimeMs(trial) + learnedMs + trial.options.profile.slack.election;
}

/** How long a fixed master stays in the routes after it has fallen silent. 0 if it has exited, or has no fault. */
export function routeExpiryMs(trial: Trial): number {
  const { cluster, mode, replicas, faults } = trial;
  const master = replicas[0]!;
  if (mode !== 'fixed') return 0;
  const { state } = cluster.process(master.name);
  const isCutOff = cluster.links.some(({ from, fault }) => from === master.name && fault !== 'none');
  // Check that the fault is the master's own, because a fault of another server also cuts the master's link to that
  // server.
  const isHit = faults.open.includes(master) || faults.open.length === 0;
  if (state !== 'paused' && !(state === 'running' && isCutOff && isHit)) return 0;
  const hasOwnTimeout = isSettingTrue(cluster.configOf(master).enableSlaveActingMaster);
  return (hasOwnTimeout ? brokerIntervalMs(trial, 'brokerNotActiveTimeoutMillis') : registrationMs) + namesrvScanMs;
}
