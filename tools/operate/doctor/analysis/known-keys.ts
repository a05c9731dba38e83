import { gt, lt } from 'semver';
import { isDefault } from '../../../../reference-impl/config/key-table.ts';
import { type FileRole, releasesWith, specOf } from '../../../../reference-impl/config/keys-at.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Role } from '../../../model/deployment/role.ts';

/** Misspellings that occur in documentation, issues and logs, mapped to the key that RocketMQ reads. */
export const misspelled: ReadonlyMap<string, string> = new Map([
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
const replaced: Readonly<Partial<Record<Role, Readonly<Record<string, string>>>>> = {
  broker: { clusterName: 'brokerClusterName', configName: 'brokerName' },
  proxy: { clusterName: 'rocketMQClusterName', configName: 'proxyName' },
};

export function replacedBy({ role }: Pick<ConfFile, 'role'>, key: string): string | undefined {
  const keys = replaced[role] ?? {};
  return Object.hasOwn(keys, key) ? keys[key] : undefined;
}

/** The correct key for one that is known to have no effect. Misspellings are matched case-insensitively. */
export function correctKeyFor(file: Pick<ConfFile, 'role'>, key: string): string | undefined {
  const counting = replacedBy(file, key);
  if (counting !== undefined) return counting;
  const wanted = key.toLowerCase();
  return misspelled.get(key) ?? [...misspelled].find(([wrong]) => wrong.toLowerCase() === wanted)?.[1];
}

/** Explains why `version` lacks a key that other releases support, for example `the key was added in 5.3.0`. */
export function keyAvailabilityText(role: FileRole, key: string, version: string): string {
  const releases = releasesWith(role, key);
  const next = releases.find((release) => gt(release, version));
  const last = releases.findLast((release) => lt(release, version));
  if (last === undefined) return `the key was added in ${next}`;
  return next === undefined ? `the key was removed after ${last}` : `the key is missing between ${last} and ${next}`;
}

/** Path keys that no release honours, mapped to the fixed location below `storePathRootDir` that is used instead. */
export const fixedPlaces: ReadonlyMap<string, string> = new Map([
  ['storePathConsumeQueue', 'consumequeue'],
  ['storePathConsumerQueue', 'consumequeue'],
  ['storePathIndex', 'index'],
  ['storeCheckpoint', 'checkpoint'],
  ['abortFile', 'abort'],
  ['authConfigPath', 'config'],
]);

/**
 * Fields of the configuration classes that no key sets, but that a process writes when it persists its configuration,
 * as after `updateBrokerConfig`. Each maps to a pattern for its constant value, or to the key that sets it.
 */
export const writtenFields: ReadonlyMap<string, RegExp | string> = new Map<string, RegExp | string>([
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
export function isWrittenField(file: ConfFile, key: string, value: string): boolean {
  const field = writtenFields.get(key);
  if (typeof field !== 'string') return field?.test(value) === true;
  const fieldPair = file.facts.pairs.findLast((pair) => pair.key === field);
  if (fieldPair !== undefined) return fieldPair.value.trim() === value.trim();
  const spec = specOf(file.reader, field);
  return spec !== undefined && isDefault(spec, value.trim());
}

/** Broker keys that are not in the configuration classes, but become system properties for the address server. */
export const readElsewhere: ReadonlySet<string> = new Set(['rmqAddressServerDomain', 'rmqAddressServerSubGroup']);
