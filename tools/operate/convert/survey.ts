import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import path from 'node:path';
import { javaCrc32 } from '../../../reference-impl/base/bytes.ts';
import { decodeEntryHeader, decodeIndexUnit, indexUnitBytes } from '../../../reference-impl/dledger/entry-format.ts';
import { entryHeaderBytes } from '../../../reference-impl/raft/entry.ts';
import { indexSegmentBytes } from '../../../reference-impl/store/dledger/dledger-index.ts';
import { SetupError } from '../../base/errors.ts';
import { entryHeaderAtCursor, isIntactFrame } from './entries.ts';
import { LogCursor, type DLedgerLogFile } from './log-cursor.ts';
import type { SourceStore } from './source-store.ts';
import { type TermRunEntry, findTermStarts, type TermRun } from './term-runs.ts';

export interface LogSurvey {
  /** The terms in ascending order; empty if DLedger has no entry yet. */
  readonly runs: readonly TermRun[];
  /** The offset after the last intact record. */
  readonly end: number;
  /** The index of the first entry in each DLedger segment. */
  readonly firstIndexes: ReadonlyMap<DLedgerLogFile, number>;
}

/** Scans the last segment, and samples the others to find term boundaries. Throws `SetupError` for a damaged entry. */
export function surveyLog(store: SourceStore): LogSurvey {
  const files = store.files.filter(({ isPlain }) => !isPlain);
  const heads = files.map((file) => entryAt(file, 0));
  const count = heads.findLastIndex((head) => head !== null) + 1;
  const damaged = heads.slice(0, count).indexOf(null);
  if (damaged !== -1) throw new SetupError(damagedEntryMessage(files[damaged]!.path, 0, store));
  const { last, end } = lastEntry(store, files.slice(0, count));
  const firstIndexes = new Map(files.slice(0, count).map((file, i) => [file, heads[i]!.index]));
  if (last === null) return { runs: [], end, firstIndexes };
  const { committedIndex } = store.checkpoint ?? { committedIndex: -1 };
  if (committedIndex > last.index) {
    throw new SetupError(
      `${store.folder}: entry ${committedIndex} was committed, but the log can be read only up to ${last.index}. Use the stores of the other members.`,
    );
  }
  const known = [...(heads.slice(0, count) as TermRunEntry[]).filter(({ index }) => index < last.index), last];
  const find = (index: number) => findEntry(store, files, known, index);
  const starts = [known[0]!, ...known.slice(1).flatMap((entry, i) => findTermStarts(known[i]!, entry, find))];
  const runs = starts.map(({ term, index, pos }, i) => {
    return { term, first: index, last: (starts[i + 1]?.index ?? last.index + 1) - 1, crc: crcAt(store, pos) };
  });
  return { runs, end, firstIndexes };
}

export function damagedEntryMessage(file: string, position: number, { folder }: SourceStore): string {
  return `${file}, byte ${position}: the log entry there is unreadable, and more entries follow. ${folder} is damaged. Use the stores of the other members.`;
}

/** The last intact entry and its end. If a segment's first entry is torn, the search continues in the previous one. */
function lastEntry(store: SourceStore, files: readonly DLedgerLogFile[]): { last: TermRunEntry | null; end: number } {
  const committed = indexedPosition(store, store.checkpoint?.committedIndex ?? -1);
  for (const file of files.toReversed()) {
    // Start scanning at the committed entry. Earlier entries are known to be on disk, and are checked during the
    // conversion.
    const isInside = committed > file.startOffset && committed < file.startOffset + store.segmentBytes;
    const known = isInside ? readOn(store, file, committed) : null;
    const found = known ?? readOn(store, file, file.startOffset);
    if (found !== null) return found;
  }
  return { last: null, end: files[0]?.startOffset ?? 0 };
}

/** The last intact entry of a segment from `position` on; null if there is none. */
function readOn(
  store: SourceStore,
  file: DLedgerLogFile,
  position: number,
): { last: TermRunEntry; end: number } | null {
  const cursor = new LogCursor([file], store.segmentBytes);
  cursor.seek(position);
  let last = null;
  while (cursor.next() && isIntactFrame(cursor, last)) last = entryHeaderAtCursor(cursor)!;
  cursor.close();
  return last === null ? null : { last, end: last.pos + last.size };
}

/** Finds an entry through DLedger's index file, or else by scanning from the nearest known entry. */
function findEntry(
  store: SourceStore,
  files: readonly DLedgerLogFile[],
  known: readonly TermRunEntry[],
  index: number,
): TermRunEntry {
  const pos = indexedPosition(store, index);
  const file = files.find(({ startOffset }) => pos >= startOffset && pos < startOffset + store.segmentBytes);
  const found = file === undefined ? null : entryAt(file, pos - file.startOffset);
  if (found?.index === index) return found;
  const from = known.findLast((entry) => entry.index <= index)!;
  const cursor = new LogCursor(files, store.segmentBytes);
  cursor.seek(from.pos);
  let entry = null;
  while (entry?.index !== index && cursor.next()) entry = entryHeaderAtCursor(cursor);
  cursor.close();
  if (entry?.index === index) return entry;
  throw new SetupError(damagedEntryMessage(cursor.file!.path, cursor.position - cursor.file!.startOffset, store));
}

/** An entry's offset according to DLedger's index file; -1 if the index lacks it. */
function indexedPosition({ folder }: SourceStore, index: number): number {
  if (index < 0) return -1;
  const position = index * indexUnitBytes;
  const start = position - (position % indexSegmentBytes);
  const bytes = readBytes(
    path.join(folder, 'index', String(start).padStart(20, '0')),
    position - start,
    indexUnitBytes,
  );
  return (bytes && decodeIndexUnit(bytes)?.pos) ?? -1;
}

function entryAt(file: DLedgerLogFile, position: number): TermRunEntry | null {
  const bytes = readBytes(file.path, position, entryHeaderBytes);
  const entry = bytes && decodeEntryHeader(bytes);
  return entry?.pos === file.startOffset + position ? entry : null;
}

function crcAt(store: SourceStore, position: number): number {
  const cursor = new LogCursor(store.files, store.segmentBytes);
  cursor.seek(position);
  cursor.next();
  const crc = javaCrc32(cursor.bytes.subarray(cursor.at, cursor.at + cursor.size));
  cursor.close();
  return crc;
}

/** Reads exactly `length` bytes; null if the file is missing or too short. */
function readBytes(file: string, position: number, length: number): Buffer | null {
  if (!existsSync(file)) return null;
  const fd = openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(length);
    return readSync(fd, bytes, 0, length, position) === length ? bytes : null;
  } finally {
    closeSync(fd);
  }
}
