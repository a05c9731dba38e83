import { propertyOf, propertyPattern } from '../message/properties.ts';
import { decodeRecords } from '../message/record.ts';
import type { StoredMessage } from '../message/types.ts';
import { ResponseCode } from '../remoting/codes.ts';
import { ackMessage } from '../remoting/commands/consume/ack-message.ts';
import { changeMessageInvisibleTime } from '../remoting/commands/consume/change-message-invisible-time.ts';
import { popMessage } from '../remoting/commands/consume/pop-message.ts';
import { decodeHeader, type HeaderOf, required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { call, callTimeoutMs, requestOf } from './call.ts';
import { expectSuccess } from './refused.ts';

// Receipt handle: `<startOffset> <popTime> <invisibleTime> <reviveQid> <retry> <brokerName> <queueId> <queueOffset>`,
// with retry 0 for the topic itself, 1 and 2 for the two forms of its retry topic.

export interface PopRequest {
  readonly brokerName: string;
  readonly consumerGroup: string;
  readonly topic: string;
  /** At most 32. */
  readonly maxMsgNums: number;
  /** How long the messages are hidden from the rest of the group, in ms. */
  readonly invisibleTime: number;
  /** How long the broker may wait for a message, in ms. */
  readonly pollTime: number;
}

export interface PoppedMessage {
  readonly message: StoredMessage;
  readonly receiptHandle: string;
  /** The broker's time at which the message became invisible, in ms since the epoch. */
  readonly popTime: number;
  readonly invisibleTime: number;
}

/** The individual POP requests. Each throws `RefusedError` if the broker refuses. */
export interface PopCalls {
  /** Pops messages from any queue. Returns an empty list if there are none. */
  pop(address: string, request: PopRequest): Promise<readonly PoppedMessage[]>;
  /** Also succeeds after the invisible time, although the message may then be redelivered. */
  ack(address: string, consumerGroup: string, popped: PoppedMessage): Promise<void>;
  /** Keeps the message invisible for this long from now. Returns it with a new receipt handle. */
  changeInvisibleTime(
    address: string,
    consumerGroup: string,
    popped: PoppedMessage,
    invisibleTime: number,
  ): Promise<PoppedMessage>;
}

export function createPopCalls(remoting: RemotingClient): PopCalls {
  return {
    async pop(address, request) {
      const { consumerGroup, topic, maxMsgNums, invisibleTime, pollTime, brokerName } = request;
      const header = {
        consumerGroup,
        topic,
        queueId: -1,
        maxMsgNums,
        invisibleTime,
        pollTime,
        bornTime: Date.now(),
        initMode: 0,
        expType: 'TAG',
        exp: '*',
        order: false,
        bname: brokerName,
      };
      const answer = await remoting.invoke(address, requestOf(popMessage, header), callTimeoutMs + pollTime);
      if (answer.code === ResponseCode.POLLING_TIMEOUT || answer.code === ResponseCode.POLLING_FULL) return [];
      expectSuccess(address, popMessage.code, answer);
      const taken = decodeHeader(popMessage.response, answer.extFields);
      return (answer.body === null ? [] : decodeRecords(answer.body)).map((message) =>
        poppedOf(message, taken, request),
      );
    },
    async ack(address, consumerGroup, popped) {
      await call(remoting, address, ackMessage, { consumerGroup, ...receiptOf(popped, consumerGroup) });
    },
    async changeInvisibleTime(address, consumerGroup, popped, invisibleTime) {
      const request = { consumerGroup, ...receiptOf(popped, consumerGroup), invisibleTime };
      const { header } = await call(remoting, address, changeMessageInvisibleTime, request);
      const [, , , , ...place] = popped.receiptHandle.split(' ');
      const times = {
        popTime: required(header.popTime, 'popTime'),
        invisibleTime: required(header.invisibleTime, 'invisibleTime'),
      };
      const words = [
        request.offset,
        times.popTime,
        times.invisibleTime,
        required(header.reviveQid, 'reviveQid'),
        ...place,
      ];
      return { ...popped, ...times, receiptHandle: words.join(' ') };
    },
  };
}

const handlePattern = propertyPattern('POP_CK');

/** A redelivered message has its handle in POP_CK. For others, it is built from the response header. */
function poppedOf(
  message: StoredMessage,
  taken: HeaderOf<typeof popMessage.response>,
  { brokerName, topic }: PopRequest,
): PoppedMessage {
  const times = {
    popTime: required(taken.popTime, 'popTime'),
    invisibleTime: required(taken.invisibleTime, 'invisibleTime'),
  };
  const given = propertyOf(message.properties, handlePattern);
  if (given !== undefined) return { message, receiptHandle: given, ...times };
  const { queueId, queueOffset } = message;
  const starts = required(taken.startOffsetInfo, 'startOffsetInfo')
    .split(';')
    .map((text) => text.split(' '));
  // A message returned under its retry topic's name has no POP_CK either.
  const isOf = message.topic === topic ? (retry: string) => retry === '0' : (retry: string) => retry !== '0';
  const start = starts.find(([retry, queue]) => isOf(retry!) && Number(queue) === queueId);
  const [retry, , startOffset] = required(start ?? null, `startOffsetInfo of queue ${queueId}`);
  const { popTime, invisibleTime } = times;
  const words = [startOffset, popTime, invisibleTime, taken.reviveQid, retry, brokerName, queueId, queueOffset];
  return { message, receiptHandle: words.join(' '), ...times };
}

/** The fields that identify a message in an acknowledgement. A redelivered one needs its retry topic's name. */
function receiptOf({ message, receiptHandle }: PoppedMessage, consumerGroup: string) {
  const [, , , , retry, , queueId, offset] = receiptHandle.split(' ');
  const retryTopics: Readonly<Record<string, string>> = {
    1: `%RETRY%${consumerGroup}_${message.topic}`,
    2: `%RETRY%${consumerGroup}+${message.topic}`,
  };
  const topic = message.topic.startsWith('%RETRY%') ? message.topic : (retryTopics[retry!] ?? message.topic);
  return { topic, queueId: Number(queueId), offset: Number(offset), extraInfo: receiptHandle };
}
