// Run-time configuration updates of NameServers and controllers (request codes 318 and 1009). For brokers, see
// key-use.ts.
import type { Release } from '../base/release.ts';
import { applyProperties } from './apply.ts';
import type { KeyTable } from './key-table.ts';
import { type KeyUse, keyUseOf } from './key-use.ts';
import type { PropertyLine } from './properties.ts';

export type ServerRole = 'namesrv' | 'controller';

const names: Readonly<Record<ServerRole, string>> = { namesrv: 'NameServer', controller: 'controller' };

/**
 * The `KeyUse` of each role-specific key. Each `live` key is covered by the `live-settings` test in the role's folder.
 */
const keysByRole: Readonly<Record<ServerRole, Readonly<Record<'live' | 'start' | 'none', string>>>> = {
  namesrv: {
    live: `orderMessageEnable returnOrderTopicConfigToBroker scanNotActiveBrokerInterval unRegisterBrokerQueueCapacity
      supportActingMaster enableAllTopicList enableTopicList notifyMinBrokerIdChanged needWaitForService
      waitSecondsForService deleteTopicWithBrokerRegistration`,
    start:
      'rocketmqHome kvConfigPath configStorePath productEnvName clusterTest enableControllerInNamesrv configBlackList',
    none: `clientRequestThreadPoolNums defaultThreadPoolNums clientRequestThreadPoolQueueCapacity
      defaultThreadPoolQueueCapacity`,
  },
  controller: {
    live: `scanInactiveMasterInterval electMasterMaxRetryCount enableElectUncleanMaster processReadEvent
      notifyBrokerRoleChanged`,
    start: `rocketmqHome configStorePath controllerType controllerDLegerGroup controllerDLegerPeers controllerDLegerSelfId
      mappedFileSize controllerStorePath configBlackList metricsExporterType metricsPromExporterPort metricsPromExporterHost
      metricsGrpcExporterTarget metricsGrpcExporterHeader metricGrpcExporterTimeOutInMills metricGrpcExporterIntervalInMills
      metricLoggingExporterIntervalInMills metricsLabel metricsInDelta`,
    // `scanNotActiveBrokerInterval` has no effect, because this controller expires a broker exactly at its heartbeat
    // timeout.
    none: 'controllerThreadPoolNums controllerRequestThreadPoolQueueCapacity scanNotActiveBrokerInterval',
  },
};

const uses = new Map(
  Object.entries(keysByRole).flatMap(([role, lists]) =>
    Object.entries(lists).flatMap(([use, keys]) =>
      keys.split(/\s+/).map((key): [string, KeyUse] => [`${role} ${key}`, use as KeyUse]),
    ),
  ),
);

/** Returns how a NameServer or controller uses a key. Network keys are used as on a broker. */
export function serverKeyUseOf(role: ServerRole, key: string): KeyUse {
  return uses.get(`${role} ${key}`) ?? keyUseOf(key);
}

/**
 * Returns an error message if any part of an update cannot take effect, otherwise null. Apache RocketMQ accepts such
 * updates and shows the new values without applying them.
 */
export function serverUpdateRefusal(
  role: ServerRole,
  table: KeyTable,
  release: Release,
  current: object,
  pairs: readonly PropertyLine[],
): string | null {
  const { values } = applyProperties(table, release, pairs);
  const reasons = Object.entries(values).flatMap(([key, value]) => {
    const use = serverKeyUseOf(role, key);
    if (value === (current as Readonly<Record<string, unknown>>)[key] || use === 'live' || use === 'none') return [];
    if (use !== 'start') return `${key} is not built: this ${names[role]} ${use.instead}.`;
    return `${key} cannot change while the ${names[role]} runs: set it in its file, and start it again.`;
  });
  return reasons.length === 0 ? null : `Nothing was changed. ${reasons.join(' ')}`;
}
