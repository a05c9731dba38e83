import path from 'node:path';
import { applyProperties } from '../../../reference-impl/config/apply.ts';
import { brokerFileKeys } from '../../../reference-impl/config/broker.ts';
import { tableDefaults, thisMachine } from '../../../reference-impl/config/key-table.ts';
import { type PropertyLine, readProperties } from '../../../reference-impl/config/properties.ts';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { SetupError } from '../../base/errors.ts';

/** The new broker's store settings, named as in its configuration. */
export interface NewStoreSettings {
  readonly mappedFileSizeCommitLog: number;
  readonly mappedFileSizeConsumeQueue: number;
  readonly maxHashSlotNum: number;
  readonly maxIndexNum: number;
  readonly messageIndexEnable: boolean;
  readonly messageDelayLevel: string;
  /**
   * If true, the broker's recovery truncates the log at the first record without a properties checksum. DLedger brokers
   * write no such checksums, so the conversion must add them.
   */
  readonly forceVerifyPropCRC: boolean;
}

/** The old store's file sizes, used if no new configuration is given. */
export interface OldStoreFileSizes {
  readonly commitLog: number;
  /** The size of a consume queue file; null if the store has no queues. */
  readonly consumeQueue: number | null;
}

const sizeKeys = ['mappedFileSizeCommitLog', 'mappedFileSizeConsumeQueue', 'maxHashSlotNum', 'maxIndexNum'] as const;
const settingKeys = [...sizeKeys, 'messageIndexEnable', 'messageDelayLevel', 'forceVerifyPropCRC'] as const;

/** Keys that make a broker look for its queues, index or timers in RocksDB, to which the conversion writes nothing. */
const rocksDbKeys = ['timerRocksDBEnable', 'transRocksDBEnable', 'indexRocksDBEnable'];

/**
 * Reads the store settings from the new `broker.conf`. Without one, the old sizes are kept. Throws `SetupError` if the
 * file is the old configuration, or would make the broker ignore the converted data.
 */
export function readNewSettings(conf: string | null, old: OldStoreFileSizes): NewStoreSettings {
  const pairs = conf === null ? [] : pairsOf(conf);
  const defaults = tableDefaults(brokerFileKeys, 'new', thisMachine());
  const sizes = {
    mappedFileSizeCommitLog: old.commitLog,
    mappedFileSizeConsumeQueue: old.consumeQueue ?? defaults.mappedFileSizeConsumeQueue,
  };
  const { values } = applyProperties(brokerFileKeys, 'new', pairs);
  if (conf !== null) assertUsableNewConf(conf, pairs);
  const all = { ...defaults, ...(conf === null ? sizes : {}), ...values };
  for (const key of sizeKeys) if (all[key] <= 0) throw new SetupError(`${conf}: ${key}=${all[key]} is not a size.`);
  return Object.fromEntries(settingKeys.map((key) => [key, all[key]])) as unknown as NewStoreSettings;
}

/**
 * Returns the moves that the operator must make because `conf` expects the store, or parts of it, at other paths.
 * Without these moves, the broker would start with an empty log.
 * @param folder the new store's folder
 */
export function requiredMoves(conf: string, folder: string): { readonly from: string; readonly to: string }[] {
  const { storePathRootDir = folder, ...places } = applyProperties(brokerFileKeys, 'new', pairsOf(conf)).values;
  const parts = [
    [places.storePathCommitLog, 'commitlog'],
    [places.storePathEpochFile, 'epochFileCheckpoint'],
  ] as const;
  const root = { from: folder, to: storePathRootDir };
  const apart = parts.flatMap(([place, name]) => {
    const isUsual = !place || path.resolve(place) === path.resolve(storePathRootDir, name);
    return isUsual ? [] : [{ from: path.join(storePathRootDir, name), to: place }];
  });
  return [root, ...apart].filter(({ from, to }) => path.resolve(from) !== path.resolve(to));
}

function pairsOf(conf: string): PropertyLine[] {
  try {
    return readProperties(conf);
  } catch (thrown) {
    throw thrown instanceof SwitchlabError ? new SetupError(thrown.describe()) : thrown;
  }
}

function assertUsableNewConf(conf: string, pairs: readonly PropertyLine[]): void {
  const last = (key: string) => pairs.findLast((pair) => pair.key === key);
  const isOn = (key: string) => last(key)?.value.trim().toLowerCase() === 'true';
  const place = (key: string) => `${conf}:${last(key)!.line}: ${key}=${last(key)!.value.trim()}`;
  if (isOn('enableDLegerCommitLog')) {
    throw new SetupError(
      `${place('enableDLegerCommitLog')} is the old configuration. --conf needs the configuration that the broker will use after the conversion: without the dLeger keys, with enableControllerMode=true and controllerAddr.`,
    );
  }
  const rocksDb = rocksDbKeys.find(isOn);
  const storeType = last('storeType')?.value.trim() ?? 'default';
  if (rocksDb === undefined && storeType.toLowerCase() === 'default') return;
  throw new SetupError(
    `${place(rocksDb ?? 'storeType')}: with this setting, the broker looks in RocksDB for data that the conversion writes as files. Remove the line for the first start.`,
  );
}
