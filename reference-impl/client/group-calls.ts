import type { Release } from '../base/release.ts';
import { RequestCode } from '../remoting/codes.ts';
import { deleteSubscriptionGroup } from '../remoting/commands/admin/delete-subscription-group.ts';
import { getConsumeStats } from '../remoting/commands/offsets/get-consume-stats.ts';
import { getConsumerConnectionList } from '../remoting/commands/consume/get-consumer-connection-list.ts';
import { updateAndGetGroupForbidden } from '../remoting/commands/admin/update-and-get-group-forbidden.ts';
import { queryTopicConsumeByWho } from '../remoting/commands/offsets/query-topic-consume-by-who.ts';
import { objectKeyEntries } from '../base/fastjson.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { commandWithoutFields, callCommand, parseJsonBody } from './call.ts';
import type { MessageQueue } from './queues.ts';
import { type SubscriptionGroup, subscriptionGroupJson } from './subscription-group.ts';

const lockBatchMq = commandWithoutFields(RequestCode.LOCK_BATCH_MQ);
const getAllSubscriptionGroupConfig = commandWithoutFields(RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG);
const updateAndCreateSubscriptionGroup = commandWithoutFields(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP);
const setMessageRequestMode = commandWithoutFields(RequestCode.SET_MESSAGE_REQUEST_MODE);

export interface QueueProgress {
  readonly queue: MessageQueue;
  readonly brokerOffset: number;
  readonly consumerOffset: number;
  /** The offset of the last pull. Null from a 4.9 broker. */
  readonly pullOffset: number | null;
  /** The store time of the last consumed message, or 0 if unknown. */
  readonly lastTimestamp: number;
}

export interface ConsumeStats {
  readonly consumeTps: number;
  readonly queues: readonly QueueProgress[];
}

export interface ConsumerConnection {
  readonly connectionSet: readonly {
    readonly clientId: string;
    readonly clientAddr: string;
    readonly version: number;
  }[];
  readonly consumeType: 'CONSUME_ACTIVELY' | 'CONSUME_PASSIVELY' | 'CONSUME_POP';
  readonly messageModel: 'CLUSTERING' | 'BROADCASTING';
  readonly subscriptionTable: Readonly<
    Record<string, { readonly tagsSet: readonly string[]; readonly subString: string }>
  >;
}

/** The queues that a client wants to lock for orderly consumption. */
export interface QueueLock {
  readonly consumerGroup: string;
  readonly clientId: string;
  readonly queues: readonly MessageQueue[];
}

/** How a consumer group receives the messages of a topic. */
export interface RequestMode {
  readonly topic: string;
  readonly consumerGroup: string;
  readonly mode: 'PULL' | 'POP';
  readonly popShareQueueNum: number;
}

/** Requests to one broker about consumer groups. Each throws `RefusedError` if the broker refuses. */
export interface GroupCalls {
  /** Groups that consume the topic, online or with stored offsets. */
  consumerGroupsOf(address: string, topic: string): Promise<readonly string[]>;
  /** Returns a group's progress in one topic, or if `topic` is null, in all topics in which the group has offsets. */
  consumeStats(address: string, consumerGroup: string, topic: string | null): Promise<ConsumeStats>;
  /** Returns a group's online members and subscriptions. The broker refuses with code 206 if no member is online. */
  consumerConnection(address: string, consumerGroup: string): Promise<ConsumerConnection>;
  /** Returns the ids of the queues that the client now holds. A lock lasts one minute. */
  lockQueues(address: string, lock: QueueLock): Promise<readonly number[]>;
  createSubscriptionGroup(address: string, group: SubscriptionGroup): Promise<void>;
  subscriptionGroups(address: string): Promise<Readonly<Record<string, SubscriptionGroup>>>;
  /**
   * Whether the group may read the topic. Release 5 only.
   * @param readable if given, sets the permission first
   */
  mayRead(address: string, group: string, topic: string, readable?: boolean): Promise<boolean>;
  /** Like `mqadmin setConsumeMode`. Release 5 only. */
  setRequestMode(address: string, mode: RequestMode): Promise<void>;
  /** Deletes a subscription group. Also succeeds if the group does not exist. */
  deleteSubscriptionGroup(address: string, groupName: string, withOffsets: boolean): Promise<void>;
}

interface ConsumeStatsTable {
  readonly consumeTps: number;
  readonly offsetTable: Readonly<Record<string, Omit<QueueProgress, 'queue'>>>;
}

export function createGroupCalls(remoting: RemotingClient, release: Release): GroupCalls {
  return {
    async consumerGroupsOf(address, topic) {
      const { body } = await callCommand(remoting, address, queryTopicConsumeByWho, { topic });
      return (parseJsonBody(body) as { groupList: string[] }).groupList;
    },
    async consumeStats(address, consumerGroup, topic) {
      const { body } = await callCommand(remoting, address, getConsumeStats, { consumerGroup, topic });
      const { consumeTps, offsetTable } = parseJsonBody(body) as ConsumeStatsTable;
      const queues = objectKeyEntries(offsetTable).map(
        ([queue, { brokerOffset, consumerOffset, pullOffset, lastTimestamp }]) => {
          return {
            queue: queue as MessageQueue,
            brokerOffset,
            consumerOffset,
            pullOffset: pullOffset ?? null,
            lastTimestamp,
          };
        },
      );
      return { consumeTps, queues };
    },
    async consumerConnection(address, consumerGroup) {
      const { body } = await callCommand(remoting, address, getConsumerConnectionList, { consumerGroup });
      return parseJsonBody(body) as ConsumerConnection;
    },
    async lockQueues(address, { consumerGroup, clientId, queues }) {
      const wanted = Buffer.from(JSON.stringify({ clientId, consumerGroup, mqSet: queues }));
      const { body } = await callCommand(remoting, address, lockBatchMq, {}, wanted);
      return (parseJsonBody(body) as { lockOKMQSet: MessageQueue[] }).lockOKMQSet.map(({ queueId }) => queueId);
    },
    async createSubscriptionGroup(address, group) {
      const body = Buffer.from(subscriptionGroupJson(group));
      await callCommand(remoting, address, updateAndCreateSubscriptionGroup, {}, body);
    },
    async subscriptionGroups(address) {
      const { body } = await callCommand(remoting, address, getAllSubscriptionGroupConfig, {});
      return (parseJsonBody(body) as { subscriptionGroupTable: Record<string, SubscriptionGroup> })
        .subscriptionGroupTable;
    },
    async mayRead(address, group, topic, readable) {
      const { body } = await callCommand(remoting, address, updateAndGetGroupForbidden, { group, topic, readable });
      return (parseJsonBody(body) as { readable: boolean }).readable;
    },
    async setRequestMode(address, mode) {
      await callCommand(remoting, address, setMessageRequestMode, {}, Buffer.from(JSON.stringify(mode)));
    },
    async deleteSubscriptionGroup(address, groupName, withOffsets) {
      const flag = release === 'new' ? { cleanOffset: withOffsets } : { removeOffset: withOffsets };
      await callCommand(remoting, address, deleteSubscriptionGroup, { groupName, ...flag });
    },
  };
}
