import { SwitchlabError } from '../../base/errors.ts';
import { hostHex, offsetMsgId } from '../../message/ids.ts';
import { decodeProperties } from '../../message/properties.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { decodeSendMessage, type SendMessageHeader } from '../../remoting/commands/produce/send-message.ts';
import { decodeHeader, required } from '../../remoting/header.ts';
import type { Connection, ExtFields, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import { overloadResponse, roleWriteRefusal } from '../send/refusals.ts';
import { illegalQueueIdRefusal, resolveTargetTopic } from '../send/target-topic.ts';
import type { BrokerService } from '../service.ts';
import { pushReplyToProducer } from './push-reply.ts';
import { storeReply } from './store-reply.ts';

/**
 * Handles request-reply messaging (324, 325). Pushes the reply to the waiting producer, and then stores it whether or
 * not the push succeeded. The response reports the result of the push.
 */
export class ReplyService implements BrokerService {
  readonly handlers: RequestHandlersByCode;
  readonly #broker: Broker;
  readonly #storeHostHex: string;
  /** The number of replies that have been pushed to their requesters and still await a response. */
  #waiting = 0;
  #stopped = false;

  constructor(broker: Broker) {
    this.#broker = broker;
    this.#storeHostHex = hostHex(broker.storeHost);
    const reply = (request: RemotingCommand, connection: Connection) => this.#receive(request, connection);
    this.handlers = { [RequestCode.SEND_REPLY_MESSAGE]: reply, [RequestCode.SEND_REPLY_MESSAGE_V2]: reply };
  }

  start(): void {}

  stop(): void {
    this.#stopped = true;
  }

  persist(): void {}

  async #receive(request: RemotingCommand, connection: Connection): Promise<ResponseInit> {
    const { config } = this.#broker;
    if (this.#waiting >= config.replyThreadPoolQueueCapacity) return overloadResponse;
    this.#waiting++;
    try {
      const { extFields, ...answer } = await this.#answer(request, connection);
      return { ...answer, extFields: { ...extFields, MSG_REGION: config.regionId, TRACE_ON: String(config.traceOn) } };
    } finally {
      this.#waiting--;
    }
  }

  async #answer(request: RemotingCommand, connection: Connection): Promise<ResponseInit> {
    const broker = this.#broker;
    // A reply has the same header fields as a send.
    const isV1 = request.code === RequestCode.SEND_REPLY_MESSAGE;
    const sent = request.extFields;
    required(sent?.[isV1 ? 'bornTimestamp' : 'g'] ?? null, 'bornTimestamp');
    if (request.body === null) throw new SwitchlabError('BODY_MALFORMED', 'A reply without a body.');
    // Default `sysFlag` to 0, because a reply may omit it.
    const fields = { f: '0', ...sent, sysFlag: String(decodeHeader({ sysFlag: 'int' }, sent).sysFlag ?? 0) };
    const header = decodeSendMessage(isV1 ? RequestCode.SEND_MESSAGE : RequestCode.SEND_MESSAGE_V2, fields);
    // Copy the body, since the receive buffer is reused while waiting for the requester.
    const body = Buffer.from(request.body);
    const target = resolveTargetTopic(broker, header);
    if ('refusal' in target) return target.refusal;
    const { topic } = target;
    const illegalQueue = illegalQueueIdRefusal(broker, topic, header.queueId, connection.remoteAddress);
    if (illegalQueue !== null) return illegalQueue;
    if (target.created) await broker.registration.announce([topic]);
    const queueId = header.queueId >= 0 ? header.queueId : Math.floor(Math.random() * topic.writeQueueNums);
    const reply = { header, body, properties: this.#properties(header), replier: connection.remoteAddress };
    const failure = await pushReplyToProducer(broker, reply);
    const stored = this.#mayStore ? storeReply(broker, reply, queueId) : null;
    const code = failure === null ? ResponseCode.SUCCESS : ResponseCode.SYSTEM_ERROR;
    if (stored !== null) {
      const msgId = offsetMsgId(this.#storeHostHex, stored.physicalOffset);
      const extFields = { msgId, queueId: String(queueId), queueOffset: String(stored.queueOffset) };
      return { code, remark: failure, extFields };
    }
    const nowhere: ExtFields = { msgId: '0', queueId: String(queueId), queueOffset: '0' };
    return { code, remark: failure, extFields: failure === null ? nowhere : {} };
  }

  get #mayStore(): boolean {
    return !this.#stopped && this.#broker.config.storeReplyMessageEnable && roleWriteRefusal(this.#broker) === null;
  }

  #properties({ properties }: SendMessageHeader): Map<string, string> {
    const sent = decodeProperties(properties);
    if (this.#broker.release === 'old') return sent;
    const { regionId, traceOn } = this.#broker.config;
    return sent.set('MSG_REGION', regionId).set('TRACE_ON', String(traceOn));
  }
}
