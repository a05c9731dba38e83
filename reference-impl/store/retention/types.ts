export interface OldSegment {
  readonly endOffset: number;
  /** Milliseconds since the epoch. */
  readonly modifiedMs: number;
}

/** Where a queue ends whose messages are no longer in the log. */
export interface QueueEnd {
  readonly topic: string;
  readonly queueId: number;
  readonly isBatch: boolean;
  readonly maxOffset: number;
}

/** The operations that retention performs on an open store. They throw I/O errors, which do not stop the store. */
export interface RetentionTarget {
  /**
   * Returns the usage in percent of the commit log's disk (the emptiest, if there are several) and of the queues' disk.
   */
  usedPercent(): { readonly log: number; readonly queues: number };
  /** Stops creating segments in directories whose disk usage exceeds `usedPercent`, as long as others remain. */
  skipFullDirectories(usedPercent: number): void;
  /** Returns the store's size as a fraction of its share of a disk that `replicas` stores use. 1 is a full share. */
  diskShareUsed(replicas: number): number;
  /**
   * Returns the oldest segment if it can be deleted: it is not the last one, and a checkpoint covers it. Starts a
   * checkpoint if that is all that is missing.
   */
  firstSegment(): OldSegment | null;
  deleteFirstSegment(): void;
  /**
   * Deletes the index and queue files of deleted segments. Each step handles one queue and yields whether it deleted a
   * file.
   */
  deleteStaleQueueFiles(): Iterator<boolean>;
  /** Lists the queues that a replica cannot rebuild if its log begins at `logStart`. */
  queueEndsBefore(logStart: number): QueueEnd[];
  /**
   * Creates the queues of another replica's `queueEndsBefore`, so that their next messages get the same offsets here.
   */
  adoptQueueEnds(ends: readonly QueueEnd[]): void;
  /** Deletes the queues that have no messages left in the log and that `mayGo` allows. Returns their number. */
  deleteEmptyQueues(mayGo: (topic: string, queueId: number) => boolean): number;
}
