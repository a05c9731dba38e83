import path from 'node:path';
import { readInt64, dataViewOf, writeInt64 } from '../../../reference-impl/base/bytes.ts';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import type { EntryLocation } from '../../../reference-impl/dledger/entry-format.ts';
import { physicalOffsetOf } from '../../../reference-impl/message/record.ts';
import { SetupError } from '../../base/errors.ts';
import { entryHeaderAtCursor, isIntactFrame } from './entries.ts';
import { LogCursor, type DLedgerLogFile } from './log-cursor.ts';
import type { NewStoreSettings } from './new-settings.ts';
import { NewStore, type NewStoreCheckpoint } from './new-store.ts';
import { OffsetMap } from './place-map.ts';
import { ConversionVerifier } from './proof.ts';
import { fsyncPath } from './synced.ts';
import {
  isReferencedByOffset,
  preparedOffsetPosition,
  setPhysicalOffset,
  sizeWithChecksum,
  writeWithChecksum,
} from './record-changes.ts';

export interface LogConversionTask {
  /**
   * The source segments in ascending order. If this member's log ends early, they may include segments of another
   * member.
   */
  readonly files: readonly DLedgerLogFile[];
  readonly segmentBytes: number;
  /** The index of the last DLedger entry to convert; -1 to convert only the plain (pre-DLedger) part of the log. */
  readonly lastIndex: number;
  readonly settings: NewStoreSettings;
  readonly folder: string;
  readonly placesFile: string;
  /** How many source bytes are converted, verified and checkpointed in one step. A step covers at least one segment. */
  readonly stepBytes: number;
  /** True if the machine has rebooted since the last step, so that data that was not fsynced may be lost. */
  readonly isAfterRestart: boolean;
  /** Source files to delete as soon as their contents are verified in the new store. */
  readonly freed: ReadonlySet<DLedgerLogFile>;
}

/** A conversion's checkpoint. Everything before it has been written and verified. */
export interface LogConversionCheckpoint {
  /** The start offset of the next source segment. */
  readonly next: number;
  readonly store: NewStoreCheckpoint;
  readonly places: number;
  readonly lastEntry: EntryLocation | null;
  readonly records: number;
  /**
   * The number of converted records that are in no consume queue. See `ConversionVerifier`, which also defines
   * `shifted`.
   */
  readonly hidden: number;
  readonly shifted: number;
}

export const defaultStepBytes = 256 * 1048576;
const recordsBetweenReports = 4096;

/**
 * Copies the records of an old log into a new store. Each step writes a part, rereads and compares it, saves a
 * checkpoint, and then may delete the source files. If the segment size is unchanged, each old segment becomes the new
 * segment of the same name. A record's offset then does not depend on where the log starts, so the members' new logs
 * agree even if different amounts of their old logs have expired.
 */
export class LogConversion {
  readonly #task: LogConversionTask;
  readonly #store: NewStore;
  readonly #offsetMap: OffsetMap;
  readonly #verifier: ConversionVerifier;
  readonly #next: number;
  #lastEntry: EntryLocation | null;
  #records: number;
  /** The end of the new log at the last fsync. */
  #syncedEnd: number;
  #scratch = Buffer.alloc(0);

  constructor(task: LogConversionTask, progress: LogConversionCheckpoint | null) {
    this.#task = task;
    const { files, segmentBytes, settings, folder } = task;
    const { mappedFileSizeCommitLog: newBytes } = settings;
    // Round up, so that queue entries of expired messages point before the start of the new log.
    const begin = Math.ceil(files[0]!.startOffset / newBytes) * newBytes;
    this.#store = new NewStore(folder, settings, progress?.store ?? null, begin, task.isAfterRestart);
    this.#offsetMap = new OffsetMap(task.placesFile, progress?.places ?? 0);
    this.#verifier = new ConversionVerifier(this.#store, segmentBytes);
    this.#verifier.hidden = progress?.hidden ?? 0;
    this.#verifier.shifted = progress?.shifted ?? 0;
    this.#next = progress?.next ?? 0;
    this.#lastEntry = progress?.lastEntry ?? null;
    this.#records = progress?.records ?? 0;
    this.#syncedEnd = progress?.store.end ?? 0;
  }

