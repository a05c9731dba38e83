// Lists how the reference broker uses each configuration key. A test compares the lists with the keys that the code
// reads.
import type { Release } from '../base/release.ts';
import { brokerFileKeys } from './broker.ts';
import { unevaluatedKeyDefault, releaseHasKey } from './key-table.ts';

/**
 * How the broker uses a key.
 * - `live`: an update takes effect immediately, or for an interval, from its next round.
 * - `start`: the key is read only at startup.
 * - `none`: the key tunes internals of Apache RocketMQ that this broker lacks, and has no externally visible effect.
 */
export type KeyUse = 'live' | 'start' | 'none' | UnimplementedKey;

/** A key with an effect that clients or operators could observe, but which this broker does not implement. */
export interface UnimplementedKey {
  /** What the broker does instead, as a phrase that can follow the word "it", such as "exports no metrics". */
  readonly instead: string;
  /** The value that matches the broker's behaviour, if that is not the default. */
  readonly behavesAs?: string;
}

// The keys whose updates take effect while the broker runs. Each has a test on a running broker in
// `broker/operations/live-settings`.
const live = `
  accessMessageInMemoryMaxRatio maxTransferBytesOnMessageInDisk maxTransferBytesOnMessageInMemory
  maxTransferCountOnMessageInDisk maxTransferCountOnMessageInMemory maxMessageSize messageIndexEnable readUnCommitted
  flushDiskType flushIntervalCommitLog flushIntervalConsumeQueue syncFlushTimeout slaveTimeout
  flushCommitLogLeastPages flushCommitLogThoroughInterval maxFilterMessageSize channelExpiredTimeout
  clearRetryTopicWhenDeleteTopic estimateAccumulation useStaticSubscription
  cleanFileForciblyEnable cleanResourceInterval deleteCommitLogFilesInterval deleteConsumeQueueFilesInterval
  deleteFileBatchMax deleteWhen diskMaxUsedSpaceRatio diskSpaceCleanForciblyRatio diskSpaceWarningLevelRatio fileReservedTime
  logicalDiskSpaceCleanForciblyThreshold replicasPerDiskPartition
  allAckInSyncStateSet inSyncReplicas minInSyncReplicas totalReplicas enableAutoInSyncReplicas brokerElectionPriority
  brokerRole checkSyncStateSetPeriod controllerAddr controllerHeartBeatTimeoutMills fetchControllerAddrByDnsLookup
  haFlowControlEnable haHousekeepingInterval haMaxGapNotInSync haMaxTimeSlaveNotCatchup haSendHeartbeatInterval
  haSlaveFallbehindMax haTransferBatchSize maxHaTransferByteInSecond offsetCheckInSlave slaveReadEnable
  sendHeartbeatTimeoutMillis syncBrokerMetadataPeriod syncControllerMetadataPeriod
  brokerHeartbeatInterval brokerNotActiveTimeoutMillis compatibleWithOldNameSrv compressedRegister
  enableSingleTopicRegister enableSplitRegistration forceRegister splitRegistrationSize forwardTimeout namesrvAddr
  registerBrokerTimeoutMills registerNameServerPeriod
  autoCreateSubscriptionGroup autoCreateTopicEnable brokerPermission enableCreateSysGroup
  enableMixedMessageType enablePropertyFilter enableRegisterProducer filterDataCleanTimeSpan filterSupportRetry
  syncBrokerMemberGroupPeriod broadcastOffsetExpireMaxSecond broadcastOffsetExpireSecond enableBroadcastOffsetStore
  consumerFallbehindThreshold disableConsumeIfConsumerReadSlowly realTimeNotifyConsumerChange subscriptionExpiredTimeout
  lockInStrictMode notifyConsumerIdsChangedEnable regionId rejectPullConsumerEnable rejectTransactionMessage
  startAcceptSendRequestTimeStamp storeReplyMessageEnable traceOn useServerSideResetOffset
  validateSystemTopicWhenUpdateTopic configBlackList defaultQueryMaxNum maxMsgsNumBatch
  litePullMessageEnable longPollingEnable shortPollingTimeMills flushConsumerOffsetInterval flushDelayOffsetInterval
  enablePopMessageThreshold popInflightMessageThreshold
  defaultMessageRequestMode defaultPopShareQueueNum enableRetryTopicV2 initPopOffsetByCheckMsgInMem maxPopPollingSize
  popFromRetryProbability popPollingSize popResponseReturnActualRetryTopic retrieveMessageFromPopRetryTopicV1
  reviveInterval serverLoadBalancerEnable endTransactionPoolQueueCapacity replyThreadPoolQueueCapacity
  transactionCheckInterval transactionCheckMax transactionMetricFlushInterval transactionTimeOut
  allowRecallWhenBrokerNotWriteable recallMessageEnable timerCongestNumEachSlot timerFlushIntervalMs timerMaxDelaySec
  timerStopEnqueue timerWheelEnable`;

