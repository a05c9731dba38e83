import { type PopAcknowledgement, batchId, type CheckPoint } from './check-point.ts';

/**
 * How long an acknowledgement without a matching checkpoint is kept. An acknowledgement can be read before its
 * checkpoint if both are due at the same time.
 */
const unmatchedAckRetentionMs = 10_000;

export interface UnackedBatch {
  readonly checkPoint: CheckPoint;
  readonly missing: Set<number>;
  /** The checkpoint's offset in its revive queue. */
  readonly queueOffset: number;
  readonly physicalOffset: number;
}

interface UnmatchedAck {
  readonly offsets: Set<number>;
  readonly queueOffset: number;
  readonly dueMs: number;
}

/**
 * Tracks the popped batches of one revive queue that are not fully acknowledged. The queue's records must be passed to
 * it in queue order.
 */
export class UnackedBatches {
  readonly #open = new Map<string, UnackedBatch>();
  readonly #unmatchedAcks = new Map<string, UnmatchedAck>();
  /** Next queue offset to read. */
  next: number;

  constructor(next: number) {
    this.next = next;
  }

  /** The queue offset before which all records are fully processed. */
  get finished(): number {
    const [batch] = this.#open.values();
    const [unmatchedAck] = this.#unmatchedAcks.values();
    return Math.min(this.next, batch?.queueOffset ?? Infinity, unmatchedAck?.queueOffset ?? Infinity);
  }

  handedOut(checkPoint: CheckPoint, queueOffset: number, physicalOffset: number): void {
    const id = batchId(checkPoint);
    if (this.#open.has(id)) return;
    const missing = new Set(checkPoint.offsets);
    for (const offset of checkPoint.acknowledged) missing.delete(offset);
    for (const offset of this.#unmatchedAcks.get(id)?.offsets ?? []) missing.delete(offset);
    this.#unmatchedAcks.delete(id);
    if (missing.size > 0) this.#open.set(id, { checkPoint, missing, queueOffset, physicalOffset });
  }

  /**
   * Records an acknowledgement. If its checkpoint has not been read yet, the acknowledgement is kept for later.
   * @param dueMs when the batch becomes visible again, in ms since the epoch
   */
  acknowledged(acknowledgement: PopAcknowledgement, queueOffset: number, dueMs: number): void {
    const id = batchId(acknowledgement);
    const batch = this.#open.get(id);
    if (batch !== undefined) {
      for (const offset of acknowledgement.offsets) batch.missing.delete(offset);
      if (batch.missing.size === 0) this.#open.delete(id);
      return;
    }
    const unmatchedAck = this.#unmatchedAcks.get(id) ?? { offsets: new Set(), queueOffset, dueMs };
    for (const offset of acknowledgement.offsets) unmatchedAck.offsets.add(offset);
    this.#unmatchedAcks.set(id, unmatchedAck);
  }

  /**
   * Returns the oldest batch if its invisible time has expired by `untilMs`. Only the oldest is checked, because
   * batches arrive roughly in order of expiry.
   */
  due(untilMs: number): UnackedBatch | undefined {
    for (const [id, { dueMs }] of this.#unmatchedAcks) {
      if (dueMs + unmatchedAckRetentionMs > untilMs) break;
      this.#unmatchedAcks.delete(id);
    }
    const [batch] = this.#open.values();
    if (batch === undefined) return undefined;
    const { popTime, invisibleTime } = batch.checkPoint;
    return popTime + invisibleTime <= untilMs ? batch : undefined;
  }

  /** Removes a batch whose messages have been redelivered. */
  close({ checkPoint }: UnackedBatch): void {
    this.#open.delete(batchId(checkPoint));
  }
}
