import { type DataVersion, sameDataVersion } from '../remoting/bodies/data-version.ts';
import { MASTER_ID } from '../remoting/bodies/broker-data.ts';
import type { TopicConfig } from '../remoting/bodies/topic-config.ts';
import type { RegisterBrokerBody } from '../remoting/commands/namesrv/register-broker.ts';
import {
  type RoutedBrokerGroup,
  deleteQueueData,
  liveKey,
  type MinBrokerIdChange,
  minBrokerId,
  Perm,
  type RouteTable,
  setQueueData,
} from './route-table.ts';

/** A decoded REGISTER_BROKER (103) request. */
export interface Registration {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerAddr: string;
  readonly brokerId: number;
  readonly haServerAddr: string | null;
  readonly zoneName: string | null;
  /** The broker's `enableActingMaster` setting. Null if the broker runs release 4.9, which does not send it. */
  readonly enableActingMaster: boolean | null;
  readonly heartbeatTimeoutMillis: number | null;
  readonly body: RegisterBrokerBody;
  readonly connectionId: number;
}

export interface RegistrationResult {
  /** The master's address. This and `haServerAddr` are set only when a slave registers and its master is alive. */
  readonly masterAddr: string | null;
  readonly haServerAddr: string | null;
  readonly minBrokerIdChange: MinBrokerIdChange | null;
}

/** The default heartbeat timeout, used unless the broker requests another. */
export const brokerExpiredMs = 120_000;

const nothing: RegistrationResult = { masterAddr: null, haServerAddr: null, minBrokerIdChange: null };

/**
 * Adds or updates a broker in the route table. Returns null if the registration must be refused with "register broker
 * failed". Release 5 refuses a registration that has an unknown broker id and exactly one topic, because that is a
 * single-topic update that overtook the broker's first full registration.
 * Source: `RouteInfoManager.registerBroker` in 4.9.7 and 5.3.3.
 * @param deletesTopics whether to remove this broker's topics that the registration does not list
 */
export function registerBroker(
  table: RouteTable,
  registration: Registration,
  nowMs: number,
  deletesTopics: boolean,
): RegistrationResult | null {
  const { clusterName, brokerName, brokerAddr, brokerId, body } = registration;
  const isNew = table.release === 'new';
  addToCluster(table, clusterName, brokerName);
  const known = table.brokerAddrTable.get(brokerName);
  const set = known ?? addSet(table, clusterName, brokerName);
  if (isNew) {
    set.enableActingMaster = registration.enableActingMaster ?? false;
    set.zoneName = registration.zoneName;
  }
  const minIdFell = brokerId < (minBrokerId(set) ?? 0);
  dropOtherIds(set, brokerAddr, brokerId);
  if (isNew && isOutdated(table, set, registration)) {
    table.brokerLiveTable.delete(liveKey(table, clusterName, brokerAddr));
    return nothing;
  }
  if (isNew && !set.brokerAddrs.has(brokerId) && body.topicConfigTable.size === 1) return null;

  const first = known === undefined || (set.brokerAddrs.get(brokerId) ?? '') === '';
  set.brokerAddrs.set(brokerId, brokerAddr);
  applyRegisteredTopics(table, set, registration, first, deletesTopics);
  const key = liveKey(table, clusterName, brokerAddr);
  table.brokerLiveTable.set(key, {
    clusterName,
    brokerAddr,
    haServerAddr: registration.haServerAddr,
    dataVersion: body.dataVersion,
    heartbeatTimeoutMs: (isNew ? registration.heartbeatTimeoutMillis : null) ?? brokerExpiredMs,
    connectionId: registration.connectionId,
    lastUpdateMs: nowMs,
  });
  if (body.filterServerList.length === 0) table.filterServerTable.delete(key);
  else table.filterServerTable.set(key, body.filterServerList);
  return {
    ...masterOf(table, set, registration),
    minBrokerIdChange: minIdFell ? minIdChangeAfterJoin(set, registration.haServerAddr) : null,
  };
}

function addToCluster(table: RouteTable, clusterName: string, brokerName: string): void {
  const names = table.clusterAddrTable.get(clusterName);
  if (names === undefined) table.clusterAddrTable.set(clusterName, new Set([brokerName]));
  else names.add(brokerName);
}

function addSet(table: RouteTable, cluster: string, brokerName: string): RoutedBrokerGroup {
  const set = { cluster, brokerName, brokerAddrs: new Map(), enableActingMaster: false, zoneName: null };
  table.brokerAddrTable.set(brokerName, set);
  return set;
}

/**
 * Removes any other broker id that the group lists for this address, so that a slave that has become master loses its
 * old id.
 */