const start = `
  aclEnable rocketmqHome brokerConfigPath bindAddress listenPort haListenPort brokerIP1 brokerIP2 brokerClusterName brokerName brokerId
  clusterName storePathRootDir storePathCommitLog readOnlyCommitLogStorePaths storePathDLedgerCommitLog
  storePathEpochFile storePathBrokerIdentity
  mappedFileSizeCommitLog mappedFileSizeConsumeQueue mappedFileSizeTimerLog mapperFileSizeBatchConsumeQueue
  maxHashSlotNum maxIndexNum checkCRCOnRecover messageDelayLevel
  enableLmq enableLmqStats enableMultiDispatch disappearTimeAfterStart
  enableControllerMode enableSlaveActingMaster asyncLearner syncFromLastFile haMasterAddress
  enableDLegerCommitLog dLegerGroup dLegerPeers dLegerSelfId preferredLeaderId
  brokerTopicEnable clusterTopicEnable defaultTopicQueueNums msgTraceTopicName traceTopicEnable reviveQueueNum
  useTLS expectConsumerNumUseFilter maxErrorRateOfBloomFilter serverChannelMaxIdleTimeSeconds
  pullThreadPoolQueueCapacity sendThreadPoolQueueCapacity timerPrecisionMs timerRollWindowSlot
  authenticationEnabled authorizationEnabled initAuthenticationUser innerClientAuthenticationCredentials
  authenticationProvider authenticationMetadataProvider authenticationStrategy authenticationWhitelist
  authorizationProvider authorizationMetadataProvider authorizationStrategy authorizationWhitelist migrateAuthFromV1Enabled
  statefulAuthenticationCacheMaxNum statefulAuthenticationCacheExpiredSecond
  statefulAuthorizationCacheMaxNum statefulAuthorizationCacheExpiredSecond
  metricsExporterType metricsPromExporterPort metricsPromExporterHost metricsLabel metricsInDelta metricsOtelCardinalityLimit`;

