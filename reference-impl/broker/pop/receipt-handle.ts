// A receipt handle has the format
// `<startOffset> <popTime> <invisibleTime> <reviveQid> <retry> <brokerName> <queueId> <offset>`, which a proxy may
// extend. The broker reads the first six fields, and takes the queue and offset from the request.
import { SwitchlabError } from '../../base/errors.ts';
import type { RetryKind } from './retry-topic.ts';

/** The `reviveQid` that marks an orderly POP. */
export const orderlyReviveQid = 999;

/** The token with which a client acknowledges a popped message. */
export interface ReceiptHandle {
  /** The first offset of the message's batch. */
  readonly startOffset: number;
  /** When the message was popped, in ms since the epoch. */
  readonly popTime: number;
  readonly invisibleTime: number;
  /** The revive queue that holds the checkpoint, or `orderlyReviveQid` if there is none. */
  readonly reviveQid: number;
  readonly brokerName: string;
}

const wordsMin = 6;
const integer = /^[+-]?\d{1,18}$/;

/** Parses the receipt handle in a request's `extraInfo` field. Throws HEADER_FIELD_ILLEGAL. */
export function readReceiptHandle(extraInfo: string): ReceiptHandle {
  const words = extraInfo.split(' ');
  if (words.length < wordsMin) throw illegal(extraInfo, `has ${words.length} of at least ${wordsMin} words`);
  const [startOffset, popTime, invisibleTime, reviveQid] = words.slice(0, 4).map((word) => {
    if (!integer.test(word)) throw illegal(extraInfo, `has "${word}" for a number`);
    return Number(word);
  });
  return {
    startOffset: startOffset!,
    popTime: popTime!,
    invisibleTime: invisibleTime!,
    reviveQid: reviveQid!,
    brokerName: words[5]!,
  };
}

export function formatReceiptHandle(handle: ReceiptHandle, retry: RetryKind, queueId: number, offset: number): string {
  const { startOffset, popTime, invisibleTime, reviveQid, brokerName } = handle;
  return [startOffset, popTime, invisibleTime, reviveQid, retry, brokerName, queueId, offset].join(' ');
}

function illegal(extraInfo: string, why: string): SwitchlabError {
  return new SwitchlabError('HEADER_FIELD_ILLEGAL', `The receipt handle "${extraInfo}" in extraInfo ${why}.`);
}