  /**
   * Converts the rest of the log. Throws `SetupError` for a damaged log, and `VerificationFailure` if verification
   * fails.
   * @param onProgress must persist the checkpoint, because source files are deleted afterwards
   * @param onRead periodically receives the offset reached in the old log
   */
  run(onProgress: (progress: LogConversionCheckpoint) => void, onRead: (position: number) => void): NewStore {
    const { files, segmentBytes, stepBytes, freed } = this.#task;
    const left = files.filter(({ startOffset }) => startOffset >= this.#next);
    const filesAtOnce = Math.max(1, Math.floor(stepBytes / segmentBytes));
    for (let from = 0; from < left.length; from += filesAtOnce) {
      const step = left.slice(from, from + filesAtOnce);
      const { firstPlace, count } = this.#convert(step, onRead);
      this.#offsetMap.write();
      const store = this.#store.mark();
      this.#verifier.run(step, firstPlace, count);
      // Sync only the log: consume queues and the key index can be rebuilt from it.
      if (freed.size > 0) this.#syncLog();
      this.#records += count;
      onProgress({
        next: step.at(-1)!.startOffset + segmentBytes,
        store,
        places: this.#offsetMap.count,
        lastEntry: this.#lastEntry,
        records: this.#records,
        hidden: this.#verifier.hidden,
        shifted: this.#verifier.shifted,
      });
      for (const file of step) if (freed.has(file)) systemDisk.remove(file.path);
    }
    this.#assertComplete(left.at(-1)!);
    this.#offsetMap.close();
    return this.#store;
  }

  #syncLog(): void {
    const { placesFile, folder, settings } = this.#task;
    // Also sync the segment that was current at the last sync: its end marker is written together with the first record
    // of the next segment.
    const isChanged = ({ startOffset }: DLedgerLogFile) =>
      startOffset + settings.mappedFileSizeCommitLog > this.#syncedEnd;
    for (const file of this.#store.files.filter(isChanged)) fsyncPath(file.path);
    for (const name of [placesFile, path.join(folder, 'commitlog')]) fsyncPath(name);
    this.#syncedEnd = this.#store.log.maxOffset;
  }

  #convert(
    files: readonly DLedgerLogFile[],
    onRead: (position: number) => void,
  ): { firstPlace: number; count: number } {
    const { segmentBytes, settings, lastIndex } = this.#task;
    const keepsSegments = segmentBytes === settings.mappedFileSizeCommitLog;
    const cursor = new LogCursor(files, segmentBytes);
    let file: DLedgerLogFile | null = null;
    let firstPlace = -1;
    let count = 0;
    while (cursor.next()) {
      const entry = entryHeaderAtCursor(cursor);
      if (entry !== null && entry.index > lastIndex) break;
      if (!isIntactFrame(cursor, this.#lastEntry)) break;
      this.#lastEntry = entry;
      if (cursor.size === 0) continue;
      if (cursor.file !== file) {
        ({ file } = cursor);
        if (keepsSegments) this.#store.log.closeUpTo(file!.startOffset);
      }
      const place = this.#move(cursor);
      if (count++ === 0) firstPlace = place;
      if (count % recordsBetweenReports === 0) onRead(cursor.position);
    }
    cursor.close();
    // Bytes after the last entry are not damage: they come from a torn write or from a former leader.
    const isEnd = !cursor.file!.isPlain && (this.#lastEntry?.index ?? -1) === lastIndex;
    if (!cursor.isBehindLast && !isEnd) throw damage(cursor);
    return { firstPlace, count };
  }

  /** Appends the record at the cursor to the new log, and returns its new offset. */
  #move(cursor: LogCursor): number {
    const { view, at, size } = cursor;
    let { bytes } = cursor;
    const { forceVerifyPropCRC } = this.#task.settings;
    const newSize = forceVerifyPropCRC ? sizeWithChecksum(bytes, view, at, size) : size;
    if (newSize === null) {
      throw new SetupError(
        `${cursor.file!.path}, byte ${at}: the properties of a message leave no room for the checksum that forceVerifyPropCRC=true requires. Set it to false.`,
      );
    }
    const place = this.#store.placeFor(newSize);
    if (isReferencedByOffset(bytes, view, at)) this.#offsetMap.add(physicalOffsetOf(view, at), place);
    const preparedAt = preparedOffsetPosition(view, at);
    const prepared = preparedAt === -1 ? undefined : this.#offsetMap.find(readInt64(view, preparedAt));
    if (prepared !== undefined) writeInt64(view, preparedAt, prepared);
    setPhysicalOffset(view, at, place);
    if (!forceVerifyPropCRC) {
      this.#store.append(bytes, view, at, size, place);
      return place;
    }
    if (this.#scratch.length < newSize) this.#scratch = Buffer.allocUnsafeSlow(newSize);
    bytes = this.#scratch;
    writeWithChecksum(cursor.bytes, view, at, size, bytes, newSize);
    this.#store.append(bytes, dataViewOf(bytes), 0, newSize, place);
    return place;
  }

  #assertComplete(file: DLedgerLogFile): void {
    const { lastIndex } = this.#task;
    if ((this.#lastEntry?.index ?? -1) === lastIndex) return;
    throw new SetupError(`${file.path}: the log ends before entry ${lastIndex}.`);
  }
}

function damage({ file, position }: LogCursor): SetupError {
  return new SetupError(
    `${file!.path}, byte ${position - file!.startOffset}: the log is damaged here, and more entries follow. Use the store of another member.`,
  );
}
