import type { Clock } from '../../base/clock.ts';
import type { Log } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import type { BrokerRole } from '../role/types.ts';
import type { StaticTopicMappings } from '../static-topics/mapping-table.ts';
import type { TopicTable } from '../topics/topic-table.ts';

export interface RegistrationOptions {
  readonly release: Release;
  readonly log: Log;
  readonly config: () => BrokerConfig;
  readonly clock: Clock;
  /** The address advertised to clients. */
  readonly brokerAddress: string;
  readonly topics: TopicTable;
  readonly mappings: StaticTopicMappings;
  readonly role: BrokerRole;
  readonly remotingClient: RemotingClient;
}
