import { segmentBytes } from './names.ts';
import type { WatchedReplica } from './safety.ts';

/**
 * A segment expires only if this many bytes at the start of the next segment are also confirmed and flushed on all
 * replicas.
 */
const marginBytes = 100;

/**
 * Simulates the expiry of old commit log segments. It keeps the bytes of deleted segments, so that the invariant checks
 * can still read them.
 */
export class SimulatedSegmentExpiry {
  readonly #segments: Buffer[] = [];

  /** The offset up to which some replica has deleted the log. */
  get endOffset(): number {
    return this.#segments.length * segmentBytes;
  }

  segmentAt(startOffset: number): Buffer | undefined {
    return this.#segments[startOffset / segmentBytes];
  }

  /**
   * Deletes the first segment of `replica` if it is old, and returns whether it did. Real retention times are far
   * longer than a schedule, so a segment counts as old once all `replicas` have flushed it.
   */
  expire(replica: WatchedReplica, replicas: readonly WatchedReplica[]): boolean {
    const { store } = replica;
    const segment = store?.oldFiles.firstSegment() ?? null;
    if (store === null || segment === null || store.confirmOffset < segment.endOffset + marginBytes) return false;
    const from = segment.endOffset - segmentBytes;
    const to = segment.endOffset + marginBytes;
    const bytes = replica.logBytes(from, to, false);
    if (bytes === null || !replicas.every((replica) => replica.logBytes(from, to, true)?.equals(bytes))) return false;
    this.#segments[from / segmentBytes] = Buffer.from(bytes.subarray(0, segmentBytes));
    store.oldFiles.deleteFirstSegment();
    for (const queues = store.oldFiles.deleteStaleQueueFiles(); !queues.next().done;);
    return true;
  }
}