const none = `
  ackMessageThreadPoolNums adminBrokerThreadPoolNums clientManageThreadPoolNums consumerManageThreadPoolNums
  endTransactionThreadPoolNums heartbeatThreadPoolNums litePullMessageThreadPoolNums loadBalanceProcessorThreadPoolNums
  processReplyMessageThreadPoolNums pullMessageThreadPoolNums putMessageFutureThreadPoolNums queryMessageThreadPoolNums
  recoverThreadPoolNums sendMessageThreadPoolNums compactionThreadNum timerGetMessageThreadNum timerPutMessageThreadNum
  batchDispatchRequestThreadPoolNums ackThreadPoolQueueCapacity adminBrokerThreadPoolQueueCapacity
  clientManagerThreadPoolQueueCapacity consumerManagerThreadPoolQueueCapacity heartbeatThreadPoolQueueCapacity
  litePullThreadPoolQueueCapacity loadBalanceThreadPoolQueueCapacity putThreadPoolQueueCapacity queryThreadPoolQueueCapacity
  clientAsyncSemaphoreValue clientCallbackExecutorThreads clientChannelMaxIdleTimeSeconds clientCloseSocketIfTimeout
  clientOnewaySemaphoreValue clientPooledByteBufAllocatorEnable clientSocketRcvBufSize clientSocketSndBufSize
  clientWorkerThreads connectTimeoutMillis channelNotActiveInterval disableCallbackExecutor disableNettyWorkerGroup
  enableFastChannelEventProcess enableNetWorkFlowControl enableReconnectForGoAway scanAvailableNameSrv
  serverAsyncSemaphoreValue serverCallbackExecutorThreads serverNettyWorkerGroupEnable serverOnewaySemaphoreValue
  serverPooledByteBufAllocatorEnable serverSelectorThreads serverSocketBacklog serverSocketRcvBufSize serverSocketSndBufSize
  serverWorkerThreads useEpollNativeSelector writeBufferHighWaterMark writeBufferLowWaterMark transferMsgByHeap
  asyncSendEnable commitCommitLogLeastPages commitCommitLogThoroughInterval commitIntervalCommitLog dataReadAheadEnable
  debugLockEnable destroyMapedFileIntervalForcibly redeleteHangedFileInterval diskFallRecorded
  enableBuildConsumeQueueConcurrently flushCommitLogTimed flushConsumeQueueLeastPages flushConsumeQueueThoroughInterval
  flushLeastPagesWhenWarmMapedFile warmMapedFileEnable maxAsyncPutMessageRequests messageIndexSafe
  putConsumeQueueDataByFileChannel recheckReputOffsetFromCq recoverConcurrently searchBcqByCacheEnable
  correctLogicMinOffsetForceInterval correctLogicMinOffsetSleepInterval maxChecksumRange spinLockCollisionRetreatOptimalDegree
  topicQueueLockNum travelCqFileNumWhenGetMessage useABSLock useReentrantLockWhenPutMessage wakeCommitWhenPutMessage
  wakeFlushWhenPutMessage enableBatchPush enableScheduleAsyncDeliver scheduleAsyncDeliverMaxPendingLimit
  scheduleAsyncDeliverMaxResendNum2Blocked timerEnableCheckMetrics timerEnableRetryUntilSuccess timerMetricSmallThreshold
  timerProgressLogIntervalMs timerSkipUnknownError transactionOpBatchInterval transactionOpMsgMaxSize
  bitMapLengthConsumeQueueExt enableCalcFilterBitMap enableConsumeQueueExt mappedFileSizeConsumeQueueExt
  consumerOffsetUpdateVersionStep delayOffsetUpdateVersionStep fetchNamesrvAddrInterval updateNameServerAddrPeriod
  loadBalancePollNameServerInterval inBrokerContainer isolateLogEnable printChannelGroups printChannelGroupsMinNum
  accountStatsEnable accountStatsPrintZeroValues commercialBaseCount commercialSizePerMsg enableScheduleMessageStats
  maxConsumeQueueScan sampleCountThreshold sampleSteps appendAckAsync appendCkAsync enablePopBatchAck enablePopBufferMerge
  enablePopLog enableSkipLongAwaitingAck popCkMaxBufferSize popCkOffsetMaxQueueSize popCkStayBufferTime
  popCkStayBufferTimeOut popConsumerFSServiceInit popConsumerKVServiceEnable popConsumerKVServiceInit
  popConsumerKVServiceLog popLongPollingForceNotifyInterval popPollingMapSize popReviveMaxAttemptTimes
  popReviveMaxReturnSizePerRead reviveAckWaitMs reviveMaxSlow reviveScanTime skipWhenCKRePutReachMaxTimes
  enableNotifyAfterPopOrderLockRelease enableNotifyBeforePopCalculateLag
  cleanRocksDBDirtyCQIntervalMin statRocksDBCQIntervalSec memTableFlushIntervalMs realTimePersistRocksDBConfig
  enableRocksDBLog bottomMostCompressionTypeForConsumeQueueStore rocksdbCompressionType rocksdbFlushWalFrequency
  rocksdbWalFileRollingThreshold rocksdbCQDoubleWriteEnable
  configName authConfigPath userCacheMaxNum userCacheExpiredSecond userCacheRefreshSecond
  aclCacheMaxNum aclCacheExpiredSecond aclCacheRefreshSecond`;

/**
 * The keys that are not implemented. Each entry has a list of keys, followed by the fields of their `UnimplementedKey`.
 */
