import { splitAddressesUntrimmed } from '../../base/address.ts';
import { SwitchlabError } from '../../base/errors.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { MASTER_ID } from '../../remoting/bodies/broker-data.ts';
import { decodeTopicRoute, getRouteinfoByTopic } from '../../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { RemotingClient, RemotingCommand, RequestInit } from '../../remoting/types.ts';

const routeTimeoutMs = 3000;

/** Sends requests to other brokers by name, resolving them through a topic's route. */
export class BrokerForwarder {
  readonly #config: () => BrokerConfig;
  readonly #client: RemotingClient;
  /** Cached addresses, by broker name. */
  readonly #addresses = new Map<string, string>();

  constructor(config: () => BrokerConfig, client: RemotingClient) {
    this.#config = config;
    this.#client = client;
  }

  /**
   * Sends a request to the broker with this name. Rejects with the client's errors, or with CONSUMER_NO_BROKER if no
   * NameServer knows the broker.
   */
  async ask(brokerName: string, topic: string, request: RequestInit): Promise<RemotingCommand> {
    const known = this.#addresses.get(brokerName);
    if (known !== undefined) {
      try {
        return await this.#client.invoke(known, request, this.#config().forwardTimeout);
      } catch {
        // The master may have changed, so resolve the name again.
        this.#addresses.delete(brokerName);
      }
    }
    const address = await this.#find(brokerName, topic);
    if (address === undefined)
      throw new SwitchlabError('CONSUMER_NO_BROKER', `No NameServer knows broker ${brokerName} for topic ${topic}.`);
    this.#addresses.set(brokerName, address);
    return await this.#client.invoke(address, request, this.#config().forwardTimeout);
  }

  /** Returns the address from the first NameServer that knows the broker. */
  async #find(brokerName: string, topic: string): Promise<string | undefined> {
    const extFields = encodeHeader(getRouteinfoByTopic.request, { topic });
    const asked = splitAddressesUntrimmed(this.#config().namesrvAddr).map(async (address) => {
      const answer = await this.#client.invoke(address, { code: getRouteinfoByTopic.code, extFields }, routeTimeoutMs);
      const found = decodeTopicRoute(answer.body).brokerDatas.find((data) => data.brokerName === brokerName);
      const known = found?.brokerAddrs.get(MASTER_ID) ?? found?.brokerAddrs.values().next().value;
      if (known === undefined) throw new Error(`${address} does not know ${brokerName}`);
      return known;
    });
    return await Promise.any(asked).catch(() => undefined);
  }
}
