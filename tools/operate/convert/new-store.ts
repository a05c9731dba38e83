import { utimesSync } from 'node:fs';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { positionFor } from '../../../reference-impl/raft/entry.ts';
import { Checkpoint } from '../../../reference-impl/store/checkpoint.ts';
import { logFolders } from '../../../reference-impl/store/log-folders.ts';
import { CommitLog } from '../../../reference-impl/store/commit-log.ts';
import { parseDelayLevels } from '../../../reference-impl/store/delay-levels.ts';
import { Dispatcher } from '../../../reference-impl/store/dispatcher.ts';
import { plainFraming } from '../../../reference-impl/store/framing.ts';
import { type IndexMark, KeyIndex } from '../../../reference-impl/store/key-index.ts';
import { QueueTable } from '../../../reference-impl/store/queue-table.ts';
import type { QueueEnd } from './carried.ts';
import { LogCursor, type LogFile } from './log-cursor.ts';
import type { NewSettings } from './new-settings.ts';
import { ProofFailure } from './proof-failure.ts';

/** How far a new store is: what lies behind was perhaps written, and does not count. */
export interface StoreMark {
  readonly end: number;
  readonly index: IndexMark | null;
  /** Store time of the last record, ms. */
  readonly storeTimestamp: number;
}

/** Messages of one queue: from `first` to before `next`. */
export interface QueueSummary {
  readonly topic: string;
  readonly queueId: number;
  readonly first: number;
  readonly next: number;
}

/** A plain store that grows record by record, written by the store of the reference: log, queues and key index at once. */
export class NewStore {
  readonly log: CommitLog;
  readonly queues: QueueTable;
  readonly #index: KeyIndex;
  readonly #dispatcher: Dispatcher;
  readonly #folder: string;
  readonly #segmentBytes: number;
  #markedEnd = 0;

  /**
   * @param mark what is there already; null: nothing
   * @param begin where the log of an empty store begins
   * @param isLogAlone of what is there only the log can be trusted
   */
  constructor(folder: string, settings: NewSettings, mark: StoreMark | null, begin: number, isLogAlone: boolean) {
    this.#folder = folder;
    this.#segmentBytes = settings.mappedFileSizeCommitLog;
    const directory = path.join(folder, 'commitlog');
    systemDisk.makeDirectory(directory);
    this.log = new CommitLog(systemDisk, logFolders(directory, ''), this.#segmentBytes, plainFraming, 1);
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
    } else if (isLogAlone) this.#dispatchAgain(mark.end);
    else this.#rewind(mark);
  }

  #rewind({ end, index, storeTimestamp }: StoreMark): void {
    this.queues.load();
    this.queues.truncateTo(end);
    this.log.truncateTo(end);
    this.#index.rewind(index);
    this.#dispatcher.storeTimestamp = storeTimestamp;
  }

  /** Queues and key index come from the log alone: a loss of power may have taken parts of them. */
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
      throw new ProofFailure(`The new log was flushed up to ${end}, but can be read up to ${reached}.`);
  }

  /** The files of its log. */
  get files(): LogFile[] {
    return this.log.segments.map(({ path: file, startOffset }) => ({ path: file, startOffset, isPlain: true }));
  }

  /** Where a record of `size` bytes goes next. */
  placeFor(size: number): number {
    return positionFor(this.log.maxOffset, size, this.#segmentBytes);
  }

  /** Appends a record that names `place`, from `placeFor`. */
  append(bytes: Buffer, view: DataView, at: number, size: number, place: number): void {
    this.log.appendFrame(place, bytes.subarray(at, at + size));
    this.#dispatcher.record(bytes, view, at, size, place);
  }

  /** Hands everything to the kernel. */
  write(): void {
    this.log.write();
    this.queues.write();
  }

  /** Hands everything to the kernel; the mark leads back here, whatever this process still writes. */
  mark(): StoreMark {
    this.write();
    const index = this.#index.snapshot();
    const { storeTimestamp } = this.#dispatcher;
    // Retention goes by the time of the last change: what was old stays old.
    const changed = storeTimestamp === 0 ? new Date() : new Date(storeTimestamp);
    for (const segment of this.log.segments.filter(({ endOffset }) => endOffset > this.#markedEnd)) {
      utimesSync(segment.path, changed, changed);
    }
    this.#markedEnd = this.log.maxOffset;
    return { end: this.log.maxOffset, index, storeTimestamp };
  }

  /** Queues whose messages were all deleted go on where they were: without a unit they would begin again. */
  addSpentQueues(queues: readonly QueueEnd[]): void {
    for (const { topic, queueId, next, physicalOffset, size } of queues) {
      const queue = this.queues.simpleQueue(this.queues.topic(topic), queueId);
      if (queue.maxOffset > 0) continue;
      queue.put(next - 1, physicalOffset, size, 0);
      this.queues.markUnwritten(queue);
    }
  }

  /** Writes what says that the store is whole and was closed well. */
  finish(): void {
    this.mark();
    this.#index.write();
    const checkpoint = new Checkpoint(systemDisk, path.join(this.#folder, 'checkpoint'));
    const { storeTimestamp } = this.#dispatcher;
    checkpoint.physicMsgTimestamp = storeTimestamp;
    checkpoint.logicsMsgTimestamp = storeTimestamp;
    checkpoint.indexMsgTimestamp = this.#index.endTimestamp;
    checkpoint.confirmPhyOffset = this.log.maxOffset;
    checkpoint.write();
  }

  /** What consumers find in the queues. */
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
