import type { Release } from '../base/release.ts';
import type { BrokerConfig } from './broker.ts';
import { unevaluatedKeyDefault, type KeySpec, releaseHasKey } from './key-table.ts';
import { authKeys } from './keys/auth.ts';

/** Describes how settings map to Java fields. Apache RocketMQ shows and persists settings by field name, not by key. */
export interface JavaFieldMapping<C> {
  /** Maps a key to its field name, where the two differ. */
  readonly fields: Readonly<Record<string, string>>;
  /** Fields that no key can set, with their fixed values. */
  readonly constants: Readonly<Record<string, string>>;
  /**
   * Whether the Java field for a key would be null. Such a field is shown only if the configuration file has a line for
   * its key.
   */
  isUnset(key: string, value: string, config: Readonly<C>): boolean;
}

export const identityFieldMapping: JavaFieldMapping<unknown> = { fields: {}, constants: {}, isUnset: () => false };

const oldFields = { enableBatchPush: 'isEnableBatchPush' };
const newFields = { inBrokerContainer: 'isInBrokerContainer', scanAvailableNameSrv: 'isScanAvailableNameSrv' };
const newConstants = {
  isBrokerContainer: 'false',
  timerCheckMetricsWhen: '05',
  timerEnableDisruptor: 'false',
  timerStopDequeue: 'false',
  timerWarmEnable: 'false',
};

/** Keys whose Java field is null by default. */
const nullable = new Set(
  `rocketmqHome namesrvAddr haMasterAddress readOnlyCommitLogStorePaths storePathDLedgerCommitLog
   dLegerGroup dLegerPeers dLegerSelfId preferredLeaderId`.split(/\s+/),
);

/**
 * Returns the field mapping for the response to GET_BROKER_CONFIG.
 * @param bitMapLength length of the filter bitmap, which a broker computes at startup
 */
export function brokerFieldMapping(release: Release, bitMapLength: number): JavaFieldMapping<BrokerConfig> {
  const bitMapLengthConsumeQueueExt = String(bitMapLength);
  return {
    fields: release === 'old' ? oldFields : newFields,
    constants: { bitMapLengthConsumeQueueExt, ...(release === 'old' ? {} : newConstants) },
    isUnset: (key, value, { storePathRootDir: root }) => {
      if (nullable.has(key)) return value === '';
      // Apache RocketMQ leaves these paths null and derives them on use.
      if (key === 'storePathCommitLog') return value === `${root}/commitlog`;
      if (key === 'storePathEpochFile') return value === `${root}/epochFileCheckpoint`;
      if (key === 'storePathBrokerIdentity') return value === `${root}/brokerIdentity`;
      // This path counts as unset, because it comes from the `-c` option.
      if (key === 'brokerConfigPath') return true;
      return isAuthDefault(release, key, value);
    },
  };
}

/** Whether `key` is an AuthConfig key at its default. Apache RocketMQ does not show the fields of AuthConfig. */
function isAuthDefault(release: Release, key: string, value: string): boolean {
  const spec: KeySpec<unknown> | undefined = Object.hasOwn(authKeys, key)
    ? authKeys[key as keyof typeof authKeys]
    : undefined;
  return (
    spec !== undefined &&
    releaseHasKey(spec, release) &&
    value === String(unevaluatedKeyDefault<unknown>(spec, release))
  );
}
