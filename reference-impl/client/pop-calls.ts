import { type Clock, systemClock } from '../base/clock.ts';
import { findProperty, propertyPattern } from '../message/properties.ts';
import { decodeRecords } from '../message/record.ts';
import type { StoredMessage } from '../message/types.ts';
import { ResponseCode } from '../remoting/codes.ts';
import { ackMessage } from '../remoting/commands/consume/ack-message.ts';
import { changeMessageInvisibleTime } from '../remoting/commands/consume/change-message-invisible-time.ts';
import { popMessage } from '../remoting/commands/consume/pop-message.ts';
import { decodeHeader, type DecodedHeader, required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { callCommand, callTimeoutMs, buildRequest } from './call.ts';
import { expectSuccess } from './refused.ts';

// Receipt handle: `<startOffset> <popTime> <invisibleTime> <reviveQid> <retry> <brokerName> <queueId> <queueOffset>`,
// with retry 0 for the topic itself, 1 and 2 for the two forms of its retry topic.

export interface PopRequest {
  readonly brokerName: string;
  readonly consumerGroup: string;
  readonly topic: string;
  /** The most messages to return, which must not exceed 32. */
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
  /**
   * Acknowledges a message. This also succeeds after the invisible time has passed, although the message may then be
   * redelivered.
   */
  ack(address: string, consumerGroup: string, popped: PoppedMessage): Promise<void>;
  /** Keeps a message invisible for `invisibleTime` ms from now. Returns the message with a new receipt handle. */
  changeInvisibleTime(
    address: string,
    consumerGroup: string,
    popped: PoppedMessage,
    invisibleTime: number,
  ): Promise<PoppedMessage>;
}

export function createPopCalls(remoting: RemotingClient, clock: Pick<Clock, 'nowMs'> = systemClock): PopCalls {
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
        bornTime: clock.nowMs(),
        initMode: 0,
        expType: 'TAG',
        exp: '*',
        order: false,
        bname: brokerName,
      };
      const answer = await remoting.invoke(address, buildRequest(popMessage, header), callTimeoutMs + pollTime);
      if (answer.code === ResponseCode.POLLING_TIMEOUT || answer.code === ResponseCode.POLLING_FULL) return [];
      expectSuccess(address, popMessage.code, answer);
      const taken = decodeHeader(popMessage.response, answer.extFields);
      return (answer.body === null ? [] : decodeRecords(answer.body)).map((message) =>
        poppedOf(message, taken, request),
      );
    },
    async ack(address, consumerGroup, popped) {
      await callCommand(remoting, address, ackMessage, { consumerGroup, ...receiptOf(popped, consumerGroup) });
    },
    async changeInvisibleTime(address, consumerGroup, popped, invisibleTime) {
      const request = { consumerGroup, ...receiptOf(popped, consumerGroup), invisibleTime };
      const { header } = await callCommand(remoting, address, changeMessageInvisibleTime, request);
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

/**
 * Pairs a popped message with its receipt handle. A redelivered message has its handle in the property POP_CK; for
 * other messages, the handle is built from the response header.
 */
function poppedOf(
  message: StoredMessage,
  taken: DecodedHeader<typeof popMessage.response>,
  { brokerName, topic }: PopRequest,
): PoppedMessage {
  const times = {
    popTime: required(taken.popTime, 'popTime'),
    invisibleTime: required(taken.invisibleTime, 'invisibleTime'),
  };
  const given = findProperty(message.properties, handlePattern);
  if (given !== undefined) return { message, receiptHandle: given, ...times };
  const { queueId, queueOffset } = message;
  const starts = required(taken.startOffsetInfo, 'startOffsetInfo')
    .split(';')
    .map((text) => text.split(' '));
  // A redelivered message that is returned under its retry topic's name has no POP_CK either, so find its queue among
  // the entries of the retry topic.
  const isOf = message.topic === topic ? (retry: string) => retry === '0' : (retry: string) => retry !== '0';
  const start = starts.find(([retry, queue]) => isOf(retry!) && Number(queue) === queueId);
  const [retry, , startOffset] = required(start ?? null, `startOffsetInfo of queue ${queueId}`);
  const { popTime, invisibleTime } = times;
  const words = [startOffset, popTime, invisibleTime, taken.reviveQid, retry, brokerName, queueId, queueOffset];
  return { message, receiptHandle: words.join(' '), ...times };
}

/**
 * Returns the fields that identify a message in an acknowledgement. A redelivered message must be identified by the
 * name of its retry topic.
 */
function receiptOf({ message, receiptHandle }: PoppedMessage, consumerGroup: string) {
  const [, , , , retry, , queueId, offset] = receiptHandle.split(' ');
  const retryTopics: Readonly<Record<string, string>> = {
    1: `%RETRY%${consumerGroup}_${message.topic}`,
    2: `%RETRY%${consumerGroup}+${message.topic}`,
  };
  const topic = message.topic.startsWith('%RETRY%') ? message.topic : (retryTopics[retry!] ?? message.topic);
  return { topic, queueId: Number(queueId), offset: Number(offset), extraInfo: receiptHandle };
}
