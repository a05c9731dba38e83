import path from 'node:path';
import { readInt64, viewOf, writeInt64 } from '../../../reference-impl/base/bytes.ts';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import type { EntryLocation } from '../../../reference-impl/dledger/entry-format.ts';
import { physicalOffsetOf } from '../../../reference-impl/message/record.ts';
import { SetupError } from '../../base/errors.ts';
import { entryOf, isIntactFrame } from './entries.ts';
import { LogCursor, type DLedgerLogFile } from './log-cursor.ts';
import type { NewSettings } from './new-settings.ts';
import { NewStore, type StoreMark } from './new-store.ts';
import { OffsetMap } from './place-map.ts';
import { ConversionVerifier } from './proof.ts';
import { sync } from './synced.ts';
import {
  isReferencedByOffset,
  preparedOffsetPosition,
  setPhysicalOffset,
  sizeWithChecksum,
  writeWithChecksum,
} from './record-changes.ts';

export interface LogTask {
  /** The source segments in ascending order. They may include another member's where this one's log ends early. */
  readonly files: readonly DLedgerLogFile[];
  readonly segmentBytes: number;
  /** The index of the last entry to convert; -1 for only the plain part. */
  readonly lastIndex: number;
  readonly settings: NewSettings;
  readonly folder: string;
  readonly placesFile: string;
  /** Source bytes per step of converting, verifying and checkpointing. A step is at least one segment. */
  readonly stepBytes: number;
  /** True if the machine has rebooted since the last step, so that data that was not fsynced may be lost. */
  readonly isAfterRestart: boolean;
  /** Source files to delete as soon as their contents are verified in the new store. */
  readonly freed: ReadonlySet<DLedgerLogFile>;
}

/** A conversion's checkpoint. Everything before it has been written and verified. */
export interface LogProgress {
  /** The start offset of the next source segment. */
  readonly next: number;
  readonly store: StoreMark;
  readonly places: number;
  readonly lastEntry: EntryLocation | null;
  readonly records: number;
  /** See `ConversionVerifier`. */
  readonly hidden: number;
  readonly shifted: number;
}

export const defaultStepBytes = 256 * 1048576;
const recordsBetweenReports = 4096;

/**
 * Copies the records of an old log into a new store in steps: write, reread and compare, checkpoint, delete the source.
 * If the segment size is unchanged, each old segment becomes the new one of the same name. A record's offset then does
 * not depend on where the log starts, so members agree even if they have expired different amounts of it.
 */
export class LogConversion {
  readonly #task: LogTask;
  readonly #store: NewStore;
  readonly #places: OffsetMap;
  readonly #proof: ConversionVerifier;
  readonly #next: number;
  #lastEntry: EntryLocation | null;
  #records: number;
  /** The end of the new log at the last fsync. */
  #syncedEnd: number;
  #scratch = Buffer.alloc(0);

  constructor(task: LogTask, progress: LogProgress | null) {
    this.#task = task;
    const { files, segmentBytes, settings, folder } = task;
    const { mappedFileSizeCommitLog: newBytes } = settings;
    // Round up, so that queue entries of expired messages point before the start of the new log.
    const begin = Math.ceil(files[0]!.startOffset / newBytes) * newBytes;
    this.#store = new NewStore(folder, settings, progress?.store ?? null, begin, task.isAfterRestart);
    this.#places = new OffsetMap(task.placesFile, progress?.places ?? 0);
    this.#proof = new ConversionVerifier(this.#store, segmentBytes);
    this.#proof.hidden = progress?.hidden ?? 0;
    this.#proof.shifted = progress?.shifted ?? 0;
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
  run(onProgress: (progress: LogProgress) => void, onRead: (position: number) => void): NewStore {
    const { files, segmentBytes, stepBytes, freed } = this.#task;
    const left = files.filter(({ startOffset }) => startOffset >= this.#next);
    const filesAtOnce = Math.max(1, Math.floor(stepBytes / segmentBytes));
    for (let from = 0; from < left.length; from += filesAtOnce) {
      const step = left.slice(from, from + filesAtOnce);
      const { firstPlace, count } = this.#convert(step, onRead);
      this.#places.write();
      const store = this.#store.mark();
      this.#proof.run(step, firstPlace, count);
      // Sync only the log: consume queues and the key index can be rebuilt from it.
      if (freed.size > 0) this.#syncLog();
      this.#records += count;
      onProgress({
        next: step.at(-1)!.startOffset + segmentBytes,
        store,
        places: this.#places.count,
        lastEntry: this.#lastEntry,
        records: this.#records,
        hidden: this.#proof.hidden,
        shifted: this.#proof.shifted,
      });
      for (const file of step) if (freed.has(file)) systemDisk.remove(file.path);
    }
    this.#assertComplete(left.at(-1)!);
    this.#places.close();
    return this.#store;
  }

  #syncLog(): void {
    const { placesFile, folder, settings } = this.#task;
    // A segment's end marker is written together with the first record of the next segment.
    const isChanged = ({ startOffset }: DLedgerLogFile) =>
      startOffset + settings.mappedFileSizeCommitLog > this.#syncedEnd;
    for (const file of this.#store.files.filter(isChanged)) sync(file.path);
    for (const name of [placesFile, path.join(folder, 'commitlog')]) sync(name);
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
      const entry = entryOf(cursor);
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
    if (isReferencedByOffset(bytes, view, at)) this.#places.add(physicalOffsetOf(view, at), place);
    const preparedAt = preparedOffsetPosition(view, at);
    const prepared = preparedAt === -1 ? undefined : this.#places.find(readInt64(view, preparedAt));
    if (prepared !== undefined) writeInt64(view, preparedAt, prepared);
    setPhysicalOffset(view, at, place);
    if (!forceVerifyPropCRC) {
      this.#store.append(bytes, view, at, size, place);
      return place;
    }
    if (this.#scratch.length < newSize) this.#scratch = Buffer.allocUnsafeSlow(newSize);
    bytes = this.#scratch;
    writeWithChecksum(cursor.bytes, view, at, size, bytes, newSize);
    this.#store.append(bytes, viewOf(bytes), 0, newSize, place);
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
