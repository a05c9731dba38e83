// The broker keys whose value an existing store depends on, from reading Apache RocketMQ's store and broker of 5.5.1.
// Paths, names and the replication mode are not listed: with another value, a broker opens a different store.
import type { BrokerConfig } from '../broker.ts';

/** What a change damages. */
export type StoreHazard =
  /** Recovery takes the first message without the expected property for the end of the log. */
  | 'log truncated'
  | 'log unreadable'
  /** The files that the broker derives from its log have another size or format. */
  | 'files unreadable'
  /** The broker looks for queues, tables or keys in another place. */
  | 'data hidden'
  | 'pending messages';

/** A broker's settings, as its release reads them. */
type Values = (key: string) => string;
type IsUnsafe = (from: string, to: string, after: Values) => boolean;

const changed: IsUnsafe = () => true;
const turnedOn: IsUnsafe = (_, to) => to === 'true';
const turnedOff: IsUnsafe = (_, to) => to === 'false';

const storeChanges: Readonly<Record<string, readonly [StoreHazard, IsUnsafe]>> = {
  forceVerifyPropCRC: ['log truncated', turnedOn],
  enabledAppendPropCRC: ['log truncated', (_, to, after) => to === 'false' && after('forceVerifyPropCRC') === 'true'],
  duplicationEnable: ['log truncated', turnedOn],

  mappedFileSizeCommitLog: ['log unreadable', changed],
  mapedFileSizeCommitLog: ['log unreadable', changed],

  mappedFileSizeConsumeQueue: ['files unreadable', changed],
  mapedFileSizeConsumeQueue: ['files unreadable', changed],
  mappedFileSizeConsumeQueueExt: ['files unreadable', changed],
  mapperFileSizeBatchConsumeQueue: ['files unreadable', changed],
  mappedFileSizeTimerLog: ['files unreadable', changed],
  compactionMappedFileSize: ['files unreadable', changed],
  compactionCqMappedFileSize: ['files unreadable', changed],
  maxHashSlotNum: ['files unreadable', changed],
  maxIndexNum: ['files unreadable', changed],
  enableConsumeQueueExt: ['files unreadable', turnedOff],

  storeType: ['data hidden', (from, to) => from.toLowerCase() !== to.toLowerCase()],
  configManagerVersion: ['data hidden', changed],
  useSingleRocksDBForAllConfigs: ['data hidden', turnedOff],
  useSeparateStorePathForRocksdbCQ: ['data hidden', changed],
  rocksdbCQDoubleWriteEnable: ['data hidden', changed],
  rocksdbCQSelectiveDoubleWriteEnable: ['data hidden', changed],
  combineCQLoadingCQTypes: ['data hidden', changed],
  combineCQPreferCQType: ['data hidden', changed],
  combineAssignOffsetCQType: ['data hidden', changed],
  combineCQUseRocksdbForLmq: ['data hidden', changed],
  indexRocksDBEnable: ['data hidden', turnedOff],
  indexFileReadEnable: ['data hidden', turnedOff],
  enableCompaction: ['data hidden', turnedOff],
  enableLmq: ['data hidden', turnedOff],
  enableMultiDispatch: ['data hidden', turnedOff],

  // A delayed message is stored under the position of its level, so levels can only be appended.
  messageDelayLevel: ['pending messages', (from, to) => !to.startsWith(`${from} `)],
  timerPrecisionMs: ['pending messages', changed],
  timerWheelEnable: ['pending messages', turnedOff],
  timerRocksDBEnable: ['pending messages', turnedOff],
  appendTopicForTimerDeleteKey: ['pending messages', changed],
  transRocksDBEnable: ['pending messages', turnedOff],
  reviveQueueNum: ['pending messages', (from, to) => Number(to) < Number(from)],
  enableRetryTopicV2: [
    'pending messages',
    (_, to, after) => to === 'false' || after('retrieveMessageFromPopRetryTopicV1') === 'false',
  ],
  popConsumerKVServiceInit: ['pending messages', turnedOff],
} satisfies Partial<Record<keyof BrokerConfig, readonly [StoreHazard, IsUnsafe]>>;

export interface UnsafeStoreChange {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly hazard: StoreHazard;
}

/** The differences that make it unsafe to open, with the settings `after`, a store that was written with `before`. */
export function unsafeStoreChanges(before: Values, after: Values): UnsafeStoreChange[] {
  return Object.entries(storeChanges).flatMap(([key, [hazard, isUnsafe]]) => {
    const from = before(key).trim();
    const to = after(key).trim();
    return from !== to && isUnsafe(from, to, after) ? [{ key, from, to, hazard }] : [];
  });
}

/** The listed keys, other than the switches that are always safe to turn on. */
export const storeShapingKeys = Object.keys(storeChanges).filter((key) => storeChanges[key]![1] !== turnedOff);
