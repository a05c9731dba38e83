import { ResponseCode } from '../remoting/codes.ts';
import { writeFastjson } from '../base/fastjson-writer.ts';
import type { ResponseInit } from '../remoting/types.ts';
import { type Broker, isSlave } from './broker.ts';

/** The remark that Apache RocketMQ leaves on a successful response when its handler sets only the response code. */
export const unsetRemark = 'not set any response code';

export function jsonResponse(value: unknown): ResponseInit {
  return { code: ResponseCode.SUCCESS, body: Buffer.from(writeFastjson(value)) };
}

/**
 * Returns the response that refuses a topic or group change on a slave, or null if the change is allowed. Release 4.9
 * refuses such changes; release 5 allows them.
 */
export function refuseConfigChangeOnSlave(broker: Broker): ResponseInit | null {
  if (broker.release === 'new' || !isSlave(broker)) return null;
  const remark = "Can't modify topic or subscription group from slave broker, please execute it from master broker.";
  return { code: ResponseCode.SYSTEM_ERROR, remark };
}

export function topicNotExistResponse(topic: string): ResponseInit {
  return { code: ResponseCode.TOPIC_NOT_EXIST, remark: `topic[${topic}] not exist` };
}
