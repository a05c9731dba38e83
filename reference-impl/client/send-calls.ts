import type { Release } from '../base/release.ts';
import { systemClock } from '../base/clock.ts';
import { createUniqKeyGenerator } from '../message/ids.ts';
import { consumerSendMsgBack } from '../remoting/commands/consume/consumer-send-msg-back.ts';
import { recallMessage } from '../remoting/commands/produce/recall-message.ts';
import { required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { callCommand } from './call.ts';
import type { MessageQueue } from './queues.ts';
import { outcomeOfResponse, type SendOutcome } from './send-outcome.ts';
import { type MessageInit, buildSendRequest } from './send-request.ts';

/** Send timeout in ms: the default `sendMsgTimeout` of Apache's producer. */
const sendTimeoutMs = 3000;

export interface SentMessage {
  readonly outcome: SendOutcome;
  /** The message's UNIQ_KEY, which admin tools show as its id. */
  readonly msgId: string;
}

export interface FailedMessage {
  readonly consumerGroup: string;
  /** Offset of the message in the commit log of the broker that delivered it. */
  readonly physicalOffset: number;
  /** Redelivery delay, as a level of `messageDelayLevel`. 0 lets the broker choose. */
  readonly delayLevel: number;
}

/** One-off sends for admin tools. Use a `Producer` to send many messages. */
export interface SendCalls {
  /**
   * Sends once, without retrying. A rejection is reported in the outcome. Throws the errors of `RemotingClient.invoke`.
   * @param msgId id of an earlier attempt to send the same message; by default a new id is generated
   */
  send(
    address: string,
    producerGroup: string,
    queue: MessageQueue,
    message: MessageInit,
    msgId?: string,
  ): Promise<SentMessage>;
  /** Schedules redelivery of the message through the group's retry topic. Throws `RefusedError`. */
  sendBack(address: string, failed: FailedMessage): Promise<void>;
  /**
   * Recalls a timer message that is not due yet. Resolves with its UNIQ_KEY, even if no such message exists. Throws
   * `RefusedError`.
   * @param recallHandle the handle from the message's `SendOutcome`
   */
  recall(address: string, topic: string, recallHandle: string): Promise<string>;
}

export function createSendCalls(remoting: RemotingClient, release: Release): SendCalls {
  const uniqKey = createUniqKeyGenerator(Uint8Array.of(127, 0, 0, 1), systemClock);
  return {
    async send(address, producerGroup, queue, message, msgId = uniqKey()) {
      const context = { release, producerGroup, bornTimestamp: systemClock.nowMs(), uniqKey: () => msgId };
      const sentMs = performance.now();
      const answer = await remoting.invoke(address, buildSendRequest(queue, message, context), sendTimeoutMs);
      return { outcome: outcomeOfResponse({ ...queue, address }, answer, performance.now() - sentMs), msgId };
    },
    async sendBack(address, { consumerGroup, physicalOffset, delayLevel }) {
      const header = { group: consumerGroup, offset: physicalOffset, delayLevel, unitMode: false };
      await callCommand(remoting, address, consumerSendMsgBack, header);
    },
    async recall(address, topic, recallHandle) {
      return required(
        (await callCommand(remoting, address, recallMessage, { topic, recallHandle })).header.msgId,
        'msgId',
      );
    },
  };
}
