import { formatHost } from '../message/host.ts';
import { parseOffsetMsgId } from '../message/ids.ts';
import { decodeRecords } from '../message/record.ts';
import type { StoredMessage } from '../message/types.ts';
import { SwitchlabError } from '../base/errors.ts';
import { RequestCode } from '../remoting/codes.ts';
import { deleteTopicInBroker } from '../remoting/commands/admin/delete-topic-in-broker.ts';
import { getMaxOffset } from '../remoting/commands/offsets/get-max-offset.ts';
import { getMinOffset } from '../remoting/commands/offsets/get-min-offset.ts';
import { getTopicStatsInfo } from '../remoting/commands/admin/get-topic-stats-info.ts';
import { queryConsumeQueue } from '../remoting/commands/admin/query-consume-queue.ts';
import { queryMessage } from '../remoting/commands/admin/query-message.ts';
import { updateAndCreateTopic } from '../remoting/commands/admin/update-and-create-topic.ts';
import { viewMessageById } from '../remoting/commands/admin/view-message-by-id.ts';
import { objectKeyEntries } from '../base/fastjson.ts';
import { required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { commandWithoutFields, callCommand, parseJsonBody } from './call.ts';
import { pullMessages, type PullRequest, type PullResult, type QueueRange, readQueueRange } from './pull.ts';
import type { MessageQueue } from './queues.ts';

const getAllTopicConfig = commandWithoutFields(RequestCode.GET_ALL_TOPIC_CONFIG);
const getBrokerRuntimeInfo = commandWithoutFields(RequestCode.GET_BROKER_RUNTIME_INFO);
const getBrokerEpochCache = commandWithoutFields(RequestCode.GET_BROKER_EPOCH_CACHE);
const getBrokerHaStatus = commandWithoutFields(RequestCode.GET_BROKER_HA_STATUS);

export interface TopicConfig {
  readonly topicName: string;
  readonly readQueueNums: number;
  readonly writeQueueNums: number;
  readonly perm: number;
  readonly topicFilterType?: 'SINGLE_TAG' | 'MULTI_TAG';
  readonly order?: boolean;
  readonly topicSysFlag?: number;
  /** Changes to the topic's attributes, in the form `+key=value,-key`. Only release 5 supports them. */
  readonly attributes?: string;
}

export interface TopicOffset {
  readonly queue: MessageQueue;
  readonly minOffset: number;
  readonly maxOffset: number;
  readonly lastUpdateTimestamp: number;
}

export interface QueuePage {
  readonly topic: string;
  readonly queueId: number;
  /** The queue offset of the first entry. */
  readonly index: number;
  readonly count: number;
}

export interface MessageQuery {
  readonly topic: string;
  readonly key: string;
  readonly maxNum: number;
  /** The range of store times to search, in ms since the epoch. */
  readonly beginTimestamp: number;
  readonly endTimestamp: number;
}

/** One epoch of a broker's log. The `endOffset` of the last entry is Infinity. */
export interface EpochEntry {
  readonly epoch: number;
  readonly startOffset: number;
  readonly endOffset: number;
}

export interface BrokerEpochs {
  readonly clusterName: string;
  readonly brokerName: string;
  /** The broker's id in its current role, which is 0 for the master. */
  readonly brokerId: number;
  readonly epochList: readonly EpochEntry[];
  readonly maxOffset: number;
}

export interface HaConnection {
  readonly addr: string;
  readonly slaveAckOffset: number;
  readonly diff: number;
  readonly inSync: boolean;
  readonly transferredByteInSecond: number;
  readonly transferFromWhere: number;
}

export interface HaStatus {
  readonly master: boolean;
  readonly masterCommitLogMaxOffset: number;
  readonly inSyncSlaveNums: number;
  readonly haConnectionInfo: readonly HaConnection[];
  readonly haClientRuntimeInfo: {
    readonly masterAddr: string | null;
    readonly transferredByteInSecond: number;
    readonly maxOffset: number;
    readonly lastReadTimestamp: number;
    readonly lastWriteTimestamp: number;
    readonly masterFlushOffset: number;
  };
}

/** Requests to one broker, by address. Each throws `RefusedError` if the broker refuses. */
export interface BrokerCalls {
  createTopic(address: string, topic: TopicConfig): Promise<void>;
  /** Deletes a topic. Also succeeds if the topic does not exist. */
  deleteTopic(address: string, topic: string): Promise<void>;
  topicConfigs(address: string): Promise<Readonly<Record<string, Omit<TopicConfig, 'topicName'>>>>;
  /** Returns the broker's runtime statistics (GET_BROKER_RUNTIME_INFO). Every value is a string. */
  brokerRuntimeInfo(address: string): Promise<Readonly<Record<string, string>>>;
  minOffset(address: string, topic: string, queueId: number): Promise<number>;
  maxOffset(address: string, topic: string, queueId: number): Promise<number>;
  topicStats(address: string, topic: string): Promise<readonly TopicOffset[]>;
  /**
   * Returns the commit log offsets that up to `count` entries of a consume queue point to. Even a slave that serves no
   * consumers answers this request.
   */
  queueEntries(address: string, page: QueuePage): Promise<number[]>;
  /** Returns a topic's rate of incoming messages per second, or null for a 4.9 broker, which does not report it. */
  topicPutTps(address: string, topic: string): Promise<number | null>;
  brokerEpoch(address: string): Promise<BrokerEpochs>;
  haStatus(address: string): Promise<HaStatus>;
  /** Fetches a message from the broker whose address is encoded in the id. */
  viewMessage(offsetMsgId: string): Promise<StoredMessage>;
  messageAt(address: string, physicalOffset: number): Promise<StoredMessage>;
  /**
   * Finds messages by the hash of a key, oldest first. Hashes can collide, so callers must compare the keys. If nothing
   * matches, the broker refuses with code 22.
   */
  queryMessage(address: string, query: MessageQuery): Promise<readonly StoredMessage[]>;
  pull(address: string, request: PullRequest): Promise<PullResult>;
  readQueue(address: string, range: QueueRange): AsyncGenerator<readonly StoredMessage[]>;
}

interface TopicStatsTable {
  readonly offsetTable: Readonly<Record<string, Omit<TopicOffset, 'queue'>>>;
  readonly topicPutTps?: number;
}

export function createBrokerCalls(remoting: RemotingClient): BrokerCalls {
  async function topicStats(address: string, topic: string): Promise<TopicStatsTable> {
    return parseJsonBody((await callCommand(remoting, address, getTopicStatsInfo, { topic })).body) as TopicStatsTable;
  }

  async function messageAt(address: string, physicalOffset: number): Promise<StoredMessage> {
    const { body } = await callCommand(remoting, address, viewMessageById, { offset: physicalOffset });
    const message = body === null ? undefined : decodeRecords(body)[0];
    if (message === undefined) throw new SwitchlabError('BODY_MALFORMED', `${address} answered without a record.`);
    return message;
  }

  return {
    async createTopic(address, topic) {
      const header = {
        topic: topic.topicName,
        defaultTopic: 'TBW102',
        readQueueNums: topic.readQueueNums,
        writeQueueNums: topic.writeQueueNums,
        perm: topic.perm,
        topicFilterType: topic.topicFilterType ?? 'SINGLE_TAG',
        topicSysFlag: topic.topicSysFlag ?? 0,
        order: topic.order ?? false,
        attributes: topic.attributes,
      };
      await callCommand(remoting, address, updateAndCreateTopic, header);
    },
    async deleteTopic(address, topic) {
      await callCommand(remoting, address, deleteTopicInBroker, { topic });
    },
    async topicConfigs(address) {
      const { body } = await callCommand(remoting, address, getAllTopicConfig, {});
      return (parseJsonBody(body) as { topicConfigTable: Record<string, TopicConfig> }).topicConfigTable;
    },
    async brokerRuntimeInfo(address) {
      const { body } = await callCommand(remoting, address, getBrokerRuntimeInfo, {});
      return (parseJsonBody(body) as { table: Record<string, string> }).table;
    },
    async minOffset(address, topic, queueId) {
      return required((await callCommand(remoting, address, getMinOffset, { topic, queueId })).header.offset, 'offset');
    },
    async maxOffset(address, topic, queueId) {
      return required((await callCommand(remoting, address, getMaxOffset, { topic, queueId })).header.offset, 'offset');
    },
    async topicStats(address, topic) {
      const { offsetTable } = await topicStats(address, topic);
      return objectKeyEntries(offsetTable).map(([queue, { minOffset, maxOffset, lastUpdateTimestamp }]) => {
        return { queue: queue as MessageQueue, minOffset, maxOffset, lastUpdateTimestamp };
      });
    },
    async queueEntries(address, page) {
      const { body } = await callCommand(remoting, address, queryConsumeQueue, page);
      // A broker sends no body for an index outside the queue.
      const { queueData = [] } = (body === null ? {} : parseJsonBody(body)) as {
        queueData?: { physicOffset: number }[];
      };
      return queueData.map(({ physicOffset }) => physicOffset);
    },
    topicPutTps: async (address, topic) => (await topicStats(address, topic)).topicPutTps ?? null,
    async brokerEpoch(address) {
      const { body } = await callCommand(remoting, address, getBrokerEpochCache, {});
      const cache = parseJsonBody(body) as BrokerEpochs;
      // The current epoch ends at Long.MAX_VALUE, which is parsed as a bigint.
      const epochList = cache.epochList.map(({ epoch, startOffset, endOffset }) => ({
        epoch,
        startOffset,
        endOffset: typeof endOffset === 'number' ? endOffset : Number.POSITIVE_INFINITY,
      }));
      return { ...cache, epochList };
    },
    async haStatus(address) {
      return parseJsonBody((await callCommand(remoting, address, getBrokerHaStatus, {})).body) as HaStatus;
    },
    async viewMessage(offsetMsgId) {
      const id = parseOffsetMsgId(offsetMsgId);
      if (id === null) throw new SwitchlabError('MESSAGE_ID_ILLEGAL', `"${offsetMsgId}" is no offset message id.`);
      return await messageAt(formatHost(id.storeHost), id.physicalOffset);
    },
    messageAt,
    async queryMessage(address, query) {
      const { body } = await callCommand(remoting, address, queryMessage, { ...query, _UNIQUE_KEY_QUERY: false });
      return body === null ? [] : decodeRecords(body);
    },
    pull: (address, request) => pullMessages(remoting, address, request),
    readQueue: (address, range) => readQueueRange(remoting, address, range),
  };
}