const notBuilt: readonly (readonly [keys: string, instead: string, behavesAs?: string])[] = [
  ['storeType configManagerVersion', 'keeps its data in the files of storeType=default'],
  ['messageStorePlugIn', 'has no store plug-ins'],
  ['fetchNameSrvAddrByDnsLookup fetchNamesrvAddrByAddressServer', 'takes namesrvAddr as it is'],
  ['socksProxyConfig', 'connects to others directly'],
  [
    `metricsGrpcExporterTarget metricsGrpcExporterHeader metricGrpcExporterTimeOutInMills metricGrpcExporterIntervalInMills
     metricLoggingExporterIntervalInMills`,
    'exports no metrics',
  ],
  ['enableDetailStat autoDeleteUnusedStats maxStatsIdleTimeInMinutes', 'keeps a fixed set of statistics'],
  // This broker cannot fail requests that have waited too long: they queue in socket buffers, so their waiting time is
  // unknown.
  ['brokerFastFailureEnable', 'answers requests however long they waited', 'false'],
  [
    `waitTimeMillsInSendQueue waitTimeMillsInPullQueue waitTimeMillsInLitePullQueue waitTimeMillsInHeartbeatQueue
     waitTimeMillsInTransactionQueue waitTimeMillsInAckQueue waitTimeMillsInAdminBrokerQueue`,
    'answers requests however long they waited',
  ],
  ['osPageCacheBusyTimeOutMills', 'does not refuse messages when its disk is slow'],
  ['transientStorePoolEnable transientStorePoolSize fastFailIfNoBufferInStorePool', 'writes through the page cache'],
  ['duplicationEnable', 'keeps a log of its own'],
  [
    `coldDataFlowControlEnable coldDataScanEnable coldCtrStrategyEnable usePIDColdCtrStrategy cgColdReadThreshold
     globalColdReadThreshold accessMessageInMemoryHotRatio timerColdDataCheckIntervalMs`,
    'does not slow down readers of old messages',
  ],
  ['enableRemoteEscape', 'keeps delayed messages and transactions until a master is back'],
  ['skipPreOnline', 'registers without waiting for the others of its group'],
  ['syncMasterFlushOffsetWhenStartup', 'does not truncate its log to match its master at startup'],
  ['maxLmqConsumeQueueNum', 'serves light message queues however many there are'],
  ['enableCompaction', 'keeps all messages of topics with cleanup.policy=COMPACTION', 'false'],
  [
    'compactionMappedFileSize compactionCqMappedFileSize compactionScheduleInternal maxOffsetMapSize',
    'keeps all messages of topics with cleanup.policy=COMPACTION',
  ],
  ['autoMessageVersionOnTopicLen', 'gives long topic names the records that they need'],
  ['enabledAppendPropCRC forceVerifyPropCRC', 'writes no checksum of properties'],
  ['enableShutdownGracefully shutdownWaitTimeSeconds', 'stops without draining its clients first'],
];

/** Particular values that are not implemented, of keys that otherwise are implemented. */
const valuesNotBuilt: Readonly<Record<string, { readonly values: readonly string[]; readonly instead: string }>> = {
  metricsExporterType: {
    values: ['OTLP_GRPC', 'LOG'],
    instead: 'exports metrics only with metricsExporterType=PROM',
  },
};

const split = (keys: string) => keys.trim().split(/\s+/);

/** All entries of the lists above. Duplicates are kept so that the test can detect them. */
export const listedKeyUses: readonly (readonly [key: string, use: KeyUse])[] = [
  ...split(live).map((key) => [key, 'live'] as const),
  ...split(start).map((key) => [key, 'start'] as const),
  ...split(none).map((key) => [key, 'none'] as const),
  ...notBuilt.flatMap(([keys, instead, behavesAs]) => split(keys).map((key) => [key, { instead, behavesAs }] as const)),
];
const uses: ReadonlyMap<string, KeyUse> = new Map(listedKeyUses);

/** Returns how the broker uses a key. Unlisted keys, which Apache RocketMQ never reads either, have no effect. */
export function keyUseOf(key: string): KeyUse {
  return uses.get(key) ?? 'none';
}

/**
 * Describes what the broker does instead of an unimplemented setting, or returns null if the setting is supported.
 * Callers must not log the value, which may be a secret.
 */
export function unimplementedSettingFallback(release: Release, key: string, value: string): string | null {
  const use = keyUseOf(key);
  const lacking = valuesNotBuilt[key];
  if (release === 'new' && lacking?.values.includes(value)) return lacking.instead;
  const spec = Object.hasOwn(brokerFileKeys, key) ? brokerFileKeys[key as keyof typeof brokerFileKeys] : undefined;
  if (typeof use === 'string' || spec === undefined || !releaseHasKey(spec, release)) return null;
  const byDefault = String(unevaluatedKeyDefault<unknown>(spec, release));
  return value === byDefault || value === use.behavesAs ? null : use.instead;
}
