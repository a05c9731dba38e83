import { ResponseCode } from '../../remoting/codes.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import type { AppendRefusal } from '../../store/types.ts';
import { type Broker, isSlave } from '../broker.ts';

/** The refusal with which a release 5 slave rejects a request. */
export const rejectRequestResponse: ResponseInit = {
  code: ResponseCode.SYSTEM_BUSY,
  remark: '[REJECTREQUEST]system busy, start flow control for a while',
};

export const overloadResponse: ResponseInit = {
  code: ResponseCode.SYSTEM_BUSY,
  remark: '[OVERLOAD]system busy, start flow control for a while',
};

export const replicasNotEnough: ResponseInit = {
  code: ResponseCode.SYSTEM_ERROR,
  remark: 'in-sync replicas not enough',
};

/** The SERVICE_NOT_AVAILABLE response. Its remark always includes the disk usage, whatever the cause. */
export function notAvailable({ store }: Broker): ResponseInit {
  const used = usedPercent(store);
  const share = (percent: number) => (percent / 100).toFixed(2).padStart(5);
  const queues = share(used.queues);
  const remark =
    "service not available now. It may be caused by one of the following reasons: the broker's disk is full " +
    `[CL: ${share(used.log)} CQ: ${queues} INDEX: ${queues}], ` +
    'messages are put to the slave, message store has been shut down, etc.';
  return { code: ResponseCode.SERVICE_NOT_AVAILABLE, remark };
}

/**
 * Returns the disk usage in percent. If the disk cannot be queried, which may be the very cause of the refusal, it
 * returns -100, which the remark shows as -1.00.
 */
function usedPercent({ oldFiles }: Broker['store']): ReturnType<typeof oldFiles.usedPercent> {
  try {
    return oldFiles.usedPercent();
  } catch {
    return { log: -100, queues: -100 };
  }
}

const pageCacheBusy = '[PC_SYNCHRONIZED]broker busy, start flow control for a while';

export const timerNotEnabledResponse: ResponseInit = {
  code: ResponseCode.SYSTEM_ERROR,
  remark: 'accurate timer message is not enabled, timerWheelEnable is false',
};

/**
 * Returns the refusal for a timer message whose due time is invalid or too far away, and for the recall of a message
 * whose due time has passed.
 */
export function illegalTimerResponse(timerMaxDelaySec: number): ResponseInit {
  const remark =
    `timer message illegal, the delay time should not be bigger than the max delay ${1000 * timerMaxDelaySec}ms; ` +
    'or if set del msg, the delay time should be bigger than the current time';
  return { code: ResponseCode.MESSAGE_ILLEGAL, remark };
}

/** The refusal for more messages in one timer slot than `timerCongestNumEachSlot` allows. */
export function timerCongestedResponse(limit: number): ResponseInit {
  const remark =
    `timer message is under flow control, max num limit is ${2 * limit} or the current value is greater than ${limit} ` +
    `and less than ${2 * limit}, trigger random flow control`;
  return { code: ResponseCode.SYSTEM_ERROR, remark };
}

export const keyMissingResponse: ResponseInit = {
  code: ResponseCode.MESSAGE_ILLEGAL,
  remark: 'Required message key is missing',
};

export function retryBatchRefusal(topic: string): ResponseInit {
  return { code: ResponseCode.MESSAGE_ILLEGAL, remark: `batch request does not support retry group ${topic}` };
}

/**
 * Returns the response that refuses a write because of the broker's role (slave or fenced), or null if the role allows
 * writes.
 */
export function roleWriteRefusal(broker: Broker): ResponseInit | null {
  if (isSlave(broker)) return broker.release === 'new' ? rejectRequestResponse : notAvailable(broker);
  return broker.role.fenced ? notAvailable(broker) : null;
}

export function appendRefusal(broker: Broker, refusal: AppendRefusal): ResponseInit {
  if (refusal === 'SERVICE_NOT_AVAILABLE') return notAvailable(broker);
  if (refusal === 'UNKNOWN_ERROR') return { code: ResponseCode.SYSTEM_ERROR, remark: 'UNKNOWN_ERROR' };
  if (refusal === 'OS_PAGE_CACHE_BUSY') {
    const code = broker.release === 'new' ? ResponseCode.SYSTEM_BUSY : ResponseCode.SYSTEM_ERROR;
    return { code, remark: pageCacheBusy };
  }
  const limit = broker.config.maxMessageSize;
  const remark =
    'the message is illegal, maybe msg body or properties length not matched. ' +
    `msg body length limit ${limit}B, msg properties length limit 32KB.`;
  return { code: ResponseCode.MESSAGE_ILLEGAL, remark };
}
