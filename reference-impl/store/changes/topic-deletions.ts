import { dataViewOf } from '../../base/bytes.ts';
import type { CommitLog } from '../commit-log/commit-log.ts';
import type { QueueTable } from '../queues/queue-table.ts';
import { lookMessage } from '../reads/queries.ts';
import { changesTopic, deletedTopicAt, deletionsQueueId } from './change-records.ts';

/** The deletions of topics that the log records. A topic's records before its last deletion are dead. */
export class TopicDeletions {
  readonly #log: CommitLog;
  readonly #queues: QueueTable;
  readonly #offsets = new Map<string, number>();

  constructor(log: CommitLog, queues: QueueTable) {
    this.#log = log;
    this.#queues = queues;
  }

  /** The log offset of the topic's last deletion, or -1. */
  offsetOf(topic: string): number {
    return this.#offsets.get(topic) ?? -1;
  }

  /** Deletes a topic's queues because of the record at `offset`, unless that has been done. Throws I/O errors. */
  obey(topic: string, offset: number): void {
    if (offset <= this.offsetOf(topic)) return;
    // A power loss must not take the record once the queues are gone, because nothing would rebuild them.
    if (this.#queues.topic(topic).queues.size > 0) this.#log.syncNow(0);
    this.#queues.delete(topic, offset);
    this.#offsets.set(topic, offset);
  }

  /**
   * Reads the deletions that were dispatched before this start. A queue can have outlived one, if a power loss undid
   * the removal of its files, or Apache's broker dispatched the record.
   */
  load(): void {
    const deletions = this.#queues.find(changesTopic, deletionsQueueId);
    if (deletions === undefined) return;
    for (let queueOffset = deletions.minOffset; queueOffset < deletions.maxOffset; queueOffset++) {
      const offset = deletions.physicalOffsetAt(queueOffset);
      const record = lookMessage(this.#log, offset);
      const topic = record === null ? null : deletedTopicAt(record, dataViewOf(record), 0);
      if (topic === null || offset <= this.offsetOf(topic)) continue;
      this.#queues.deleteBefore(topic, offset);
      this.#offsets.set(topic, offset);
    }
  }

  /** The topics that a truncation of the log at `offset` brings back. */
  deletedFrom(offset: number): string[] {
    return [...this.#offsets].filter(([, deletedAt]) => deletedAt >= offset).map(([topic]) => topic);
  }

  /** Forgets the deletions of a topic. The whole log must then be dispatched again, which finds the earlier ones. */
  undo(topic: string): void {
    this.#offsets.delete(topic);
    this.#queues.delete(topic, 0);
  }
}
