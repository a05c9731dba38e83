import { ResponseCode } from '../../remoting/codes.ts';
import { changeMessageInvisibleTime } from '../../remoting/commands/consume/change-message-invisible-time.ts';
import { decodeHeader, encodeHeader, required } from '../../remoting/header.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { unsetRemark } from '../answers.ts';
import { roleWriteRefusal } from '../send/refusals.ts';
import { type PopAckHandler, ackNotReplicatedResponse } from './ack-path.ts';
import { withNewVisibleTime } from './order-info.ts';
import { checkPoppedMessage, type PoppedMessageRef } from './pop-checks.ts';
import type { PopComponents } from './pop-parts.ts';
import { orderlyReviveQid, readReceiptHandle, type ReceiptHandle } from './receipt-handle.ts';

const zeroResponseFields = encodeHeader(changeMessageInvisibleTime.response, {
  popTime: 0,
  invisibleTime: 0,
  reviveQid: 0,
});

/**
 * Handles CHANGE_MESSAGE_INVISIBLETIME (200053). Writes a new checkpoint for the message before it acknowledges the old
 * one, so that a failure in between cannot lose the message.
 */
export class ChangeInvisibleTimeHandler {
  readonly #parts: PopComponents;
  readonly #acks: PopAckHandler;

  constructor(parts: PopComponents, acks: PopAckHandler) {
    this.#parts = parts;
    this.#acks = acks;
  }

  change(request: RemotingCommand, connection: Connection): ResponseInit | undefined {
    const { broker, clock, log, confirmed, inHand } = this.#parts;
    const header = decodeHeader(changeMessageInvisibleTime.request, request.extFields);
    const place: PoppedMessageRef = {
      consumerGroup: required(header.consumerGroup, 'consumerGroup'),
      topic: required(header.topic, 'topic'),
      queueId: required(header.queueId, 'queueId'),
      offset: required(header.offset, 'offset'),
    };
    const invisibleTime = required(header.invisibleTime, 'invisibleTime');
    const refusal = checkPoppedMessage(broker, place, connection.remoteAddress, 0) ?? roleWriteRefusal(broker);
    if (refusal !== null) {
      const remark = refusal.code === ResponseCode.NO_MESSAGE ? unsetRemark : (refusal.remark ?? null);
      return { code: refusal.code, remark, extFields: zeroResponseFields };
    }
    const handle = readReceiptHandle(header.extraInfo ?? '');
    if (handle.reviveQid === orderlyReviveQid) return this.#changeOrderly(place, handle, invisibleTime);
    const { consumerGroup: group, topic, queueId, offset } = place;
    const { brokerName, reviveQid } = handle;
    // The new checkpoint needs a different `popTime`, or the acknowledgement below would close it too.
    const popTime = Math.max(clock.nowMs(), handle.popTime + 1);
    const offsets = [offset];
    const batch = { group, topic, queueId, brokerName, offsets };
    const reviveQueue = reviveQid >= 0 && reviveQid < broker.config.reviveQueueNum ? reviveQid : 0;
    const checkPoint = { ...batch, startOffset: offset, popTime, invisibleTime, acknowledged: [] };
    const stored = log.checkPoint(checkPoint, reviveQueue);
    if ('refusal' in stored)
      return { code: ResponseCode.SYSTEM_ERROR, remark: unsetRemark, extFields: zeroResponseFields };
    inHand.handedOut(checkPoint);
    const { startOffset, popTime: formerPopTime } = handle;
    const acknowledged = this.#acks.put({ ...batch, startOffset, popTime: formerPopTime }, handle, false);
    const isRefused = acknowledged !== null && 'refusal' in acknowledged;
    // Pass on any refusal except MESSAGE_ILLEGAL. That code means that the time in the receipt handle is invalid, so
    // there is no old checkpoint to acknowledge.
    if (isRefused && acknowledged.refusal.code !== ResponseCode.MESSAGE_ILLEGAL) {
      return { ...acknowledged.refusal, extFields: zeroResponseFields };
    }
    const former = isRefused ? null : acknowledged;
    const answer = answerOf(popTime, invisibleTime, reviveQueue);
    const { endOffset } = (former ?? stored).result;
    confirmed.wait(endOffset, answer, { ...ackNotReplicatedResponse, extFields: zeroResponseFields }, (given) =>
      connection.reply(request, given),
    );
    return undefined;
  }

  #changeOrderly(place: PoppedMessageRef, { popTime }: ReceiptHandle, invisibleTime: number): ResponseInit {
    const { broker, orders, clock, held } = this.#parts;
    const { consumerGroup: group, topic, queueId, offset } = place;
    if (offset < broker.offsets.query(group, topic, queueId)) {
      return { code: ResponseCode.SUCCESS, remark: unsetRemark, extFields: zeroResponseFields };
    }
    const visibleAtMs = clock.nowMs() + invisibleTime;
    const info = orders.get(group, topic, queueId);
    if (info !== undefined && info.popTime === popTime) {
      orders.set(group, topic, queueId, withNewVisibleTime(info, offset, visibleAtMs));
      // Wake suspended requests so that they recompute when the queue becomes free.
      held.wake(group, topic);
    }
    return answerOf(popTime, visibleAtMs - popTime, orderlyReviveQid);
  }
}

function answerOf(popTime: number, invisibleTime: number, reviveQid: number): ResponseInit {
  const extFields = encodeHeader(changeMessageInvisibleTime.response, { popTime, invisibleTime, reviveQid });
  return { code: ResponseCode.SUCCESS, remark: unsetRemark, extFields };
}