function dropOtherIds(set: RoutedBrokerGroup, brokerAddr: string, brokerId: number): void {
  for (const [id, addr] of set.brokerAddrs) if (addr === brokerAddr && id !== brokerId) set.brokerAddrs.delete(id);
}

/**
 * Returns true if another address is registered under the same broker id with a newer epoch. In controller mode, this
 * means that the registration comes from a deposed master.
 */
function isOutdated(
  table: RouteTable,
  set: RoutedBrokerGroup,
  { clusterName, brokerAddr, brokerId, body }: Registration,
): boolean {
  const holder = set.brokerAddrs.get(brokerId);
  if (holder === undefined || holder === brokerAddr) return false;
  const live = table.brokerLiveTable.get(liveKey(table, clusterName, holder));
  return live !== undefined && live.dataVersion.stateVersion > body.dataVersion.stateVersion;
}

/**
 * Applies the topics of a registration to the route table, if the broker is the master. Release 5 also applies those of
 * the prime slave, which is the broker with the smallest id in a group without a master. Topics that the registration
 * does not list are kept unless `deletesTopics` is set.
 */
function applyRegisteredTopics(
  table: RouteTable,
  set: RoutedBrokerGroup,
  { clusterName, brokerAddr, brokerId, enableActingMaster, body }: Registration,
  first: boolean,
  deletesTopics: boolean,
): void {
  const { dataVersion, topicConfigTable, topicQueueMappingInfoMap } = body;
  const isPrimeSlave =
    table.release === 'new' && enableActingMaster !== null && brokerId !== MASTER_ID && brokerId === minBrokerId(set);
  if (brokerId !== MASTER_ID && !isPrimeSlave) return;
  if (deletesTopics && topicQueueMappingInfoMap.size === 0) deleteOtherTopics(table, set.brokerName, topicConfigTable);
  const changed = first || isDataVersionChanged(table, clusterName, brokerAddr, dataVersion);
  for (const topic of topicConfigTable.values()) {
    const missing = table.release === 'new' && !table.topicQueueTable.get(topic.topicName)?.has(set.brokerName);
    if (!changed && !missing) continue;
    const { readQueueNums, writeQueueNums, topicSysFlag } = topic;
    const perm = isPrimeSlave && set.enableActingMaster ? topic.perm & ~Perm.WRITE : topic.perm;
    const data = { brokerName: set.brokerName, perm, readQueueNums, topicSysFlag, writeQueueNums };
    setQueueData(table, topic.topicName, data);
  }
  if (!changed) return;
  for (const [topic, info] of topicQueueMappingInfoMap) {
    const infos = table.topicQueueMappingInfoTable.get(topic);
    if (infos === undefined) table.topicQueueMappingInfoTable.set(topic, new Map([[info.bname, info]]));
    else infos.set(info.bname, info);
  }
}

function deleteOtherTopics(table: RouteTable, brokerName: string, kept: ReadonlyMap<string, TopicConfig>): void {
  for (const topic of table.topicQueueTable.keys()) if (!kept.has(topic)) deleteQueueData(table, topic, brokerName);
}

export function isDataVersionChanged(
  table: RouteTable,
  clusterName: string,
  brokerAddr: string,
  dataVersion: DataVersion,
): boolean {
  const live = table.brokerLiveTable.get(liveKey(table, clusterName, brokerAddr));
  return live === undefined || !sameDataVersion(live.dataVersion, dataVersion);
}

/** Looks up a slave's master, within the slave's own cluster only. */
function masterOf(
  table: RouteTable,
  set: RoutedBrokerGroup,
  { clusterName, brokerId }: Registration,
): Omit<RegistrationResult, 'minBrokerIdChange'> {
  const masterAddr = brokerId === MASTER_ID ? undefined : set.brokerAddrs.get(MASTER_ID);
  const live =
    masterAddr === undefined ? undefined : table.brokerLiveTable.get(liveKey(table, clusterName, masterAddr));
  return live === undefined ? nothing : { masterAddr: live.brokerAddr, haServerAddr: live.haServerAddr };
}

/** Builds the notification that tells the other brokers of the group about the new smallest id and its HA address. */
function minIdChangeAfterJoin(set: RoutedBrokerGroup, haBrokerAddr: string | null): MinBrokerIdChange {
  const min = minBrokerId(set)!;
  const notify = [...set.brokerAddrs]
    .filter(([id]) => id !== min || set.brokerAddrs.size === 1)
    .map(([, addr]) => addr);
  return { minBrokerId: min, minBrokerAddr: set.brokerAddrs.get(min)!, offlineBrokerAddr: null, haBrokerAddr, notify };
}
