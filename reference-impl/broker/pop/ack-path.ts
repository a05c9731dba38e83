// BATCH_ACK_MESSAGE (200151), no header; body {"brokerName","acks":[{"c":group,"t":topic,"r":"0"|"1"|"2","so":first
// offset,
//   "q":queue,"rq":reviveQid,"pt":ms,"it":ms,"b":Base64 of a bit set: bit n, lowest first, is offset so + n}]}
import { SwitchlabError } from '../../base/errors.ts';
import { type BodyFields, fieldsOf, numberField, parseFields, textField } from '../../remoting/bodies/fields.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { ackMessage } from '../../remoting/commands/consume/ack-message.ts';
import { decodeHeader, required } from '../../remoting/header.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { roleWriteRefusal } from '../send/refusals.ts';
import type { StoreOutcome } from '../send/storing.ts';
import type { PopAcknowledgement } from './check-point.ts';
import { orderInfoAfterAck, orderlyCommitOffset } from './order-info.ts';
import { checkPoppedMessage } from './pop-checks.ts';
import type { PopComponents } from './pop-parts.ts';
import { orderlyReviveQid, readReceiptHandle, type ReceiptHandle } from './receipt-handle.ts';
import { originalTopic, topicForRetryKind } from './retry-topic.ts';

const success: ResponseInit = { code: ResponseCode.SUCCESS };
/**
 * The response that is sent if an acknowledgement is not replicated in time. The message may then be delivered again.
 */
export const ackNotReplicatedResponse: ResponseInit = {
  code: ResponseCode.FLUSH_SLAVE_TIMEOUT,
  remark: 'the acknowledgement is not replicated: the message may come again',
};

/** Handles ACK_MESSAGE (200051) and BATCH_ACK_MESSAGE (200151), which acknowledge popped messages. */
export class PopAckHandler {
  readonly #parts: PopComponents;

  constructor(parts: PopComponents) {
    this.#parts = parts;
  }

  /**
   * Handles ACK_MESSAGE. A duplicate or late acknowledgement also succeeds, because the client could do nothing about
   * an error.
   */
  acknowledge(request: RemotingCommand, connection: Connection): ResponseInit | undefined {
    const { broker } = this.#parts;
    const header = decodeHeader(ackMessage.request, request.extFields);
    const place = {
      consumerGroup: required(header.consumerGroup, 'consumerGroup'),
      topic: required(header.topic, 'topic'),
      queueId: required(header.queueId, 'queueId'),
      offset: required(header.offset, 'offset'),
    };
    const refusal = checkPoppedMessage(broker, place, connection.remoteAddress, 1) ?? roleWriteRefusal(broker);
    if (refusal !== null) return refusal;
    const handle = readReceiptHandle(header.extraInfo ?? '');
    const { consumerGroup: group, topic, queueId, offset } = place;
    if (handle.reviveQid === orderlyReviveQid) {
      return this.#acknowledgeOrderly({ ...handle, group, topic, queueId, offsets: [offset] }, connection);
    }
    const stored = this.put({ ...handle, group, topic, queueId, offsets: [offset] }, handle, false);
    return this.#answer(stored === null ? [] : [stored], request, connection);
  }

