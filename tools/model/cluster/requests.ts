import { RequestCode } from '../../../reference-impl/remoting/codes.ts';

/** A request that may be sent to a production cluster, with the reason why it is safe on every release. */
export interface ReadOnlyRequest {
  readonly code: RequestCode;
  readonly because: string;
}

/** The allow list of requests to a user's servers. `ReadOnlyClient` rejects all others. */
export const readOnlyRequests: readonly ReadOnlyRequest[] = [
  { code: RequestCode.GET_BROKER_CLUSTER_INFO, because: 'A NameServer copies its tables of brokers into the answer.' },
  { code: RequestCode.GET_NAMESRV_CONFIG, because: 'A NameServer copies its settings into the answer.' },
  { code: RequestCode.GET_CONTROLLER_CONFIG, because: 'A controller copies its settings into the answer.' },
  { code: RequestCode.GET_BROKER_CONFIG, because: 'A broker copies its settings into the answer.' },
  { code: RequestCode.CONTROLLER_GET_METADATA_INFO, because: 'A controller says from memory who leads.' },
  {
    code: RequestCode.CONTROLLER_GET_SYNC_STATE_DATA,
    because:
      'The leading controller copies its record of the groups. The Raft log of jRaft controllers gets an entry, as with every heartbeat of a broker; that of DLedger controllers gets an empty one with isProcessReadEvent.',
  },
  {
    code: RequestCode.GET_BROKER_RUNTIME_INFO,
    because:
      'A broker reads counters and the space of its disks. With a timer wheel (5.x) that takes up to a second of one thread that serves tools: watch never asks, and follow asks once per connection where the broker reports its replication.',
  },
  {
    code: RequestCode.VIEW_BROKER_STATS_DATA,
    because: 'A broker says from memory how many messages it took in the last minute.',
  },
  {
    code: RequestCode.GET_BROKER_CONSUME_STATS,
    because:
      'A broker compares offsets, and reads the time of one message for each queue of each group. Only one with few offsets is asked, and none whose old messages are on other machines.',
  },
  {
    code: RequestCode.GET_MAX_OFFSET,
    because:
      'A broker says from memory where a queue ends. Only a DLedger leader that refuses writes is asked, about its delayed messages and transactions.',
  },
  { code: RequestCode.GET_BROKER_HA_STATUS, because: 'A broker says from memory how far its slaves are.' },
  { code: RequestCode.GET_ALL_TOPIC_CONFIG, because: 'A broker copies its topics, as for each of its slaves.' },
  {
    code: RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
    because: 'A broker copies its consumer groups, as for each of its slaves.',
  },
  {
    code: RequestCode.GET_ALL_CONSUMER_OFFSET,
    because: 'A broker copies the offsets of consumers, as for each of its slaves.',
  },
];

const codes = new Set<number>(readOnlyRequests.map(({ code }) => code));

export function isReadOnlyRequest(code: number): boolean {
  return codes.has(code);
}
