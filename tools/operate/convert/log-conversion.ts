import path from 'node:path';
import { readInt64, viewOf, writeInt64 } from '../../../reference-impl/base/bytes.ts';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import type { EntryPlace } from '../../../reference-impl/dledger/entry-format.ts';
import { physicalOffsetOf } from '../../../reference-impl/message/record.ts';
import { SetupError } from '../../base/errors.ts';
import { entryOf, isWhole } from './entries.ts';
import { LogCursor, type LogFile } from './log-cursor.ts';
import type { NewSettings } from './new-settings.ts';
import { NewStore, type StoreMark } from './new-store.ts';
import { PlaceMap } from './place-map.ts';
import { Proof } from './proof.ts';
import { sync } from './synced.ts';
import {
  isNamedByPlace,
  preparedPlacePosition,
  setPlace,
  sizeWithChecksum,
  writeWithChecksum,
} from './record-changes.ts';

/** A log to be converted, and what for. */
export interface LogTask {
  /** Ascending. Those of another member serve where this one has no more. */
  readonly files: readonly LogFile[];
  readonly segmentBytes: number;
  /** Index of the last entry to be taken; -1: only the plain part. */
  readonly lastIndex: number;
  readonly settings: NewSettings;
  /** Gets the new store. */
  readonly folder: string;
  /** File for `PlaceMap`. */
  readonly placesFile: string;
  /** Old bytes that are converted, proved and noted at a time; at least a segment. */
  readonly stepBytes: number;
  /** The machine was started again since the last step: only what was made durable is sure to be there. */
  readonly isAfterRestart: boolean;
  /** Files that are removed as soon as what they held is proved to be in the new store. */
  readonly freed: ReadonlySet<LogFile>;
}

/** How far a conversion is; everything before is durable and proved. */
export interface LogProgress {
  /** First position of the next old segment. */
  readonly next: number;
  readonly store: StoreMark;
  readonly places: number;
  readonly lastEntry: EntryPlace | null;
  readonly records: number;
  /** See `Proof`. */
  readonly hidden: number;
  readonly shifted: number;
}

/** Old bytes between two points from which an interrupted conversion goes on. */
export const usualStepBytes = 256 * 1048576;
const recordsBetweenReports = 4096;

/**
 * Moves the records of an old log into a new store, step by step: write, read again and compare, note it, free what is old.
 * With segments of the old size each old one becomes the new one of the same name. So the place of a record does not depend
 * on where the log begins, and members agree that have deleted more or less of it.
 */
export class LogConversion {
  readonly #task: LogTask;
  readonly #store: NewStore;
  readonly #places: PlaceMap;
  readonly #proof: Proof;
  readonly #next: number;
  #lastEntry: EntryPlace | null;
  #records: number;
  /** End of the new log when it was made durable last. */
  #syncedEnd: number;
  #scratch = Buffer.alloc(0);

  constructor(task: LogTask, progress: LogProgress | null) {
    this.#task = task;
    const { files, segmentBytes, settings, folder } = task;
    const { mappedFileSizeCommitLog: newBytes } = settings;
    // What queues say of deleted messages must lie before the new log.
    const begin = Math.ceil(files[0]!.startOffset / newBytes) * newBytes;
    this.#store = new NewStore(folder, settings, progress?.store ?? null, begin, task.isAfterRestart);
    this.#places = new PlaceMap(task.placesFile, progress?.places ?? 0);
    this.#proof = new Proof(this.#store, segmentBytes);
    this.#proof.hidden = progress?.hidden ?? 0;
    this.#proof.shifted = progress?.shifted ?? 0;
    this.#next = progress?.next ?? 0;
    this.#lastEntry = progress?.lastEntry ?? null;
    this.#records = progress?.records ?? 0;
    this.#syncedEnd = progress?.store.end ?? 0;
  }

  /**
   * Converts what is left. Throws `SetupError` for damage, `ProofFailure` when the new log is not the old one.
   * @param onProgress has to keep it: files are removed after it
   * @param onRead hears now and then how many old bytes are done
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
      // Queues and key index can be made again from the log.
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
    // The mark that closes a segment is written with the first record of the next one.
    const isChanged = ({ startOffset }: LogFile) => startOffset + settings.mappedFileSizeCommitLog > this.#syncedEnd;
    for (const file of this.#store.files.filter(isChanged)) sync(file.path);
    for (const name of [placesFile, path.join(folder, 'commitlog')]) sync(name);
    this.#syncedEnd = this.#store.log.maxOffset;
  }

  #convert(files: readonly LogFile[], onRead: (position: number) => void): { firstPlace: number; count: number } {
    const { segmentBytes, settings, lastIndex } = this.#task;
    const keepsSegments = segmentBytes === settings.mappedFileSizeCommitLog;
    const cursor = new LogCursor(files, segmentBytes);
    let file: LogFile | null = null;
    let firstPlace = -1;
    let count = 0;
    while (cursor.next()) {
      const entry = entryOf(cursor);
      if (entry !== null && entry.index > lastIndex) break;
      if (!isWhole(cursor, this.#lastEntry)) break;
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
    // Behind the last entry are bytes of a write that a crash cut short, or those of a former leader.
    const isEnd = !cursor.file!.isPlain && (this.#lastEntry?.index ?? -1) === lastIndex;
    if (!cursor.isBehindLast && !isEnd) throw damage(cursor);
    return { firstPlace, count };
  }

  /** Puts the record at the cursor behind the others; returns its place. */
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
    if (isNamedByPlace(bytes, view, at)) this.#places.add(physicalOffsetOf(view, at), place);
    const preparedAt = preparedPlacePosition(view, at);
    const prepared = preparedAt === -1 ? undefined : this.#places.find(readInt64(view, preparedAt));
    if (prepared !== undefined) writeInt64(view, preparedAt, prepared);
    setPlace(view, at, place);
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

  #assertComplete(file: LogFile): void {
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
