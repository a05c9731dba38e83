import type { AccessControl } from '../access/access-control.ts';
import type { Clock } from '../base/clock.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import type { BrokerConfig } from '../config/broker.ts';
import type { IpEndpoint } from '../message/types.ts';
import type { RemotingClient, RequestHandler } from '../remoting/types.ts';
import type { MessageStore } from '../store/types.ts';
import type { ActingMaster } from './acting/acting-master.ts';
import type { Clients } from './clients/clients.ts';
import type { QueueLocks } from './clients/queue-locks.ts';
import type { ConfigFolder } from './config-files/config-folder.ts';
import type { FilterTable } from './filters/filter-table.ts';
import type { GroupTable } from './groups/group-table.ts';
import type { ExportedMetrics } from './metrics/types.ts';
import type { OffsetTable } from './offsets/offset-table.ts';
import type { ColdDataLimits } from './operations/cold-data-limits.ts';
import type { RequestModes } from './pop/assignment/request-modes.ts';
import type { OrderlyPopTable } from './pop/order-table.ts';
import type { NamesrvRegistrar } from './registration/registration.ts';
import type { BrokerRole } from './role/types.ts';
import type { ScheduleService } from './schedule/schedule-service.ts';
import type { LiveBrokerSettings } from './settings.ts';
import type { StaticTopicMappings } from './static-topics/mapping-table.ts';
import type { BrokerStats } from './stats/broker-stats.ts';
import type { TimerService } from './timer/timer-service.ts';
import type { TopicTable } from './topics/topic-table.ts';
import type { TransactionMetrics } from './transactions/transaction-metrics.ts';
import type { TransactionManager } from './transactions/transactions.ts';

/** The state and services that a broker's request handlers share. */
export interface Broker {
  readonly release: Release;
  readonly log: Log;
  readonly clock: Clock;
  readonly folder: ConfigFolder;
  /** The current settings, which UPDATE_BROKER_CONFIG can change. */
  readonly config: Readonly<BrokerConfig>;
  readonly settings: LiveBrokerSettings;
  /** The advertised address, `brokerIP1:listenPort`. */
  readonly address: string;
  /** The advertised address in the form stored in records. */
  readonly storeHost: IpEndpoint;
  /** When the broker started, in ms since the epoch. */
  readonly bootTimestamp: number;
  readonly store: MessageStore;
  readonly role: BrokerRole;
  readonly acting: ActingMaster;
  readonly topics: TopicTable;
  /** Queue mappings of static topics (release 5). */
  readonly mappings: StaticTopicMappings;
  readonly groups: GroupTable;
  readonly offsets: OffsetTable;
  /** In-flight messages of orderly POP consumers. */
  readonly orders: OrderlyPopTable;
  readonly requestModes: RequestModes;
  readonly coldDataLimits: ColdDataLimits;
  readonly clients: Clients;
  /** SQL92 filters of consumer groups. */
  readonly filters: FilterTable;
  readonly locks: QueueLocks;
  readonly schedule: ScheduleService;
  readonly timer: TimerService;
  readonly transactions: TransactionManager;
  readonly transactionMetrics: TransactionMetrics;
  readonly registration: NamesrvRegistrar;
  readonly stats: BrokerStats;
  /** Null unless a metrics exporter is enabled. */
  readonly metrics: ExportedMetrics | null;
  readonly remotingClient: RemotingClient;
  /** Every request must pass all of these access controls. */
  readonly access: readonly AccessControl[];
}

export type RequestHandlersByCode = Readonly<Record<number, RequestHandler>>;

export function isSlave(broker: Broker): boolean {
  return broker.role.name === 'SLAVE';
}

/** Whether the brokers of this group can replace their master. */
export function canBeElected({ release, config, role }: Broker): boolean {
  return role.majority !== null || (release === 'new' && config.enableControllerMode);
}
