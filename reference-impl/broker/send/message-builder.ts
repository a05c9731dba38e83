import { SwitchlabError } from '../../base/errors.ts';
import { decodeBatch } from '../../message/batch.ts';
import { parseHost } from '../../message/host.ts';
import { createUniqKeyGenerator } from '../../message/ids.ts';
import { joinProperties } from '../../message/properties.ts';
import { type IpEndpoint, type MessageToStore, SysFlag } from '../../message/types.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import type { SendMessageHeader } from '../../remoting/commands/produce/send-message.ts';
import type { Connection, RemotingCommand } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import { brokerProperties, type PropertiesPolicy, SentProperties, storedProperties } from './sent-properties.ts';

const noBody = Buffer.alloc(0);

export class MessageBuilder {
  readonly #broker: Broker;
  readonly #policy: () => { readonly policy: PropertiesPolicy; readonly suffix: string };
  readonly #bornHosts = new WeakMap<Connection, IpEndpoint>();
  /** The properties of the most recently scanned message. */
  readonly sent = new SentProperties();

  constructor(broker: Broker) {
    const { release, settings, storeHost } = broker;
    this.#broker = broker;
    const newUniqKey = createUniqKeyGenerator(storeHost.ip, broker.clock);
    this.#policy = settings.derive(({ brokerClusterName: cluster, regionId, traceOn }) => {
      const policy = { release, cluster, regionId, traceOn, newUniqKey };
      const suffix = brokerProperties(policy).map(([name, value]) => `${name}\u0001${value}\u0002`);
      return { policy, suffix: suffix.join('') };
    });
  }

  /** Builds a single message, or the fields shared by a batch. `sent` must already have scanned its properties. */
  build(
    request: RemotingCommand,
    connection: Connection,
    header: SendMessageHeader,
    topic: TopicConfig,
  ): MessageToStore {
    const { sent } = this;
    const { policy, suffix } = this.#policy();
    return {
      topic: topic.topicName,
      queueId: header.queueId >= 0 ? header.queueId : Math.floor(Math.random() * topic.writeQueueNums),
      flag: header.flag,
      sysFlag: topic.topicFilterType === 'MULTI_TAG' ? header.sysFlag | SysFlag.MULTI_TAGS : header.sysFlag,
      bornTimestamp: header.bornTimestamp,
      bornHost: this.#bornHost(connection),
      storeHost: this.#broker.storeHost,
      reconsumeTimes: header.reconsumeTimes,
      preparedTransactionOffset: 0,
      body: request.body ?? this.#emptyBody(),
      properties: storedProperties(sent, policy, suffix, header.batch),
    };
  }

  /** Splits a batch body into messages with the shared fields from `build`. Throws BODY_MALFORMED. */
  unroll(shared: MessageToStore, body: Buffer | null): MessageToStore[] {
    const messages: MessageToStore[] = [];
    for (const { flag, body: messageBody, properties } of decodeBatch(body ?? noBody)) {
      messages.push({ ...shared, flag, body: messageBody, properties: joinProperties(properties, shared.properties) });
    }
    return messages;
  }

  #emptyBody(): Buffer {
    if (this.#broker.release === 'old') return noBody;
    throw new SwitchlabError('BODY_MALFORMED', 'A message without a body.');
  }

  #bornHost(connection: Connection): IpEndpoint {
    let host = this.#bornHosts.get(connection);
    if (host === undefined) {
      host = parseHost(connection.remoteAddress);
      this.#bornHosts.set(connection, host);
    }
    return host;
  }
}
