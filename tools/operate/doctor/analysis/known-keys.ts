import { gt, lt } from 'semver';
import { isDefaultInAnyRelease } from '../../../../reference-impl/config/key-table.ts';
import { type ConfigFileRole, releasesAcceptingKey, findKeySpec } from '../../../../reference-impl/config/keys-at.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Role } from '../../../model/deployment/role.ts';

/** Misspellings that occur in documentation, issues and logs, mapped to the key that RocketMQ reads. */
export const knownKeyMisspellings: ReadonlyMap<string, string> = new Map([
  ['slaveActingMaster', 'enableSlaveActingMaster'],
  ['isProcessReadEvent', 'processReadEvent'],
  ['isInBrokerContainer', 'inBrokerContainer'],
  ['isEnableBatchPush', 'enableBatchPush'],
  ['isScanAvailableNameSrv', 'scanAvailableNameSrv'],
  ['haMaxTimeSlaveNotCatchUp', 'haMaxTimeSlaveNotCatchup'],
  ['controllerDLedgerGroup', 'controllerDLegerGroup'],
  ['controllerDLedgerPeers', 'controllerDLegerPeers'],
  ['controllerDLedgerSelfId', 'controllerDLegerSelfId'],
  ['enableDLedgerCommitLog', 'enableDLegerCommitLog'],
  ['dLedgerGroup', 'dLegerGroup'],
  ['dLedgerPeers', 'dLegerPeers'],
  ['dLedgerSelfId', 'dLegerSelfId'],
  ['controllerHeartBeatTimeoutMillis', 'controllerHeartBeatTimeoutMills'],
  ['storePathEpoch', 'storePathEpochFile'],
  ['storePathEpochFileCheckpoint', 'storePathEpochFile'],
  ['storePathBrokerIdentityFile', 'storePathBrokerIdentity'],
  ['controllerAddrs', 'controllerAddr'],
  ['controllerAddress', 'controllerAddr'],
  ['enableUncleanElectMaster', 'enableElectUncleanMaster'],
  ['allAckInSyncStateSets', 'allAckInSyncStateSet'],
  ['nameServerAddr', 'namesrvAddr'],
  ['nameserverAddr', 'namesrvAddr'],
  ['namesrvAddress', 'namesrvAddr'],
  ['brokerTimerWheelEnable', 'timerWheelEnable'],
  ['brokerAclEnable', 'aclEnable'],
  ['serverSocketPort', 'grpcServerPort'],
  ['grpcPort', 'grpcServerPort'],
]);

/** AuthConfig keys that a process overwrites at startup, mapped to the key that supplies the value. */
const overwrittenAuthKeys: Readonly<Partial<Record<Role, Readonly<Record<string, string>>>>> = {
  broker: { clusterName: 'brokerClusterName', configName: 'brokerName' },
  proxy: { clusterName: 'rocketMQClusterName', configName: 'proxyName' },
};

export function overridingKeyFor({ role }: Pick<ConfFile, 'role'>, key: string): string | undefined {
  const keys = overwrittenAuthKeys[role] ?? {};
  return Object.hasOwn(keys, key) ? keys[key] : undefined;
}

/**
 * Returns the key to use instead of `key`, if `key` is a known misspelling or is overwritten at startup. Misspellings
 * are matched case-insensitively.
 */
export function correctKeyFor(file: Pick<ConfFile, 'role'>, key: string): string | undefined {
  const counting = overridingKeyFor(file, key);
  if (counting !== undefined) return counting;
  const wanted = key.toLowerCase();
  return (
    knownKeyMisspellings.get(key) ?? [...knownKeyMisspellings].find(([wrong]) => wrong.toLowerCase() === wanted)?.[1]
  );
}

/** Explains why `version` lacks a key that other releases support, for example `the key was added in 5.3.0`. */
export function keyAvailabilityText(role: ConfigFileRole, key: string, version: string): string {
  const releases = releasesAcceptingKey(role, key);
  const next = releases.find((release) => gt(release, version));
  const last = releases.findLast((release) => lt(release, version));
  if (last === undefined) return `the key was added in ${next}`;
  return next === undefined ? `the key was removed after ${last}` : `the key is missing between ${last} and ${next}`;
}

/** Path keys that no release honours, mapped to the fixed location below `storePathRootDir` that is used instead. */
export const ignoredPathKeys: ReadonlyMap<string, string> = new Map([
  ['storePathConsumeQueue', 'consumequeue'],
  ['storePathConsumerQueue', 'consumequeue'],
  ['storePathIndex', 'index'],
  ['storeCheckpoint', 'checkpoint'],
  ['abortFile', 'abort'],
  ['authConfigPath', 'config'],
]);

/**
 * Fields of RocketMQ's configuration classes that cannot be set from a file, but that a server writes when it saves its
 * configuration, as after `updateBrokerConfig`. Each field maps either to a pattern for its constant value, or to the
 * key that really sets it.
 */
export const writeOnlyConfigFields: ReadonlyMap<string, RegExp | string> = new Map<string, RegExp | string>([
  ['brokerContainerIP', /./],
  ['delayLevelTable', /./],
  ['isBrokerContainer', /^(true|false)$/],
  ['isEnableBatchPush', 'enableBatchPush'],
  ['isInBrokerContainer', 'inBrokerContainer'],
  ['isProcessReadEvent', 'processReadEvent'],
  ['isScanAvailableNameSrv', 'scanAvailableNameSrv'],
  ['jraftConfig', /@[\da-f]+$/],
  ['metricsExporterType', /^DISABLE$/],
  ['timerCheckMetricsWhen', /^05$/],
  ['timerEnableDisruptor', /^false$/],
  ['timerSkipUnknownError', /^false$/],
  ['timerStopDequeue', /^false$/],
  ['timerWarmEnable', /^false$/],
]);

/** Whether the line is one that RocketMQ writes itself and never reads. */
export function isWriteOnlyField(file: ConfFile, key: string, value: string): boolean {
  const field = writeOnlyConfigFields.get(key);
  if (typeof field !== 'string') return field?.test(value) === true;
  const fieldPair = file.facts.pairs.findLast((pair) => pair.key === field);
  if (fieldPair !== undefined) return fieldPair.value.trim() === value.trim();
  const spec = findKeySpec(file.reader, field);
  return spec !== undefined && isDefaultInAnyRelease(spec, value.trim());
}

/** Broker keys that are not in the configuration classes, but become system properties for the address server. */
export const addressServerKeys: ReadonlySet<string> = new Set(['rmqAddressServerDomain', 'rmqAddressServerSubGroup']);
