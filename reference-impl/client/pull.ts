import { SwitchlabError } from '../base/errors.ts';
import { decodeRecords } from '../message/record.ts';
import type { StoredMessage } from '../message/types.ts';
import { ResponseCode } from '../remoting/codes.ts';
import { pullMessage } from '../remoting/commands/consume/pull-message.ts';
import { decodeHeader, required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { callTimeoutMs, buildRequest } from './call.ts';
import { RefusedError } from './refused.ts';

/**
 * Bits of a pull's `sysFlag`: 0x1 commit the offset, 0x2 may be suspended, 0x4 the request carries the subscription.
 */
const PullSysFlag = { COMMIT_OFFSET: 0x1, SUSPEND: 0x2, SUBSCRIPTION: 0x4 } as const;

export type PullStatus = 'FOUND' | 'NO_NEW_MSG' | 'NO_MATCHED_MSG' | 'OFFSET_ILLEGAL';

const statusByCode: Readonly<Record<number, PullStatus>> = {
  [ResponseCode.SUCCESS]: 'FOUND',
  [ResponseCode.PULL_NOT_FOUND]: 'NO_NEW_MSG',
  [ResponseCode.PULL_RETRY_IMMEDIATELY]: 'NO_MATCHED_MSG',
  [ResponseCode.PULL_OFFSET_MOVED]: 'OFFSET_ILLEGAL',
};

export interface PullRequest {
  readonly consumerGroup: string;
  readonly topic: string;
  readonly queueId: number;
  readonly queueOffset: number;
  readonly maxMsgNums: number;
  /** Long polling: how long the broker may suspend the request, in ms. 0 means an immediate response. */
  readonly suspendTimeoutMillis: number;
  /**
   * Tag expression such as `TagA || TagB`, or null to use the subscription from the heartbeat. Default: all messages.
   */
  readonly subscription?: string | null;
  /** The type of the subscription expression. Defaults to `TAG_EXPRESSION_TYPE`. */
  readonly expressionType?: 'TAG' | 'SQL92';
  /** The offset that the pull also commits, if it is above 0. */
  readonly commitOffset?: number;
}

export interface PullResult {
  readonly pullStatus: PullStatus;
  readonly nextBeginOffset: number;
  readonly minOffset: number;
  readonly maxOffset: number;
  readonly suggestWhichBrokerId: number;
  /** The decoded records. Their bodies are views into the response buffer. */
  readonly messages: readonly StoredMessage[];
}

/** The consumer group that admin tools pull with. It exists on every broker. */
export const TOOLS_CONSUMER = 'TOOLS_CONSUMER';

/** Sends one pull request. Throws `RefusedError` if the response code is not a pull status. */
export async function pullMessages(
  remoting: RemotingClient,
  address: string,
  request: PullRequest,
): Promise<PullResult> {
  const suspend = request.suspendTimeoutMillis > 0 ? PullSysFlag.SUSPEND : 0;
  const { commitOffset = 0 } = request;
  const commit = commitOffset > 0 ? PullSysFlag.COMMIT_OFFSET : 0;
  const header = {
    subscription: '*',
    expressionType: 'TAG',
    ...request,
    sysFlag: (request.subscription === null ? 0 : PullSysFlag.SUBSCRIPTION) | suspend | commit,
    commitOffset,
    subVersion: 0,
  };
  // The broker checks suspended pulls every 5 s, so the response can arrive up to 5 s after the deadline.
  const timeoutMs = callTimeoutMs + (suspend === 0 ? 0 : request.suspendTimeoutMillis + 5000);
  const answer = await remoting.invoke(address, buildRequest(pullMessage, header), timeoutMs);
  const pullStatus = statusByCode[answer.code];
  if (pullStatus === undefined) throw new RefusedError(address, pullMessage.code, answer);
  const offsets = decodeHeader(pullMessage.response, answer.extFields);
  return {
    pullStatus,
    nextBeginOffset: required(offsets.nextBeginOffset, 'nextBeginOffset'),
    minOffset: required(offsets.minOffset, 'minOffset'),
    maxOffset: required(offsets.maxOffset, 'maxOffset'),
    suggestWhichBrokerId: offsets.suggestWhichBrokerId ?? 0,
    messages: answer.code === ResponseCode.SUCCESS && answer.body !== null ? decodeRecords(answer.body) : [],
  };
}

export interface QueueRange {
  readonly topic: string;
  readonly queueId: number;
  readonly fromOffset: number;
  /** The queue offset at which the range ends, exclusive. */
  readonly toOffset: number;
}

/**
 * Reads a range of queue offsets from one broker in batches, skipping messages that the broker has deleted. Stops early
 * if the queue ends before `toOffset`. Throws BODY_MALFORMED if a response does not advance the offset.
 */
export async function* readQueueRange(
  remoting: RemotingClient,
  address: string,
  range: QueueRange,
): AsyncGenerator<readonly StoredMessage[]> {
  const { topic, queueId, toOffset } = range;
  let queueOffset = range.fromOffset;
  while (queueOffset < toOffset) {
    const request = {
      consumerGroup: TOOLS_CONSUMER,
      topic,
      queueId,
      queueOffset,
      maxMsgNums: 32,
      suspendTimeoutMillis: 0,
    };
    const result = await pullMessages(remoting, address, request);
    if (result.pullStatus === 'NO_NEW_MSG' || result.maxOffset <= queueOffset) return;
    if (result.nextBeginOffset <= queueOffset) {
      throw new SwitchlabError(
        'BODY_MALFORMED',
        `${address} answers ${topic}/${queueId}@${queueOffset} with the same offset.`,
      );
    }
    yield result.messages.filter((message) => message.queueOffset < toOffset);
    queueOffset = result.nextBeginOffset;
  }
}
