import { parseAddress } from '../../../../../reference-impl/base/address.ts';
import { errorText } from '../../../../../reference-impl/base/errors.ts';
import { parseFields } from '../../../../../reference-impl/remoting/bodies/fields.ts';
import { RequestCode } from '../../../../../reference-impl/remoting/codes.ts';
import { decodeSendMessage } from '../../../../../reference-impl/remoting/commands/produce/send-message.ts';
import type { RemotingCommand } from '../../../../../reference-impl/remoting/types.ts';
import type { PlannedServer } from '../../../cluster/plan-servers.ts';
import { reserveBrokerPort } from '../../../machine/ports.ts';
import { type AddressMap, responseFlagBit } from '../../../network/address-rewrite.ts';
import { openRelay } from '../../../network/relay.ts';
import { ConsumerTap } from './consumer-tap.ts';
import { fingerprintOf } from './message-keys.ts';
import { type ResponseHandler, ProducerTap } from './producer-tap.ts';
import { isApplicationTopic, retryPrefix, type ProgramTraffic } from '../../../judge/program/traffic.ts';

/** Clients with `vipChannelEnabled` connect to the broker's port minus this number. */
const fastPortDistance = 2;
const traceGroupPrefix = '_INNER_TRACE_PRODUCER';

/** Relays the connections from a program to the brokers, and records their traffic. */
export class ProgramTap {
  readonly producers: ProducerTap;
  readonly consumers = new ConsumerTap();
  /**
   * The reason why a frame could not be recorded, if that happened. The frame was forwarded anyway, so the record is
   * incomplete.
   */
  failure: string | null = null;

  /** @param delaysMs the brokers' delay levels */
  constructor(delaysMs: readonly number[]) {
    this.producers = new ProducerTap(delaysMs);
  }

  /** Opens a relay for each broker. Returns a map from each broker's announced address to that of its relay. */
  async open(brokers: readonly PlannedServer[], resources: AsyncDisposableStack): Promise<AddressMap> {
    const detours: Record<string, string> = {};
    for (const { name, ports } of brokers) {
      const { host, port } = parseAddress(ports[0].listens);
      const relayPort = await reserveBrokerPort();
      for (const below of [0, fastPortDistance]) {
        const ends = { listen: `127.0.0.1:${relayPort - below}`, upstream: `${host}:${port - below}` };
        resources.use(await openRelay({ ...ends, dialler: {}, server: {}, watch: () => this.watch(name) }));
      }
      detours[ports[0].announced] = `127.0.0.1:${relayPort}`;
    }
    return detours;
  }

  /** Returns the function that records the frames of one connection to a broker. */
  watch(broker: string): (frame: RemotingCommand) => void {
    const waiting = new Map<number, ResponseHandler>();
    return (frame) => {
      try {
        if ((frame.flag & responseFlagBit) === 0) {
          const onResponse = this.#record(frame, broker);
          if (onResponse) waiting.set(frame.opaque, onResponse);
        } else {
          waiting.get(frame.opaque)?.(frame);
          waiting.delete(frame.opaque);
        }
      } catch (thrown) {
        this.failure ??= `code ${frame.code}: ${errorText(thrown)}`;
      }
    };
  }

  traffic(): ProgramTraffic {
    const { sends, keys, properties, delaysMs } = this.producers;
    const { deliveries, subscriptions, progress } = this.consumers;
    return {
      sends,
      deliveries: keys.identified(deliveries),
      subscriptions: subscriptions.list(sends, properties),
      progress,
      delaysMs,
    };
  }

  #record(request: RemotingCommand, broker: string): ResponseHandler | void {
    const { producers, consumers } = this;
    const fields = request.extFields ?? {};
    switch (request.code) {
      case RequestCode.SEND_MESSAGE:
      case RequestCode.SEND_MESSAGE_V2:
      case RequestCode.SEND_BATCH_MESSAGE:
        return this.#recordSend(request, broker);
      case RequestCode.END_TRANSACTION:
        return producers.endTransaction(fields);
      case RequestCode.RECALL_MESSAGE:
        return producers.recall(fields);
      case RequestCode.HEART_BEAT:
        return consumers.subscriptions.heartbeat(request.body);
      case RequestCode.PULL_MESSAGE:
      case RequestCode.LITE_PULL_MESSAGE:
        return consumers.pull(fields, broker);
      case RequestCode.POP_MESSAGE:
        return consumers.pop(fields, broker);
      case RequestCode.UPDATE_CONSUMER_OFFSET:
        return consumers.commit(fields);
      case RequestCode.ACK_MESSAGE:
        return consumers.acknowledge(fields);
      case RequestCode.BATCH_ACK_MESSAGE:
        return consumers.acknowledgeBatches(request.body);
      case RequestCode.CHANGE_MESSAGE_INVISIBLETIME:
        return consumers.changeInvisibleTime(fields);
      case RequestCode.CONSUMER_SEND_MSG_BACK:
        return consumers.sendBack(fields.group, ({ physicalOffset }) => physicalOffset === Number(fields.offset));
      case RequestCode.LOCK_BATCH_MQ:
        consumers.subscriptions.orderlyGroups.add(
          String(parseFields(request.body, 'LockBatchRequestBody').consumerGroup),
        );
    }
  }

  #recordSend(request: RemotingCommand, broker: string): ResponseHandler | void {
    const header = decodeSendMessage(request.code, request.extFields);
    const { topic, properties, producerGroup, bornTimestamp } = header;
    // A send to a retry topic returns a message for a retry. Orderly consumers always use an ordinary send for this,
    // and other consumers do if CONSUMER_SEND_MSG_BACK fails.
    if (topic.startsWith(retryPrefix)) {
      const returned = fingerprintOf({ properties, body: request.body ?? Buffer.alloc(0) }, bornTimestamp);
      this.producers.keys.addReturned(returned);
      return this.consumers.sendBack(
        topic.slice(retryPrefix.length),
        ({ fingerprint }) => fingerprint.uniqKey === returned.uniqKey,
      );
    }
    if (isApplicationTopic(topic) && !producerGroup.startsWith(traceGroupPrefix))
      return this.producers.send(request, header, broker);
  }
}
