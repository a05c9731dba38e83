// The topology of a schedule's cluster.
import { deleteWhenEveryHour } from '../../../lab/assertions/replication/log-expiry.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import { layouts, type SimulatedSchedule } from './vocabulary.ts';

/**
 * Broker settings for small store files, which roll over and expire within minutes, and make starts and power losses
 * cheap to simulate. These settings override the user's.
 */
export const simulatedStoreSettings = {
  mappedFileSizeCommitLog: '131072',
  mappedFileSizeConsumeQueue: '2000',
  mappedFileSizeTimerLog: '65536',
  maxHashSlotNum: '64',
  maxIndexNum: '4000',
  maxMessageSize: '196608',
  deleteWhen: deleteWhenEveryHour,
  cleanResourceInterval: '2000',
  // On a full disk, a broker would otherwise delete messages that have not expired.
  cleanFileForciblyEnable: 'false',
};

export function simulatedTopology({
  group,
  hasLearner,
  settings,
  controllers: ofControllers = {},
}: SimulatedSchedule): Topology {
  const { roles, replicas, controllers } = layouts[group]!;
  const isEmbedded = controllers === 'embedded';
  const config = {
    ...(roles === 'fixed' && { brokerRole: 'SYNC_MASTER' }),
    ...settings,
    ...simulatedStoreSettings,
    slaveReadEnable: true,
    // These two only save processor time.
    popPollingMapSize: 64,
    transactionMetricFlushInterval: 3_000,
  };
  const configs =
    hasLearner && replicas > 2 ? [false, false, true].map((asyncLearner) => ({ asyncLearner })) : undefined;
  return {
    namesrvs: [{ release: 'new', controller: isEmbedded, guest: false, config: isEmbedded ? ofControllers : {} }],
    controllers: Array.from({ length: isEmbedded ? 0 : controllers }, () => ({ guest: false, config: ofControllers })),
    brokers: [{ group: 'broker-a', release: 'new', roles, replicas, guests: [], config, configs }],
  };
}
