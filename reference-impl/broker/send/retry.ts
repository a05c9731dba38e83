import { ResponseCode } from '../../remoting/codes.ts';
import type { SendMessageHeader } from '../../remoting/commands/produce/send-message.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import { appendFaqLink } from '../help-link.ts';
import { DLQ_PREFIX, RETRY_PREFIX } from '../topics/topic-name.ts';

/** The ordinal of 3.4.9, the first client version whose `maxReconsumeTimes` is honoured. */
export const versionWithMaxReconsumeTimes = 121;

export type RetryVerdict = 'retry' | 'dead' | { readonly refusal: ResponseInit };

/** Decides whether a message that a consumer sends to its retry topic has retries left. */
export function retryVerdict(broker: Broker, header: SendMessageHeader, clientVersion: number): RetryVerdict {
  const group = header.topic.slice(RETRY_PREFIX.length);
  const config = broker.groups.findOrCreate(group);
  if (config === undefined) return { refusal: groupNotExistResponse(broker, group) };
  const given = clientVersion >= versionWithMaxReconsumeTimes ? header.maxReconsumeTimes : null;
  const max = given ?? config.retryMaxTimes;
  if (broker.release === 'old') return header.reconsumeTimes >= max ? 'dead' : 'retry';
  // A group with queue locks consumes in order, and sends a message back only after exhausting its local retries.
  const orderly = broker.locks.anyHeld(group);
  return header.reconsumeTimes > max || orderly ? 'dead' : 'retry';
}

export function groupNotExistResponse(broker: Broker, group: string): ResponseInit {
  const remark = appendFaqLink(`subscription group not exist, ${group} `, broker.release);
  return { code: ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, remark };
}

export function deadLetterTopic(retryTopic: string): string {
  return DLQ_PREFIX + retryTopic.slice(RETRY_PREFIX.length);
}
