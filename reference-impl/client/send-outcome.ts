import { errorText, SwitchlabError } from '../base/errors.ts';
import { ResponseCode } from '../remoting/codes.ts';
import type { RemotingCommand } from '../remoting/types.ts';

/**
 * Error codes that the client generates when nothing was sent, as in Java's `ClientErrorCode`. They never appear on the
 * wire.
 */
export const ClientErrorCode = {
  CONNECT_BROKER_EXCEPTION: 10001,
  BROKER_NOT_EXIST_EXCEPTION: 10003,
  NOT_FOUND_TOPIC_EXCEPTION: 10005,
} as const;

/**
 * The result of one send. The first four values match Java's `SendStatus`: the message is in the master's commit log.
 * `refused`: the broker rejected the message, or nothing was sent.
 * `unknown`: there was no conclusive response, so the message may or may not be stored.
 */
export type SendKind =
  'SEND_OK' | 'FLUSH_DISK_TIMEOUT' | 'FLUSH_SLAVE_TIMEOUT' | 'SLAVE_NOT_AVAILABLE' | 'refused' | 'unknown';

export interface SendOutcome {
  readonly kind: SendKind;
  /** The response code, a `ClientErrorCode`, or null if there was no response. */
  readonly code: number | null;
  /** The broker's remark, or the reason why there was no response. */
  readonly remark: string | null;
  readonly brokerName: string;
  /** Address that the message was sent to, or null if no broker was found. */
  readonly address: string | null;
  /** The queue id from the response, or the requested one if the response has none. */
  readonly queueId: number;
  /** Queue offset of the message, or of the first message of a batch. Null unless stored. */
  readonly queueOffset: number | null;
  /**
   * The id that encodes the broker address and commit log offset; comma-separated ids for a batch. Null unless stored.
   */
  readonly offsetMsgId: string | null;
  /** Handle for recalling the message before it is due. Present only for timer messages. */
  readonly recallHandle?: string;
}

const kindByCode: Readonly<Record<number, SendKind>> = {
  [ResponseCode.SUCCESS]: 'SEND_OK',
  [ResponseCode.FLUSH_DISK_TIMEOUT]: 'FLUSH_DISK_TIMEOUT',
  [ResponseCode.FLUSH_SLAVE_TIMEOUT]: 'FLUSH_SLAVE_TIMEOUT',
  [ResponseCode.SLAVE_NOT_AVAILABLE]: 'SLAVE_NOT_AVAILABLE',
};

export interface SendTarget {
  readonly brokerName: string;
  readonly address: string | null;
  readonly queueId: number;
}

/**
 * Converts a send response to an outcome. A success without a message id, queue id or offset counts as
 * `unknown`.
 * @param waitedMs the time between the request and the response
 */
export function outcomeOfResponse(target: SendTarget, answer: RemotingCommand, waitedMs: number): SendOutcome {
  const kind = kindByCode[answer.code];
  if (kind === undefined)
    return isUndecided(answer, waitedMs)
      ? undecidedSend(target, answer)
      : refusedSendOutcome(target, answer.code, answer.remark);
  const { msgId, queueId, queueOffset, recallHandle } = answer.extFields ?? {};
  if (msgId === undefined || queueId === undefined || queueOffset === undefined) {
    return unknownSend(target, `code ${answer.code} without msgId, queueId or queueOffset`);
  }
  return {
    kind,
    code: answer.code,
    remark: answer.remark,
    brokerName: target.brokerName,
    address: target.address,
    queueId: Number(queueId),
    queueOffset: Number(queueOffset),
    offsetMsgId: msgId,
    ...(recallHandle === undefined ? {} : { recallHandle }),
  };
}

/**
 * A refusal that took at least this long is treated as a DLedger quorum timeout. DLedger waits 2500 ms for a quorum;
 * the margin allows for clock differences between client and broker.
 */
const majorityWaitMs = 2400;

/**
 * Whether an error response means that a DLedger leader timed out waiting for a quorum, or stepped down. The message is
 * then in the leader's log, and may later be either committed or truncated. For this, release 4.9 reuses the remark
 * that means a busy page cache. Release 5 reuses the remark that means too small a SyncStateSet; that real refusal
 * differs only in that it is returned immediately and nothing is stored.
 */
function isUndecided({ code, remark }: RemotingCommand, waitedMs: number): boolean {
  if (code !== ResponseCode.SYSTEM_ERROR || remark === null) return false;
  if (remark === 'in-sync replicas not enough') return waitedMs >= majorityWaitMs;
  return remark.startsWith('[PC_SYNCHRONIZED]') || remark === 'UNKNOWN_ERROR';
}

function undecidedSend(target: SendTarget, { code, remark }: RemotingCommand): SendOutcome {
  return { ...refusedSendOutcome(target, code, remark), kind: 'unknown' };
}

export function refusedSendOutcome(target: SendTarget, code: number, remark: string | null): SendOutcome {
  const { brokerName, address, queueId } = target;
  return { kind: 'refused', code, remark, brokerName, address, queueId, queueOffset: null, offsetMsgId: null };
}

/** Builds the outcome of a send that got no response. It is `refused` only if the request was certainly never sent. */
export function outcomeOfFailure(target: SendTarget, error: unknown): SendOutcome {
  const code = error instanceof SwitchlabError ? error.code : null;
  if (code === 'REMOTING_CONNECT_FAILED' || code === 'REMOTING_TOO_MANY_REQUESTS' || code === 'FRAME_TOO_LARGE') {
    return refusedSendOutcome(target, ClientErrorCode.CONNECT_BROKER_EXCEPTION, errorText(error));
  }
  return unknownSend(target, errorText(error));
}

function unknownSend({ brokerName, address, queueId }: SendTarget, remark: string): SendOutcome {
  return { kind: 'unknown', code: null, remark, brokerName, address, queueId, queueOffset: null, offsetMsgId: null };
}
