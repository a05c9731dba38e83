import { join } from 'node:path';
import type { Clock } from '../base/clock.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import type { BrokerConfig } from '../config/broker.ts';
import type { DLedgerPaths, QueueType, StoreOptions } from '../store/types.ts';

/** Builds the options of the message store. Settings that can change at runtime are passed as getters. */
export function storeOptions(
  config: () => Readonly<BrokerConfig>,
  release: Release,
  log: Log,
  clock: Clock,
  queueTypeOf: (topic: string) => QueueType | null,
): StoreOptions {
  const atStart = config();
  return {
    release,
    log,
    clock,
    queueTypeOf,
    storePathRootDir: atStart.storePathRootDir,
    storePathCommitLog: atStart.storePathCommitLog,
    readOnlyCommitLogStorePaths: atStart.readOnlyCommitLogStorePaths,
    mappedFileSizeCommitLog: atStart.mappedFileSizeCommitLog,
    mappedFileSizeConsumeQueue: atStart.mappedFileSizeConsumeQueue,
    mapperFileSizeBatchConsumeQueue: atStart.mapperFileSizeBatchConsumeQueue,
    maxHashSlotNum: atStart.maxHashSlotNum,
    maxIndexNum: atStart.maxIndexNum,
    checkCRCOnRecover: atStart.checkCRCOnRecover,
    messageDelayLevel: atStart.messageDelayLevel,
    lightQueues: atStart.enableLmq && atStart.enableMultiDispatch,
    confirmOffsetLimitsDispatch: atStart.enableDLegerCommitLog || (release === 'new' && atStart.enableControllerMode),
    dledger: atStart.enableDLegerCommitLog ? dledgerPaths(atStart) : null,
    get maxMessageSize() {
      return config().maxMessageSize;
    },
    get messageIndexEnable() {
      return config().messageIndexEnable;
    },
    get readUnCommitted() {
      return config().readUnCommitted;
    },
    get flushDiskType() {
      return config().flushDiskType === 'SYNC_FLUSH' ? 'SYNC_FLUSH' : 'ASYNC_FLUSH';
    },
    get flushIntervalCommitLog() {
      return config().flushIntervalCommitLog;
    },
    get flushIntervalConsumeQueue() {
      return config().flushIntervalConsumeQueue;
    },
    get flushCommitLogLeastPages() {
      return config().flushCommitLogLeastPages;
    },
    get flushCommitLogThoroughInterval() {
      return config().flushCommitLogThoroughInterval;
    },
    get maxFilterMessageSize() {
      return config().maxFilterMessageSize;
    },
    get maxTransferCountOnMessageInMemory() {
      return config().maxTransferCountOnMessageInMemory;
    },
    get maxTransferBytesOnMessageInMemory() {
      return config().maxTransferBytesOnMessageInMemory;
    },
    get maxTransferCountOnMessageInDisk() {
      return config().maxTransferCountOnMessageInDisk;
    },
    get maxTransferBytesOnMessageInDisk() {
      return config().maxTransferBytesOnMessageInDisk;
    },
    get accessMessageInMemoryMaxRatio() {
      return config().accessMessageInMemoryMaxRatio;
    },
  };
}

function dledgerPaths({ storePathRootDir, dLegerSelfId, storePathDLedgerCommitLog }: BrokerConfig): DLedgerPaths {
  const folder = join(storePathRootDir, `dledger-${dLegerSelfId}`);
  return { folder, dataPath: storePathDLedgerCommitLog || join(folder, 'data') };
}
