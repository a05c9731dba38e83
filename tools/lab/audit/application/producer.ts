import { deflateSync } from 'node:zlib';
import { callCommand, callTimeoutMs } from '../../../../reference-impl/client/call.ts';
import { producerHeartbeat } from '../../../../reference-impl/client/heartbeat.ts';
import { expectSuccess } from '../../../../reference-impl/client/refused.ts';
import {
  buildSendBatchRequest,
  type SendContext,
  buildSendRequest,
} from '../../../../reference-impl/client/send-request.ts';
import { parseOffsetMsgId } from '../../../../reference-impl/message/ids.ts';
import { PropertyName } from '../../../../reference-impl/message/properties.ts';
import { SysFlag } from '../../../../reference-impl/message/types.ts';
import { unregisterClient } from '../../../../reference-impl/remoting/commands/consume/unregister-client.ts';
import type { RemotingClient, RequestInit } from '../../../../reference-impl/remoting/types.ts';
import { expectEqual } from './expectations.ts';
import { hashOfBody, type MessageFields, userPropertyName } from './messages.ts';
import type { ApplicationServers } from './servers.ts';

const clientID = 'switchlab@producer';
const producerGroup = 'PG_application';
/** Apache's producer compresses a body of this size. */
const compressedBytes = 8_192;

interface Draft {
  readonly fields: MessageFields;
  readonly message: Parameters<typeof buildSendRequest>[1];
}

/**
 * Makes the requests of Apache's `DefaultMQProducer`. It is the only producer of its topic, and so knows every offset.
 */
export class ApplicationProducer implements AsyncDisposable {
  readonly #servers: ApplicationServers;
  readonly #client: RemotingClient;
  readonly #sent: MessageFields[] = [];

  constructor(servers: ApplicationServers) {
    this.#servers = servers;
    this.#client = servers.connect();
  }

  /** The messages that were sent to a queue, in the order of their offsets. */
  sentTo(queueId: number): MessageFields[] {
    return this.#sent.filter((message) => message.queueId === queueId);
  }

  async start(): Promise<void> {
    await this.#invoke(producerHeartbeat(clientID, producerGroup, this.#servers.release));
  }

  async send(queueId: number, tags: string): Promise<void> {
    const draft = this.#draft(queueId, tags);
    await this.#store(this.#request(draft), [draft.fields]);
  }

  async sendCompressed(queueId: number, tags: string): Promise<void> {
    const draft = this.#draft(queueId, tags, deflateSync(Buffer.alloc(compressedBytes, 'order ')));
    const request = this.#request(draft);
    // SEND_MESSAGE_V2 abbreviates `sysFlag` as `f`.
    const extFields = { ...request.extFields, f: String(SysFlag.COMPRESSED) };
    await this.#store({ ...request, extFields }, [{ ...draft.fields, isCompressed: true }]);
  }

  /** Sends an uncompressed large body, like one that stays large after compression, such as a picture. */
  async sendLarge(queueId: number, tags: string, bodyBytes: number): Promise<void> {
    const draft = this.#draft(queueId, tags, Buffer.alloc(bodyBytes, 'picture '));
    await this.#store(this.#request(draft), [draft.fields]);
  }

  /** Sends a delayed message. The send result is not checked, because it refers to the broker's schedule topic. */
  async sendDelayed(queueId: number, delayLevel: number): Promise<void> {
    const { fields, message } = this.#draft(queueId, 'Reminder');
    const properties = { [PropertyName.DELAY]: String(delayLevel) };
    await this.#invoke(this.#request({ fields, message: { ...message, properties } }));
  }

  async sendBatch(queueId: number, tags: readonly string[]): Promise<void> {
    const nowMs = Date.now();
    const drafts = tags.map((tag, position) => this.#draft(queueId, tag, undefined, position, nowMs));
    const messages = drafts.map(({ message }) => message);
    const request = buildSendBatchRequest(this.#queue(queueId), messages, this.#context);
    await this.#store(
      request,
      drafts.map(({ fields }) => Object.assign({}, fields, { msgId: undefined })),
    );
  }

  /**
   * Sends a message one-way. The caller must wait until it is stored before the next send to its queue, which could
   * otherwise overtake it.
   */
  async sendOneway(queueId: number, tags: string): Promise<void> {
    const draft = this.#draft(queueId, tags);
    await this.#client.invokeOneway(this.#servers.masterAddress, this.#request(draft), callTimeoutMs);
    this.#sent.push(draft.fields);
  }

  async shutDown(): Promise<void> {
    await callCommand(this.#client, this.#servers.masterAddress, unregisterClient, { clientID, producerGroup });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }

  /**
   * Builds a message, together with the fields that it should have once it is stored.
   * @param position the message's index in its batch
   */
  #draft(queueId: number, tags: string, largeBody?: Uint8Array, position = 0, bornTimestamp = Date.now()): Draft {
    const { topic } = this.#servers;
    const queueOffset = this.sentTo(queueId).length + position;
    const keys = `${topic}-${queueId}-${queueOffset}`;
    const body = largeBody ?? Buffer.from(`订单 ${keys}`);
    const customer = `客户 ${queueOffset}`;
    const common = { keys, tags, flag: queueOffset + 1, bornTimestamp, msgId: `id-${keys}` };
    const stored = { topic, queueId, queueOffset, isCompressed: false, reconsumeTimes: 0 };
    return {
      message: { ...common, body, properties: { [userPropertyName]: customer } },
      fields: { ...common, ...stored, customer, bodyHash: hashOfBody(body) },
    };
  }

  #request({ fields, message }: Draft): RequestInit {
    return buildSendRequest(this.#queue(fields.queueId), message, this.#context);
  }

  #queue(queueId: number) {
    const { topic, brokerName } = this.#servers;
    return { topic, brokerName, queueId };
  }

  get #context(): SendContext {
    const uniqKey = () => `batch-${this.#sent.length}`;
    return { release: this.#servers.release, producerGroup, bornTimestamp: Date.now(), uniqKey };
  }

  async #store(request: RequestInit, messages: readonly MessageFields[]): Promise<void> {
    const { queueId, queueOffset, msgId = '' } = (await this.#invoke(request)).extFields ?? {};
    const first = messages[0]!;
    const place = [Number(queueId), Number(queueOffset)];
    expectEqual('send-result', 'the queue and offset in the result of a send', place, [
      first.queueId,
      first.queueOffset,
    ]);
    const offsets = msgId.split(',').flatMap((id) => parseOffsetMsgId(id)?.physicalOffset ?? []);
    expectEqual('send-result', 'the number of ids in the result of a send', offsets.length, messages.length);
    for (const [i, message] of messages.entries()) this.#sent.push({ ...message, physicalOffset: offsets[i] });
  }

  async #invoke(request: RequestInit) {
    const { masterAddress } = this.#servers;
    return expectSuccess(masterAddress, request.code, await this.#client.invoke(masterAddress, request, callTimeoutMs));
  }
}
