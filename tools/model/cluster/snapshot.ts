import type { HaStatus } from '../../../reference-impl/client/broker-calls.ts';
import type { ControllerMetadata, ReplicasInfoResponse } from '../../../reference-impl/client/controller-calls.ts';
import type { BrokerData } from '../../../reference-impl/remoting/bodies/broker-data.ts';
import type { TopicRouteData } from '../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import type { ServerIdentity } from './server.ts';
import type { PendingMessages } from './pending-messages.ts';
import type { UncheckedItem } from './unchecked.ts';
import type { UnreachableReason } from './unreachable.ts';

export type { ReplicasInfoResponse as ReplicasInfo } from '../../../reference-impl/client/controller-calls.ts';

/**
 * The state of a running cluster at one time, from the lab's `Observer` or from a `ClusterReader`. Throughout, null
 * means that a value was not requested or not reported; it never means zero or "none".
 */
export interface Snapshot {
  /** When the poll began, ms since the epoch. */
  readonly atMs: number;
  readonly namesrvs: readonly NamesrvSnapshot[];
  readonly controllers: readonly ControllerSnapshot[];
  readonly brokers: readonly BrokerSnapshot[];
  /** The records of the leading controllers, by `brokerName`. */
  readonly records: ReadonlyMap<string, ReplicasInfoResponse> | null;
  /** Requests that running servers rejected or answered with unusable data. */
  readonly unchecked: readonly UncheckedItem[];
  /**
   * The keys (see `findingKeysOf`) of the doctor's findings in the previous snapshot. A finding that is not among them
   * may be transient. Absent in the first snapshot.
   */
  readonly lasting?: ReadonlySet<string>;
}

export interface ServerSnapshot extends ServerIdentity {
  /** The server's RocketMQ release, such as `5.3.3`. Apache's standalone controllers report none. */
  readonly release: string | null;
  /** Why the server cannot be reached, or null if it responds. */
  readonly unreachable: UnreachableReason | null;
  /** The server's settings. The lab's observer includes only the keys that conditions read. */
  readonly settings: ReadonlyMap<string, string> | null;
}

export interface NamesrvSnapshot extends ServerSnapshot {
  /** The registered broker groups, by `brokerName`. */
  readonly groups: ReadonlyMap<string, BrokerData> | null;
  /** Routes by topic; undefined for an unknown topic. Absent unless the lab's observer has requested routes. */
  readonly routes?: ReadonlyMap<string, TopicRouteData | undefined> | null;
}

export interface ControllerSnapshot extends ServerSnapshot {
  readonly metadata: ControllerMetadata | null;
}

export interface BrokerSnapshot extends ServerSnapshot {
  readonly cluster: string;
  readonly brokerName: string;
  /** The id under which NameServers list the broker, 0 for the master; null if none lists it. */
  readonly brokerId: number | null;
  /** The last reported end of the broker's commit log. */
  readonly logEnd: LogEnd | null;
  /** The start time of the broker's process, by the broker's clock. */
  readonly bootMs: number | null;
  /** The response to GET_BROKER_RUNTIME_INFO. */
  readonly runtime: Readonly<Record<string, string>> | null;
  readonly ha: HaStatus | null;
  /** A master's send rate, averaged over the last minute. */
  readonly sendsPerSecond: number | null;
  /** The lag of each consumer group. Requested from masters only. */
  readonly unread: readonly ConsumerLag[] | null;
  /**
   * The delayed, timer and transactional messages that the broker holds back. Requested only from a DLedger leader that
   * refuses writes, which is how a group is drained.
   */
  readonly pending: PendingMessages | null;
  readonly tables: ReplicatedTables | null;
  /** The entries of `tables` that were also in the previous snapshot. */
  readonly settled: ReplicatedTables | null;
}

export interface LogEnd {
  readonly offset: number;
  /** The time of the first poll that reported this offset. `atMs` is the time of the latest such poll. */
  readonly sinceMs: number;
  readonly atMs: number;
}

/** The keys of the metadata tables that a slave replicates from its master. */
export interface ReplicatedTables {
  readonly topics: ReadonlySet<string>;
  readonly groups: ReadonlySet<string>;
  /** The key of each consumer offset entry, in the form `topic@group`. */
  readonly offsets: ReadonlySet<string>;
}

export interface ConsumerLag {
  readonly group: string;
  readonly messages: number;
  /** The store time of the last message that the group has consumed, in ms since the epoch. */
  readonly readUntilMs: number;
}

export const emptySnapshot: Snapshot = {
  atMs: 0,
  namesrvs: [],
  controllers: [],
  brokers: [],
  records: null,
  unchecked: [],
};

/** The initial fields of a broker, before any request. */
export const noBrokerState = {
  logEnd: null,
  bootMs: null,
  runtime: null,
  ha: null,
  sendsPerSecond: null,
  unread: null,
  pending: null,
  tables: null,
  settled: null,
} as const;

export function nextLogEnd(previous: LogEnd | null, offset: number | null, atMs: number): LogEnd | null {
  if (offset === null) return previous;
  return { offset, sinceMs: previous?.offset === offset ? previous.sinceMs : atMs, atMs };
}

export function allServers({ namesrvs, controllers, brokers }: Snapshot): ServerSnapshot[] {
  return [...namesrvs, ...controllers, ...brokers];
}

export function serverNamed(snapshot: Snapshot, name: string): ServerSnapshot | undefined {
  return allServers(snapshot).find((server) => server.name === name);
}

export function brokerNamed({ brokers }: Snapshot, name: string): BrokerSnapshot | undefined {
  return brokers.find((broker) => broker.name === name);
}

/**
 * The address of a named server. An unknown name is returned unchanged, since `ClusterReader` uses addresses as names.
 */
export function addressNamed(snapshot: Snapshot, name: string): string {
  return serverNamed(snapshot, name)?.address ?? name;
}

export const isResponding = (server: ServerSnapshot | undefined): boolean => server?.unreachable === null;

export const isSettingEnabled = ({ settings }: Pick<ServerSnapshot, 'settings'>, key: string): boolean =>
  settings?.get(key) === 'true';

export const runsInControllerMode = (broker: Pick<ServerSnapshot, 'settings'>): boolean =>
  isSettingEnabled(broker, 'enableControllerMode');

/** The write bit in `brokerPermission` and in a queue's permission. */
export const writePermissionBit = 2;

export function hasWritePermission(broker: ServerSnapshot | undefined): boolean | null {
  const permission = broker?.settings?.get('brokerPermission');
  return permission === undefined ? null : (Number(permission) & writePermissionBit) !== 0;
}

export function isBeingDrained(broker: BrokerSnapshot): boolean {
  return isSettingEnabled(broker, 'enableDLegerCommitLog') && hasWritePermission(broker) === false;
}
