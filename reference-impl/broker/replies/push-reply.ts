import { formatHost } from '../../message/host.ts';
import { encodeProperties } from '../../message/properties.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { pushReplyMessageToClient } from '../../remoting/commands/produce/push-reply-message-to-client.ts';
import type { SendMessageHeader } from '../../remoting/commands/produce/send-message.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { Broker } from '../broker.ts';

export interface ReplyMessage {
  readonly header: SendMessageHeader;
  readonly body: Buffer;
  readonly properties: ReadonlyMap<string, string>;
  /** The replier's `ip:port`. */
  readonly replier: string;
}

const answerTimeoutMs = 10_000;

/** Pushes a reply to the producer that awaits it. Returns null on success, or else Apache RocketMQ's remark. */
export async function pushReplyToProducer(broker: Broker, reply: ReplyMessage): Promise<string | null> {
  const clientId = reply.properties.get('REPLY_TO_CLIENT');
  if (clientId === undefined) return 'reply message properties[REPLY_TO_CLIENT] is null';
  const connection = broker.clients.producers.connectionOf(clientId);
  if (connection === null) return `push reply message fail, channel of <${clientId}> not found.`;
  const { code, request } = pushReplyMessageToClient;
  const nowMs = broker.clock.nowMs();
  const properties = [...reply.properties, ['PUSH_REPLY_TIME', String(nowMs)] as const];
  const extFields = encodeHeader(request, {
    ...reply.header,
    properties: encodeProperties(properties, broker.release),
    bornHost: reply.replier,
    storeHost: formatHost(broker.storeHost),
    storeTimestamp: nowMs,
  });
  const isTaken = await connection.request({ code, extFields, body: reply.body }, answerTimeoutMs).then(
    (answer) => answer.code === ResponseCode.SUCCESS,
    () => false,
  );
  return isTaken ? null : `push reply message to ${clientId}fail.`;
}
