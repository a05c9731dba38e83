// The broker keys on whose values an existing store depends. The list comes from reading the store and broker code of
// Apache RocketMQ 5.5.1. Paths, names and the replication mode are not listed, because with another value for those a
// broker opens a different store.
import type { BrokerConfig } from '../broker.ts';

/** The kind of damage that changing a setting does to an existing store. */
export type StoreHazard =
  /** Recovery treats the first message that lacks the expected property as the end of the log. */
  | 'log truncated'
  | 'log unreadable'
  /** The files that the broker derives from its log have another size or format. */
  | 'files unreadable'
  /** The broker looks for its queues, tables or keys in a different place, and so does not find the existing data. */
  | 'data hidden'
  | 'pending messages';

/** Returns the value of a broker's setting, as the broker's release reads it. */
type SettingLookup = (key: string) => string;
type IsUnsafe = (from: string, to: string, after: SettingLookup) => boolean;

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

  // A delayed message is stored under the position of its level in this list, so the only safe change is to append
  // levels.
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

/**
 * Returns the changes that make it unsafe to open a store with the settings `after` if it was written with the settings
 * `before`.
 */
export function unsafeStoreChanges(before: SettingLookup, after: SettingLookup): UnsafeStoreChange[] {
  return Object.entries(storeChanges).flatMap(([key, [hazard, isUnsafe]]) => {
    const from = before(key).trim();
    const to = after(key).trim();
    return from !== to && isUnsafe(from, to, after) ? [{ key, from, to, hazard }] : [];
  });
}

/** The keys on which an existing store depends, except the switches that are always safe to turn on. */
export const storeFormatKeys = Object.keys(storeChanges).filter((key) => storeChanges[key]![1] !== turnedOff);
