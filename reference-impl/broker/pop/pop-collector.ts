import { readInt64, dataViewOf } from '../../base/bytes.ts';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { recordFieldPositions } from '../../message/record.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import type { GetMessageResult, GetMessageStatus, MessageFilter, MessageStore } from '../../store/types.ts';
import type { OffsetTable } from '../offsets/offset-table.ts';
import type { CheckPoint } from './check-point.ts';
import type { PopOffsets } from './pop-offsets.ts';
import type { InFlightLimiter } from './in-flight.ts';
import { orderInfoAfterPop, formatOrderCounts } from './order-info.ts';
import type { OrderlyPopTable } from './order-table.ts';
import { retryRecordForClient } from './retry-record.ts';
import { retryKindOf } from './retry-topic.ts';
import type { ReviveLog } from './revive-log.ts';

export interface PopCollectorSources {
  readonly store: Pick<MessageStore, 'getMessages' | 'minOffsetInQueue' | 'maxOffsetInQueue'>;
  readonly offsets: Pick<OffsetTable, 'commit' | 'takeReset'>;
  readonly handedOut: PopOffsets;
  readonly inHand: InFlightLimiter;
  readonly orders: OrderlyPopTable;
  readonly log: Pick<ReviveLog, 'checkPoint'>;
  /** Whether a queue is so recent that a new group reads it from the start, even if it asks for the latest offset. */
  readonly isYoung: (topic: string, queueId: number) => boolean;
}

export interface PopParameters {
  readonly group: string;
  readonly topic: string;
  readonly maxMsgNums: number;
  readonly invisibleTime: number;
  readonly popTime: number;
  readonly reviveQid: number;
  readonly fromLast: boolean;
  readonly order: boolean;
  readonly attemptId: string | null;
  readonly filter: MessageFilter | null;
  readonly brokerName: string;
  /** Whether retried messages are returned under the retry topic's name. */
  readonly keepsRetryTopic: boolean;
}

/** Statuses that mean the offset is outside the queue, usually because it has expired. */
const offsetOutOfRangeStatuses: ReadonlySet<GetMessageStatus> = new Set([
  'OFFSET_TOO_SMALL',
  'OFFSET_OVERFLOW_BADLY',
  'OFFSET_FOUND_NULL',
]);

export class PopCollector {
  readonly records: Buffer[] = [];
  /**
   * The entries of three response fields, for each queue that was read. `startOffsets` has
   * `<retry> <queueId> <first offset>`, `messageOffsets` has `<retry> <queueId> <offset>,…`, and `formatOrderCounts` has the
   * result of `formatOrderCounts`.
   */
  readonly startOffsets: string[] = [];
  readonly messageOffsets: string[] = [];
  readonly orderCounts: string[] = [];
  /** The number of messages remaining in the queues. */
  restNum = 0;
  /** The commit log offset at which the last checkpoint written for this request ends. */
  endOffset = 0;
  /** The error response if a checkpoint could not be stored. The messages of that checkpoint are not delivered. */
  refusal: ResponseInit | null = null;
  /**
   * When to retry the request even if no message arrives, in ms since the epoch. It is set if a queue is blocked until
   * then, or was only partly scanned.
   */
  againAtMs = Infinity;
  readonly #sources: PopCollectorSources;
  readonly #parameters: PopParameters;

  constructor(sources: PopCollectorSources, terms: PopParameters) {
    this.#sources = sources;
    this.#parameters = terms;
  }

  get isFull(): boolean {
    return this.records.length >= this.#parameters.maxMsgNums;
  }

  /**
   * Takes messages from one queue, up to the request's limit.
   * @param topic the topic, or one of its retry topics
   */
  takeFrom(topic: string, queueId: number): void {
    const { store, orders } = this.#sources;
    const { group, order, attemptId, popTime } = this.#parameters;
    let start = this.#start(topic, queueId);
    if (order) {
      const atMs = orders.freeAt(group, topic, queueId, attemptId);
      if (atMs > popTime) {
        this.againAtMs = Math.min(this.againAtMs, atMs);
        return;
      }
    }
    const freeAtMs = this.#sources.inHand.freeAt(group, topic, queueId);
    if (freeAtMs > 0) this.againAtMs = Math.min(this.againAtMs, freeAtMs);
    if (this.isFull || freeAtMs > 0) {
      this.restNum += Math.max(0, store.maxOffsetInQueue(topic, queueId) - start);
      return;
    }
    let found = this.#read(topic, queueId, start);
    if (offsetOutOfRangeStatuses.has(found.status) && found.nextBeginOffset !== start) {
      start = this.#correct(topic, queueId, found.nextBeginOffset);
      found = this.#read(topic, queueId, start);
    }
    this.restNum += Math.max(0, found.maxOffset - found.nextBeginOffset);
    if (found.records.length > 0) this.#take(topic, queueId, start, found);
    else if (found.nextBeginOffset > start) this.#skipTo(topic, queueId, found.nextBeginOffset);
  }

