import { type Acknowledgement, batchId, type CheckPoint } from './check-point.ts';

/** An acknowledgement can precede its checkpoint if both are due together. An unmatched one is kept this many ms. */
const lonelyMax = 10_000;

export interface OpenBatch {
  readonly checkPoint: CheckPoint;
  readonly missing: Set<number>;
  /** The checkpoint's offset in its revive queue. */
  readonly queueOffset: number;
  readonly physicalOffset: number;
}

interface Lonely {
  readonly offsets: Set<number>;
  readonly queueOffset: number;
  readonly dueMs: number;
}

/** Tracks the popped batches of one revive queue that are not fully acknowledged. Must be fed in queue order. */
export class OpenBatches {
  readonly #open = new Map<string, OpenBatch>();
  readonly #lonely = new Map<string, Lonely>();
  /** Next queue offset to read. */
  next: number;

  constructor(next: number) {
    this.next = next;
  }

  /** The queue offset before which all records are fully processed. */
  get finished(): number {
    const [batch] = this.#open.values();
    const [lonely] = this.#lonely.values();
    return Math.min(this.next, batch?.queueOffset ?? Infinity, lonely?.queueOffset ?? Infinity);
  }

  handedOut(checkPoint: CheckPoint, queueOffset: number, physicalOffset: number): void {
    const id = batchId(checkPoint);
    if (this.#open.has(id)) return;
    const missing = new Set(checkPoint.offsets);
    for (const offset of checkPoint.acknowledged) missing.delete(offset);
    for (const offset of this.#lonely.get(id)?.offsets ?? []) missing.delete(offset);
    this.#lonely.delete(id);
    if (missing.size > 0) this.#open.set(id, { checkPoint, missing, queueOffset, physicalOffset });
  }

  /** @param dueMs when the batch becomes visible again, ms since the epoch */
  acknowledged(acknowledgement: Acknowledgement, queueOffset: number, dueMs: number): void {
    const id = batchId(acknowledgement);
    const batch = this.#open.get(id);
    if (batch !== undefined) {
      for (const offset of acknowledgement.offsets) batch.missing.delete(offset);
      if (batch.missing.size === 0) this.#open.delete(id);
      return;
    }
    const lonely = this.#lonely.get(id) ?? { offsets: new Set(), queueOffset, dueMs };
    for (const offset of acknowledgement.offsets) lonely.offsets.add(offset);
    this.#lonely.set(id, lonely);
  }

  /** The oldest batch, if its invisible time has expired by `untilMs`. Batches arrive roughly in order of expiry. */
  due(untilMs: number): OpenBatch | undefined {
    for (const [id, { dueMs }] of this.#lonely) {
      if (dueMs + lonelyMax > untilMs) break;
      this.#lonely.delete(id);
    }
    const [batch] = this.#open.values();
    if (batch === undefined) return undefined;
    const { popTime, invisibleTime } = batch.checkPoint;
    return popTime + invisibleTime <= untilMs ? batch : undefined;
  }

  /** Removes a batch whose messages have been redelivered. */
  close({ checkPoint }: OpenBatch): void {
    this.#open.delete(batchId(checkPoint));
  }
}
