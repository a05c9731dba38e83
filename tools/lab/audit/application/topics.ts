import { createBrokerCalls } from '../../../../reference-impl/client/broker-calls.ts';
import { createGroupCalls } from '../../../../reference-impl/client/group-calls.ts';
import { createNamesrvCalls } from '../../../../reference-impl/client/namesrv-calls.ts';
import { createOffsetCalls } from '../../../../reference-impl/client/offset-calls.ts';
import type { RemotingClient } from '../../../../reference-impl/remoting/types.ts';
import { subscriptionGroupDefaults } from '../../assertions/metadata/copied-tables.ts';
import { awaitEqual } from './expectations.ts';
import type { ApplicationServers } from './servers.ts';

const readWrite = 6;
const inherit = 1;

/**
 * Creates the application's topic and consumer group, and makes those requests about them that do not require being a
 * member of the group.
 */
export class ApplicationTopics implements AsyncDisposable {
  readonly #servers: ApplicationServers;
  readonly #client: RemotingClient;

  constructor(servers: ApplicationServers) {
    this.#servers = servers;
    this.#client = servers.connect();
  }

  async create(queues: number): Promise<void> {
    const { masterAddress, topic, consumerGroup } = this.#servers;
    const config = { topicName: topic, readQueueNums: queues, writeQueueNums: queues, perm: readWrite };
    await createBrokerCalls(this.#client).createTopic(masterAddress, config);
    await this.createGroup(consumerGroup);
  }

  async createGroup(groupName: string): Promise<void> {
    const { masterAddress, release } = this.#servers;
    const group = { ...subscriptionGroupDefaults, groupName };
    await createGroupCalls(this.#client, release).createSubscriptionGroup(masterAddress, group);
  }

  /**
   * Returns true if the master has the template topic `TBW102`, from which a send can create its topic automatically.
   */
  async hasTemplate(): Promise<boolean> {
    const { TBW102: template } = await createBrokerCalls(this.#client).topicConfigs(this.#servers.masterAddress);
    return template !== undefined && (template.perm & inherit) !== 0;
  }

  /**
   * Waits until every NameServer returns a route with the master and all queues of the topic, readable and writable.
   */
  async awaitRoute(topic: string, queues: number): Promise<void> {
    const { namesrvAddresses, masterAddress, brokerName } = this.#servers;
    const expected = { master: masterAddress, readQueueNums: queues, writeQueueNums: queues, perm: readWrite };
    for (const address of namesrvAddresses) {
      const route = async () => {
        const { brokerDatas, queueDatas } = await createNamesrvCalls(this.#client, [address]).topicRoute(topic);
        const master = brokerDatas.find((broker) => broker.brokerName === brokerName)?.brokerAddrs.get(0);
        const listed = queueDatas.find((broker) => broker.brokerName === brokerName);
        return {
          master,
          readQueueNums: listed?.readQueueNums,
          writeQueueNums: listed?.writeQueueNums,
          perm: listed?.perm,
        };
      };
      await awaitEqual('route', `the route of ${topic}`, route, expected);
    }
  }

  /** Returns the end offset of a queue, which is where a new consumer group begins with CONSUME_FROM_LAST_OFFSET. */
  async endOf(topic: string, queueId: number): Promise<number> {
    return await createBrokerCalls(this.#client).maxOffset(this.#servers.masterAddress, topic, queueId);
  }

  /**
   * Returns a queue's offset at a timestamp, which is where a new consumer group begins with CONSUME_FROM_TIMESTAMP.
   */
  async offsetAt(queueId: number, timestamp: number): Promise<number> {
    const { masterAddress, topic } = this.#servers;
    return await createOffsetCalls(this.#client).searchOffset(masterAddress, topic, queueId, timestamp);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}
