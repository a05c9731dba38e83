export interface OldSegment {
  readonly endOffset: number;
  /** The time at which the segment's file was last modified, in ms since the epoch. */
  readonly modifiedMs: number;
}

/** The end offset of a consume queue whose messages have all been deleted from the commit log. */
export interface QueueEnd {
  readonly topic: string;
  readonly queueId: number;
  readonly isBatch: boolean;
  readonly maxOffset: number;
}

/** The operations that retention performs on an open store. They throw I/O errors, which do not stop the store. */
export interface RetentionOperations {
  /**
   * Returns the usage in percent of the commit log's disk (the emptiest, if there are several) and of the queues' disk.
   */
  usedPercent(): { readonly log: number; readonly queues: number };
  /** Stops creating segments in directories whose disk usage exceeds `usedPercent`, as long as others remain. */
  skipFullDirectories(usedPercent: number): void;
  /** Returns the store's size as a fraction of its share of a disk that `replicas` stores use. 1 is a full share. */
  diskShareUsed(replicas: number): number;
  /**
   * Returns the oldest segment if it can be deleted, and otherwise null. A segment can be deleted if it is not the
   * last, and a checkpoint covers it. If only the checkpoint is missing, this starts one.
   */
  firstSegment(): OldSegment | null;
  deleteFirstSegment(): void;
  /**
   * Deletes the index and queue files of deleted segments. Each step handles one queue and yields whether it deleted a
   * file.
   */
  deleteStaleQueueFiles(): Iterator<boolean>;
  /**
   * Lists the end offsets of the queues whose messages all lie before `logStart`. A replica whose log begins there
   * cannot rebuild those queues from its log.
   */
  queueEndsBefore(logStart: number): QueueEnd[];
  /**
   * Creates empty queues that end at the offsets returned by another replica's `queueEndsBefore`, so that their next
   * messages get the same queue offsets on both replicas.
   */
  adoptQueueEnds(ends: readonly QueueEnd[]): void;
  /**
   * Deletes each queue that has no messages left in the log and for which `mayGo` returns true. Returns the number of
   * deleted queues.
   */
  deleteEmptyQueues(mayGo: (topic: string, queueId: number) => boolean): number;
}
