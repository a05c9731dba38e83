import { callCommand, callTimeoutMs, parseJsonBody, buildRequest } from '../../../../reference-impl/client/call.ts';
import { createGroupCalls } from '../../../../reference-impl/client/group-calls.ts';
import { pushConsumerHeartbeat } from '../../../../reference-impl/client/heartbeat.ts';
import { pullMessages, type PullResult } from '../../../../reference-impl/client/pull.ts';
import { expectSuccess, refusalCode } from '../../../../reference-impl/client/refused.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { consumerSendMsgBack } from '../../../../reference-impl/remoting/commands/consume/consumer-send-msg-back.ts';
import { getConsumerListByGroup } from '../../../../reference-impl/remoting/commands/consume/get-consumer-list-by-group.ts';
import { unregisterClient } from '../../../../reference-impl/remoting/commands/consume/unregister-client.ts';
import { queryConsumerOffset } from '../../../../reference-impl/remoting/commands/offsets/query-consumer-offset.ts';
import { updateConsumerOffset } from '../../../../reference-impl/remoting/commands/offsets/update-consumer-offset.ts';
import type { RemotingClient, RequestInit } from '../../../../reference-impl/remoting/types.ts';
import type { ApplicationServers } from './servers.ts';

export const subscribedTags = ['Paid', 'Shipped'];
/** The long-poll timeout of Apache's push consumer. */
const suspendTimeoutMillis = 15_000;

/**
 * Sends the requests that one process with Apache's `DefaultMQPushConsumer` would send. Disposing of it simulates a
 * crash: it only closes the connections.
 */
export class ApplicationConsumer implements AsyncDisposable {
  readonly clientId: string;
  /** How many times the broker has notified this consumer that the group's members have changed. */
  notifications = 0;
  readonly #servers: ApplicationServers;
  readonly #client: RemotingClient;

  constructor(servers: ApplicationServers, name: string) {
    this.clientId = `switchlab@${name}`;
    this.#servers = servers;
    this.#client = servers.connect();
    this.#client.handle(RequestCode.NOTIFY_CONSUMER_IDS_CHANGED, ({ extFields }) => {
      if (extFields?.consumerGroup === servers.consumerGroup) this.notifications++;
      return { code: ResponseCode.SUCCESS };
    });
  }

  get retryTopic(): string {
    return `%RETRY%${this.#servers.consumerGroup}`;
  }

  async join({ isBroadcast = false } = {}): Promise<void> {
    const { consumerGroup, topic, release } = this.#servers;
    const beat = { clientId: this.clientId, consumerGroup, topic, subVersion: Date.now(), tags: subscribedTags };
    await this.#invoke(pushConsumerHeartbeat({ ...beat, isBroadcast }, release));
  }

  /** The client ids among which the group divides its queues, in order. */
  async members(): Promise<string[]> {
    const { masterAddress, consumerGroup } = this.#servers;
    try {
      const { body } = await callCommand(this.#client, masterAddress, getConsumerListByGroup, { consumerGroup });
      return (parseJsonBody(body) as { consumerIdList: string[] }).consumerIdList.toSorted();
    } catch (thrown) {
      // The broker responds with `SYSTEM_ERROR` for a group without members.
      if (refusalCode(thrown) === ResponseCode.SYSTEM_ERROR) return [];
      throw thrown;
    }
  }

  /** Returns the group's committed offset for a queue, or null if the broker has none. */
  async committedOffset(queueId: number): Promise<number | null> {
    const { masterAddress, consumerGroup, topic } = this.#servers;
    try {
      const { header } = await callCommand(this.#client, masterAddress, queryConsumerOffset, {
        consumerGroup,
        topic,
        queueId,
      });
      return header.offset;
    } catch (thrown) {
      if (refusalCode(thrown) === ResponseCode.QUERY_NOT_FOUND) return null;
      throw thrown;
    }
  }

  /**
   * Pulls with long polling, using the subscription from the heartbeat. Like Apache's consumer, it commits the offset
   * from which it reads.
   */
  async pull(topic: string, queueId: number, queueOffset: number): Promise<PullResult> {
    const { masterAddress, consumerGroup } = this.#servers;
    const place = { consumerGroup, topic, queueId, queueOffset, commitOffset: queueOffset };
    return await pullMessages(this.#client, masterAddress, {
      ...place,
      maxMsgNums: 32,
      suspendTimeoutMillis,
      subscription: null,
    });
  }

  /** Commits an offset with a one-way request, as the periodic commit of Apache's consumer does. */
  async commit(queueId: number, commitOffset: number): Promise<void> {
    const { masterAddress, consumerGroup, topic } = this.#servers;
    const request = buildRequest(updateConsumerOffset, { consumerGroup, topic, queueId, commitOffset });
    await this.#client.invokeOneway(masterAddress, request, callTimeoutMs);
  }

  /**
   * Reports a failed message. The broker delivers it again, or makes it a dead letter. The defaults are those of
   * Apache's consumer.
   */
  async sendBack(message: StoredMessage, { delayLevel = 0, maxReconsumeTimes = 16 } = {}): Promise<void> {
    const { physicalOffset, topic } = message;
    const { masterAddress, consumerGroup } = this.#servers;
    const failed = { group: consumerGroup, offset: physicalOffset, originTopic: topic, unitMode: false };
    await callCommand(this.#client, masterAddress, consumerSendMsgBack, { ...failed, delayLevel, maxReconsumeTimes });
  }

  /** Tries to lock queues for orderly consumption. Returns the sorted ids of those that this consumer now holds. */
  async lock(queueIds: readonly number[]): Promise<number[]> {
    const { masterAddress, consumerGroup, release } = this.#servers;
    const wanted = { consumerGroup, clientId: this.clientId, queues: this.#queues(queueIds) };
    const held = await createGroupCalls(this.#client, release).lockQueues(masterAddress, wanted);
    return held.toSorted((a, b) => a - b);
  }

  async unlock(queueIds: readonly number[]): Promise<void> {
    const held = { clientId: this.clientId, consumerGroup: this.#servers.consumerGroup, mqSet: this.#queues(queueIds) };
    await this.#invoke({ code: RequestCode.UNLOCK_BATCH_MQ, body: Buffer.from(JSON.stringify(held)) });
  }

  async leave(): Promise<void> {
    const { masterAddress, consumerGroup } = this.#servers;
    await callCommand(this.#client, masterAddress, unregisterClient, { clientID: this.clientId, consumerGroup });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }

  #queues(queueIds: readonly number[]) {
    const { topic, brokerName } = this.#servers;
    return queueIds.map((queueId) => ({ brokerName, queueId, topic }));
  }

  async #invoke(request: RequestInit): Promise<void> {
    const { masterAddress } = this.#servers;
    expectSuccess(masterAddress, request.code, await this.#client.invoke(masterAddress, request, callTimeoutMs));
  }
}
