import type { LogicQueueMappingItem } from '../../remoting/bodies/topic-queue-mapping-detail.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { type LogicalQueue, toLogicalOffset } from './logical-queue.ts';

/**
 * Translates a physical queue's pull response to logical offsets. At the end of one physical queue, redirects the
 * consumer to the next (`PullMessageProcessor.rewriteResponseForStaticTopic`).
 * @param item the physical queue that was read
 * @param queueOffset the physical offset that was requested
 */
export function logicalPullResponse(
  queue: LogicalQueue,
  item: LogicQueueMappingItem,
  queueOffset: number,
  answer: ResponseInit,
): ResponseInit {
  const { extFields } = answer;
  if (!extFields?.nextBeginOffset) return answer;
  const { decided, leader } = queue;
  const minOffset = Number(extFields.minOffset);
  const maxOffset = Number(extFields.maxOffset);
  const isLater = item === leader && item !== decided[0];
  const isEnd = answer.code !== ResponseCode.SUCCESS && queueOffset >= maxOffset && !isLater;
  const next = isEnd ? decided[decided.indexOf(item) + 1] : undefined;
  if (next !== undefined) {
    const begin = toLogicalOffset(next, next.startOffset);
    return {
      ...answer,
      code: ResponseCode.PULL_RETRY_IMMEDIATELY,
      remark: null,
      extFields: logicalFields(extFields, queue, next, begin, begin, begin),
    };
  }
  const min = toLogicalOffset(item, minOffset);
  const max = toLogicalOffset(item, maxOffset);
  const begin = toLogicalOffset(item, Number(extFields.nextBeginOffset));
  return {
    ...answer,
    // Drop a failure's remark, which describes the physical queue.
    remark: answer.code === ResponseCode.SUCCESS ? (answer.remark ?? null) : null,
    code: isEnd ? ResponseCode.PULL_NOT_FOUND : codeOf(answer.code, queueOffset < minOffset, item === decided[0]),
    extFields: logicalFields(extFields, queue, item, begin, min, max),
  };
}

/**
 * Chooses the response code of a pull. A pull of expired messages gets PULL_OFFSET_MOVED only in the first physical
 * queue; in later queues those messages are simply skipped.
 */
function codeOf(code: number, isGone: boolean, isFirst: boolean): number {
  if (code === ResponseCode.SUCCESS || !isGone) return code;
  return isFirst ? ResponseCode.PULL_OFFSET_MOVED : ResponseCode.PULL_RETRY_IMMEDIATELY;
}

function logicalFields(
  extFields: ExtFields,
  { decided }: LogicalQueue,
  item: LogicQueueMappingItem,
  begin: number,
  min: number,
  max: number,
): ExtFields {
  return {
    ...extFields,
    nextBeginOffset: String(begin),
    minOffset: String(min),
    maxOffset: String(Math.max(max, decided.at(-1)!.logicOffset)),
    // Consumers add this delta to the physical offsets in the records.
    offsetDelta: String(item.logicOffset - item.startOffset),
  };
}
