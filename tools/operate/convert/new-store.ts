import { utimesSync } from 'node:fs';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { nextEntryPosition } from '../../../reference-impl/raft/entry.ts';
import { StoreCheckpoint } from '../../../reference-impl/store/recovery/checkpoint.ts';
import { parseLogFolders } from '../../../reference-impl/store/commit-log/log-folders.ts';
import { CommitLog } from '../../../reference-impl/store/commit-log/commit-log.ts';
import { parseDelayLevels } from '../../../reference-impl/store/queues/delay-levels.ts';
import { Dispatcher } from '../../../reference-impl/store/queues/dispatcher.ts';
import { plainFraming } from '../../../reference-impl/store/commit-log/framing.ts';
import { type KeyIndexSnapshot, KeyIndex } from '../../../reference-impl/store/key-index/key-index.ts';
import { QueueTable } from '../../../reference-impl/store/queues/queue-table.ts';
import type { QueueEnd } from './carried.ts';
import { LogCursor, type DLedgerLogFile } from './log-cursor.ts';
import type { NewStoreSettings } from './new-settings.ts';
import { VerificationFailure } from './proof-failure.ts';

/** A checkpoint of a new store. Data written after it is discarded on resume. */
export interface NewStoreCheckpoint {
  readonly end: number;
  readonly index: KeyIndexSnapshot | null;
  /** Store time of the last record, ms. */
  readonly storeTimestamp: number;
}

/** The offset range of one queue: `first` inclusive, `next` exclusive. */
export interface QueueSummary {
  readonly topic: string;
  readonly queueId: number;
  readonly first: number;
  readonly next: number;
}

/** Builds a plain store record by record with the reference server's code: commit log, consume queues and key index. */
export class NewStore {
  readonly log: CommitLog;
  readonly queues: QueueTable;
  readonly #index: KeyIndex;
  readonly #dispatcher: Dispatcher;
  readonly #folder: string;
  readonly #segmentBytes: number;
  #markedEnd = 0;

  /**
   * Opens a new store, either empty or at a checkpoint.
   * @param mark the checkpoint to resume from; null for an empty store
   * @param begin the first log offset of an empty store
   * @param isOnlyLogTrusted true if only the existing log can be trusted, so that queues and index must be rebuilt
   */
  constructor(
    folder: string,
    settings: NewStoreSettings,
    mark: NewStoreCheckpoint | null,
    begin: number,
    isOnlyLogTrusted: boolean,
  ) {
    this.#folder = folder;
    this.#segmentBytes = settings.mappedFileSizeCommitLog;
    const directory = path.join(folder, 'commitlog');
    systemDisk.makeDirectory(directory);
    this.log = new CommitLog(systemDisk, parseLogFolders(directory, ''), this.#segmentBytes, plainFraming, 1);
    this.queues = new QueueTable(systemDisk, { ...settings, storePathRootDir: folder });
    this.#index = new KeyIndex(systemDisk, { ...settings, log: silentLog, storePathRootDir: folder });
    this.#dispatcher = new Dispatcher(this.log, this.queues, this.#index, {
      log: silentLog,
      messageIndexEnable: settings.messageIndexEnable,
      delayLevels: parseDelayLevels(settings.messageDelayLevel),
    });
    if (mark === null) {
      this.log.beginAt(begin);
      this.log.beginSegment();
    } else if (isOnlyLogTrusted) this.#dispatchAgain(mark.end);
    else this.#rewind(mark);
  }

  #rewind({ end, index, storeTimestamp }: NewStoreCheckpoint): void {
    this.queues.load();
    this.queues.truncateTo(end);
    this.log.truncateTo(end);
    this.#index.rewind(index);
    this.#dispatcher.storeTimestamp = storeTimestamp;
  }

  /** Rebuilds the consume queues and key index from the log, because a power failure may have damaged them. */
  #dispatchAgain(end: number): void {
    for (const name of ['consumequeue', 'index']) systemDisk.remove(path.join(this.#folder, name));
    this.log.truncateTo(end);
    const cursor = new LogCursor(this.files, this.#segmentBytes);
    let reached = this.log.minOffset;
    while (cursor.next()) {
      this.#dispatcher.record(cursor.bytes, cursor.view, cursor.at, cursor.size, cursor.position);
      reached = cursor.position + cursor.size;
    }
    cursor.close();
    if (reached !== end)
      throw new VerificationFailure(`The new log was flushed up to ${end}, but can be read up to ${reached}.`);
  }

  get files(): DLedgerLogFile[] {
    return this.log.segments.map(({ path: file, startOffset }) => ({ path: file, startOffset, isPlain: true }));
  }

  /** The log offset at which the next record of `size` bytes will be stored. */
  placeFor(size: number): number {
    return nextEntryPosition(this.log.maxOffset, size, this.#segmentBytes);
  }

  /** Appends a record whose physical offset is already set to `place`, the result of `placeFor`. */
  append(bytes: Buffer, view: DataView, at: number, size: number, place: number): void {
    this.log.appendFrame(place, bytes.subarray(at, at + size));
    this.#dispatcher.record(bytes, view, at, size, place);
  }

  /** Writes buffered data to the files, without fsync. */
  write(): void {
    this.log.write();
    this.queues.write();
  }

  /** Writes buffered data, without fsync, and returns a checkpoint to which the store can later be rewound. */
  mark(): NewStoreCheckpoint {
    this.write();
    const index = this.#index.snapshot();
    const { storeTimestamp } = this.#dispatcher;
    // Retention uses a file's modification time, so set it to the messages' store time.
    const changed = storeTimestamp === 0 ? new Date() : new Date(storeTimestamp);
    for (const segment of this.log.segments.filter(({ endOffset }) => endOffset > this.#markedEnd)) {
      utimesSync(segment.path, changed, changed);
    }
    this.#markedEnd = this.log.maxOffset;
    return { end: this.log.maxOffset, index, storeTimestamp };
  }

  /** Adds one entry to each fully expired queue. Without it, the queue's offsets would restart at 0. */
  addSpentQueues(queues: readonly QueueEnd[]): void {
    for (const { topic, queueId, next, physicalOffset, size } of queues) {
      const queue = this.queues.simpleQueue(this.queues.topic(topic), queueId);
      if (queue.maxOffset > 0) continue;
      queue.put(next - 1, physicalOffset, size, 0);
      this.queues.markUnwritten(queue);
    }
  }

  /** Writes the index and the checkpoint file, which make the store look cleanly closed. */
  finish(): void {
    this.mark();
    this.#index.write();
    const checkpoint = new StoreCheckpoint(systemDisk, path.join(this.#folder, 'checkpoint'));
    const { storeTimestamp } = this.#dispatcher;
    checkpoint.physicMsgTimestamp = storeTimestamp;
    checkpoint.logicsMsgTimestamp = storeTimestamp;
    checkpoint.indexMsgTimestamp = this.#index.endTimestamp;
    checkpoint.confirmPhyOffset = this.log.maxOffset;
    checkpoint.write();
  }

  summary(): QueueSummary[] {
    return Array.from(this.queues.all(), (queue) => {
      queue.correctMinOffset(this.log.minOffset);
      return { topic: queue.topic, queueId: queue.queueId, first: queue.minOffset, next: queue.maxOffset };
    });
  }

  close(): void {
    this.log.close();
    this.queues.close();
    this.#index.close();
  }
}