  acknowledgeBatches(request: RemotingCommand, connection: Connection): ResponseInit | undefined {
    const { brokerName, acks } = parseFields(request.body, 'BatchAckMessageRequestBody');
    if (!Array.isArray(acks) || acks.length === 0) return { code: ResponseCode.NO_MESSAGE };
    const refusal = roleWriteRefusal(this.#parts.broker);
    if (refusal !== null) return refusal;
    const { config } = this.#parts.broker;
    const batches = acks.map((ack) => readBatch(ack, typeof brokerName === 'string' ? brokerName : config.brokerName));
    const all: StoreOutcome[] = [];
    for (const { batch, handle } of batches) {
      const offsets = this.#existing(batch);
      if (offsets.length === 0) continue;
      if (handle.reviveQid === orderlyReviveQid) {
        const answer = this.#acknowledgeOrderly({ ...batch, offsets }, connection);
        if (answer.code !== ResponseCode.SUCCESS) return answer;
      } else {
        const stored = this.put({ ...batch, offsets }, handle, true);
        if (stored !== null) all.push(stored);
      }
    }
    return this.#answer(all, request, connection);
  }

  /** Stores an acknowledgement. Returns null if the handle is out of range, so that no checkpoint can match. */
  put(acknowledgement: PopAcknowledgement, handle: ReceiptHandle, together: boolean): StoreOutcome | null {
    const { log, broker, clock, inHand, held } = this.#parts;
    const { reviveQueueNum, timerMaxDelaySec } = broker.config;
    const { reviveQid, popTime, invisibleTime } = handle;
    const dueMs = popTime + invisibleTime;
    const isPossible = reviveQid >= 0 && reviveQid < reviveQueueNum && dueMs < clock.nowMs() + 1000 * timerMaxDelaySec;
    if (!isPossible) return null;
    const { group, topic } = acknowledgement;
    if (inHand.acknowledged(acknowledgement)) held.wake(group, originalTopic(topic, group));
    return together
      ? log.acknowledgeTogether(acknowledgement, reviveQid, dueMs)
      : log.acknowledge(acknowledgement, reviveQid, dueMs);
  }

  /** Responds once all acknowledgements meet the same flush and replication requirements as a send. */
  #answer(all: readonly StoreOutcome[], request: RemotingCommand, connection: Connection): ResponseInit | undefined {
    let endOffset = 0;
    for (const stored of all) {
      if ('refusal' in stored) return stored.refusal;
      endOffset = Math.max(endOffset, stored.result.endOffset);
    }
    if (endOffset === 0) return success;
    this.#parts.confirmed.wait(endOffset, success, ackNotReplicatedResponse, (answer) =>
      connection.reply(request, answer),
    );
    return undefined;
  }

  #existing({ topic, queueId, offsets }: PopAcknowledgement): number[] {
    const { store } = this.#parts.broker;
    const min = store.minOffsetInQueue(topic, queueId);
    const max = store.maxOffsetInQueue(topic, queueId);
    return offsets.filter((offset) => offset >= min && offset <= max);
  }

  /** Advances the consumer offset to the first unacknowledged message. Ignores a handle from an earlier POP. */
  #acknowledgeOrderly(acknowledgement: PopAcknowledgement, { remoteAddress }: Connection): ResponseInit {
    const { orders, broker, held } = this.#parts;
    const { offsets } = broker;
    const { group, topic, queueId, popTime } = acknowledgement;
    for (const offset of acknowledgement.offsets) {
      const committed = offsets.query(group, topic, queueId);
      const info = orders.get(group, topic, queueId);
      if (offset < committed || (info !== undefined && info.popTime !== popTime)) continue;
      const after = info === undefined ? undefined : orderInfoAfterAck(info, offset);
      if (after === null) {
        const place = `key:${topic}@${group}@${queueId}, old:${committed}, commit:${offset}, next:-1`;
        return { code: ResponseCode.MESSAGE_ILLEGAL, remark: `offset is illegal, ${place}, /${remoteAddress}` };
      }
      if (after !== undefined) orders.set(group, topic, queueId, after);
      const next = after === undefined ? offset + 1 : orderlyCommitOffset(after);
      if (!offsets.hasReset(group, topic, queueId)) offsets.commit(group, topic, queueId, next);
    }
    held.wake(group, topic);
    // Otherwise the queue would be blocked after a crash, by messages that their consumer has finished.
    broker.folder.tables.journal(orders, offsets);
    return success;
  }
}

/** Parses one entry of a BATCH_ACK_MESSAGE body. Throws BODY_MALFORMED. */
function readBatch(value: unknown, brokerName: string): { batch: PopAcknowledgement; handle: ReceiptHandle } {
  const fields: BodyFields = fieldsOf(value, 'BatchAck');
  const group = textField(fields, 'c') ?? '';
  const kind = textField(fields, 'r') ?? '';
  const topic = topicForRetryKind(textField(fields, 't') ?? '', group, kind);
  if (topic === null)
    throw new SwitchlabError('BODY_MALFORMED', `"r" of a BatchAck is "${kind}": 0, 1 or 2 was expected.`);
  const startOffset = numberField(fields, 'so', 0);
  const popTime = numberField(fields, 'pt', 0);
  const handle = {
    startOffset,
    popTime,
    invisibleTime: numberField(fields, 'it', 0),
    reviveQid: numberField(fields, 'rq', 0),
    brokerName,
  };
  const offsets = bitsOf(textField(fields, 'b') ?? '').map((bit) => startOffset + bit);
  return { batch: { ...handle, group, topic, queueId: numberField(fields, 'q', 0), offsets }, handle };
}

function bitsOf(base64: string): number[] {
  const bytes = Buffer.from(base64, 'base64');
  return Array.from(bytes, (byte, i) =>
    [0, 1, 2, 3, 4, 5, 6, 7].flatMap((bit) => (byte & (1 << bit) ? 8 * i + bit : [])),
  ).flat();
}