  /** Returns the offset to read from. A group's first POP of a queue commits its initial offset. */
  #start(topic: string, queueId: number): number {
    const { store, offsets, handedOut, inHand, orders, isYoung } = this.#sources;
    const { group, fromLast } = this.#parameters;
    const reset = offsets.takeReset(group, topic, queueId);
    if (reset !== null) {
      handedOut.reset(group, topic, queueId);
      inHand.clear(group, topic, queueId);
      orders.clear(group, topic, queueId);
      offsets.commit(group, topic, queueId, reset);
      return reset;
    }
    const known = handedOut.next(group, topic, queueId);
    if (known >= 0) return known;
    const isLast = fromLast && retryKindOf(topic) === '0' && !isYoung(topic, queueId);
    const first = isLast
      ? Math.max(0, store.maxOffsetInQueue(topic, queueId) - 1)
      : Math.max(0, store.minOffsetInQueue(topic, queueId));
    offsets.commit(group, topic, queueId, first);
    return first;
  }

  #read(topic: string, queueId: number, start: number): GetMessageResult {
    const { maxMsgNums, filter } = this.#parameters;
    return this.#sources.store.getMessages(topic, queueId, start, maxMsgNums - this.records.length, filter);
  }

  #correct(topic: string, queueId: number, start: number): number {
    const { handedOut, offsets } = this.#sources;
    handedOut.reset(this.#parameters.group, topic, queueId);
    offsets.commit(this.#parameters.group, topic, queueId, start);
    return start;
  }

  #take(topic: string, queueId: number, startOffset: number, { records, nextBeginOffset }: GetMessageResult): void {
    const { group, order, popTime, invisibleTime, attemptId, reviveQid, brokerName } = this.#parameters;
    const offsets = records.map((record) => readInt64(dataViewOf(record), recordFieldPositions.queueOffset));
    const retry = retryKindOf(topic);
    if (order) {
      const { orders } = this.#sources;
      const info = orderInfoAfterPop(orders.get(group, topic, queueId), { attemptId, popTime, invisibleTime, offsets });
      orders.set(group, topic, queueId, info);
      this.#sources.offsets.commit(group, topic, queueId, startOffset);
      this.orderCounts.push(...formatOrderCounts(info, retry, queueId));
    } else {
      const batch = {
        topic,
        group,
        queueId,
        startOffset,
        popTime,
        brokerName,
        invisibleTime,
        offsets,
        acknowledged: [],
      };
      if (!this.#writeCheckPoint(batch, nextBeginOffset)) return;
    }
    this.startOffsets.push(`${retry} ${queueId} ${startOffset}`);
    this.messageOffsets.push(`${retry} ${queueId} ${offsets.join(',')}`);
    const { topic: original, keepsRetryTopic } = this.#parameters;
    if (retry === '0' || topic === original || keepsRetryTopic) this.records.push(...records);
    else {
      const handle = { startOffset, popTime, invisibleTime, reviveQid, brokerName };
      this.records.push(...records.map((record) => retryRecordForClient(record, original, handle)));
    }
  }

  /**
   * Writes a batch's checkpoint, and returns false if that fails. Without the checkpoint, unacknowledged messages would
   * never be redelivered.
   */
  #writeCheckPoint(checkPoint: CheckPoint, next: number): boolean {
    const { handedOut, inHand, log } = this.#sources;
    const { topic, group, queueId, offsets } = checkPoint;
    const stored = log.checkPoint(checkPoint, this.#parameters.reviveQid);
    if ('refusal' in stored) {
      this.refusal = stored.refusal;
      this.restNum += offsets.length;
      return false;
    }
    inHand.handedOut(checkPoint);
    const { endOffset, queueOffset } = stored.result;
    this.endOffset = Math.max(this.endOffset, endOffset);
    handedOut.move(group, topic, queueId, next, {
      endOffset,
      queueOffset: stored.topic === WHEEL_TOPIC ? queueOffset : -1,
    });
    return true;
  }

  /** Skips to `next`, because no earlier message matches the group's filter. */
  #skipTo(topic: string, queueId: number, next: number): void {
    const { group, order, popTime } = this.#parameters;
    if (next < this.#sources.store.maxOffsetInQueue(topic, queueId)) this.againAtMs = popTime;
    if (order) this.#sources.offsets.commit(group, topic, queueId, next);
    else this.#sources.handedOut.move(group, topic, queueId, next, null);
  }
}
