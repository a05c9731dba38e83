// How long a group needs to react to a fault, by the way in which it gets its master.
import { isOn } from '../../../base/input/settings-file.ts';
import { steadyMs } from '../../judge/invariants/writes.ts';
import type { Trial } from '../../trial/trial.ts';
import { brokerIntervalMs, scanIntervalMs } from '../intervals.ts';

/** The time that a Raft group with DLedger's default timeouts needs to elect a leader, allowing for a split vote. */
const leaderElectionMs = 15_000;
/** A NameServer keeps a silent broker for this long, unless the broker has registered with a timeout of its own. */
const registrationMs = 120_000;
/** The interval at which NameServers of 4.9 look for silent brokers. Later ones are quicker. */
const namesrvScanMs = 10_000;

/**
 * The time after a fault by which an unresponsive master is declared dead, or a master has given up an unresponsive
 * slave.
 */
export function noticedAfterMs(trial: Trial): number {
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
  return byRoles[trial.options.topology.brokers[0]!.roles]() + steadyMs;
}

/**
 * The time after a fault by which the cluster must have recovered. In the worst case, the controllers elect a new
 * leader, and the brokers must find it and poll it for their roles. Without controllers, the brokers must register
 * again.
 */
export function recoveredAfterMs(trial: Trial): number {
  const learnedMs = trial.isElected
    ? leaderElectionMs +
      brokerIntervalMs(trial, 'syncControllerMetadataPeriod') +
      brokerIntervalMs(trial, 'syncBrokerMetadataPeriod')
    : brokerIntervalMs(trial, 'registerNameServerPeriod');
  return noticedAfterMs(trial) + learnedMs + trial.options.profile.slack.election;
}

/** How long a fixed master stays in the routes after it has fallen silent. 0 if it has exited, or has no fault. */
export function routeExpiryMs(trial: Trial): number {
  const { cluster, options, replicas, faults } = trial;
  const master = replicas[0]!;
  if (options.topology.brokers[0]!.roles !== 'fixed') return 0;
  const { state } = cluster.process(master.name);
  const isCutOff = cluster.links.some(({ from, fault }) => from === master.name && fault !== 'none');
  // A fault of another server cuts the master's link to that server too.
  const isHit = faults.open.includes(master) || faults.open.length === 0;
  if (state !== 'paused' && !(state === 'running' && isCutOff && isHit)) return 0;
  const hasOwnTimeout = isOn(cluster.configOf(master).enableSlaveActingMaster);
  return (hasOwnTimeout ? brokerIntervalMs(trial, 'brokerNotActiveTimeoutMillis') : registrationMs) + namesrvScanMs;
}
