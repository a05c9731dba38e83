import { type BrokerConfig, brokerConfig } from '../../config/broker.ts';
import { brokerName, clusterName, namesrvAddress, segmentBytes } from './names.ts';
import type { ReplicaSimulationContext } from './world.ts';

/**
 * The broker's timeouts and intervals in the simulation. They are much shorter than the defaults, but have similar
 * proportions.
 */
const timings: Partial<BrokerConfig> = {
  haSendHeartbeatInterval: 300,
  haHousekeepingInterval: 900,
  haMaxTimeSlaveNotCatchup: 1500,
  haTransferBatchSize: 700,
  checkSyncStateSetPeriod: 300,
  slaveTimeout: 400,
  sendThreadPoolQueueCapacity: 64,
  syncFlushTimeout: 400,
  brokerHeartbeatInterval: 150,
  controllerHeartBeatTimeoutMills: 600,
  sendHeartbeatTimeoutMillis: 300,
  syncBrokerMetadataPeriod: 250,
  syncControllerMetadataPeriod: 250,
  registerBrokerTimeoutMills: 300,
  flushIntervalCommitLog: 200,
  flushIntervalConsumeQueue: 250,
  flushConsumerOffsetInterval: 1000,
  flushDelayOffsetInterval: 1000,
  timerPrecisionMs: 200,
  timerFlushIntervalMs: 500,
  transactionTimeOut: 400,
  transactionCheckInterval: 300,
  transactionCheckMax: 1000,
  reviveInterval: 200,
  reviveQueueNum: 2,
};

export function replicaConfig(
  world: ReplicaSimulationContext,
  number: number,
  learner: boolean,
): Readonly<BrokerConfig> {
  return brokerConfig('new', {
    ...timings,
    // With the default interval of 10 s, little would ever be flushed during a simulated run.
    flushCommitLogThoroughInterval: 1500,
    brokerClusterName: clusterName,
    brokerName,
    brokerIP1: `replica-${number}`,
    brokerIP2: `replica-${number}`,
    listenPort: 10911,
    haListenPort: 10912,
    enableControllerMode: true,
    controllerAddr: world.controllers,
    namesrvAddr: namesrvAddress,
    storePathRootDir: `/replica-${number}`,
    mappedFileSizeCommitLog: segmentBytes,
    mappedFileSizeConsumeQueue: 400,
    maxHashSlotNum: 50,
    maxIndexNum: 500,
    allAckInSyncStateSet: world.settings.allAckInSyncStateSet,
    asyncLearner: learner,
    flushDiskType: world.settings.flushDiskType,
    ...world.defect.config,
  });
}
