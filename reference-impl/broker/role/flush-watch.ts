import type { StoreProgress } from '../../store/types.ts';

/** Detects a stalled disk by sampling the progress of a store that flushes every write. */
export class FlushStallDetector {
  #waiting: { readonly flushedOffset: number; readonly sinceMs: number } | null = null;

  /** Takes a sample. Returns for how long the store has had unflushed data without completing a flush. */
  stalledMs({ writtenOffset, flushedOffset }: StoreProgress, nowMs: number): number {
    if (flushedOffset >= writtenOffset) this.#waiting = null;
    else if (this.#waiting?.flushedOffset !== flushedOffset) this.#waiting = { flushedOffset, sinceMs: nowMs };
    return nowMs - (this.#waiting?.sinceMs ?? nowMs);
  }
}
