import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync, writeSync } from 'node:fs';
import { basename, join } from 'node:path';
import { dataViewOf } from '../../../reference-impl/base/bytes.ts';
import {
  segmentEndResult,
  bodyLengthPosition,
  decodeRecord,
  decodeRecords,
  incompleteRecordResult,
  isBodyIntact,
  propertiesLengthPosition,
  recordSizeAt,
} from '../../../reference-impl/message/record.ts';
import { messageLedgerKey } from '../judge/history/contents.ts';

/** The combined length of the size and magic code fields at the start of a record. */
const headBytes = 8;
const dledgerHeaderBytes = 48;
/** The position of `sysFlag`, which determines the length of the addresses in a record. */
const sysFlagAt = 36;
const segmentName = /^\d{20}$/;

export interface LogSegment {
  readonly startOffset: number;
  readonly bytes: Buffer;
}

export interface SegmentFile {
  readonly file: string;
  readonly startOffset: number;
  readonly size: number;
}

/**
 * The files of a commit log, in offset order.
 * @param folders several if the log is spread over several folders
 */
export function segmentFiles(...folders: readonly string[]): SegmentFile[] {
  const files = folders.flatMap((folder) => {
    const names = readdirSync(folder).filter((name) => segmentName.test(name));
    return names.map((name) => join(folder, name));
  });
  return files
    .flatMap((file) => {
      // A running broker may have deleted the file since the folder was listed.
      const found = statSync(file, { throwIfNoEntry: false });
      return found === undefined ? [] : [{ file, startOffset: Number(basename(file)), size: found.size }];
    })
    .sort((a, b) => a.startOffset - b.startOffset);
}

/** Reads the files of a commit log in order, up to `endOffset`. Safe while the broker is running. */
export function* readSegmentsUpTo(folder: string, endOffset = Infinity): Generator<LogSegment> {
  for (const { file, startOffset, size } of segmentFiles(folder)) {
    if (startOffset >= endOffset) return;
    yield { startOffset, bytes: readStart(file, Math.min(size, endOffset - startOffset)) };
  }
}

/** Reads only the first `length` bytes, because a file is preallocated at up to a gigabyte. */
function readStart(file: string, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  const descriptor = openSync(file, 'r');
  try {
    let read = 0;
    for (let more = 1; more > 0 && read < length; read += more)
      more = readSync(descriptor, bytes, read, length - read, read);
    return bytes.subarray(0, read);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * The end offset of the last complete record before `endOffset`. An end-of-file marker extends to the end of its
 * segment.
 */
export function completeRecordsEndOffset(folder: string, endOffset: number): number {
  let end = 0;
  for (const { startOffset, bytes } of readSegmentsUpTo(folder, endOffset)) {
    const view = dataViewOf(bytes);
    let at = 0;
    let size = recordSizeAt(view, at, bytes.length - at);
    for (; size > 0 && isIntact(bytes, view, at, size); size = recordSizeAt(view, at, bytes.length - at)) at += size;
    end = startOffset + (size === segmentEndResult ? bytes.length : at);
    // The log continues only after an end-of-file marker. The next segment may exist already, because brokers
    // preallocate it.
    if (size !== segmentEndResult) break;
  }
  return end;
}

/**
 * Whether a record's lengths add up and its body matches its checksum. A torn record ends in the zeros of the
 * preallocated file.
 */
function isIntact(bytes: Buffer, view: DataView, at: number, size: number): boolean {
  return propertiesLengthPosition(view, at, size) >= 0 && isBodyIntact(bytes, view, at);
}

/**
 * Simulates a write torn by a power failure: appends a copy of the last record, cut off in the middle of its body. No
 * broker may be writing to the log.
 * @returns the bytes written, or 0 if the last file has no message or no room
 */
export function appendTornRecord(folder: string): number {
  const last = lastRecord(folder);
  if (last === null) return 0;
  const { file, bytes, view, at, next } = last;
  const bodyLengthAt = at + bodyLengthPosition(view.getInt32(at + sysFlagAt));
  const half = bytes.subarray(at, bodyLengthAt + 4 + Math.floor(view.getInt32(bodyLengthAt) / 2));
  return next + half.length > bytes.length ? 0 : overwrite(file, next, half);
}

/**
 * Overwrites the log with zeros from the properties of the last record that has any, as an interrupted copy into a
 * mapped file would leave it. No broker may be writing to the log.
 * @returns the bytes replaced, or 0 if the last file has no message with properties
 */
export function zeroLastProperties(folder: string): number {
  const last = lastRecord(folder);
  if (last === null) return 0;
  const { file, view, starts, next } = last;
  // The reference server also logs an operator's changes, in records without properties.
  const propertiesAt = starts
    .map((at) => propertiesLengthPosition(view, at, view.getInt32(at)) + 2)
    .findLast((at) => view.getUint16(at - 2) > 0);
  return propertiesAt === undefined ? 0 : overwrite(file, propertiesAt, Buffer.alloc(next - propertiesAt));
}

/**
 * Returns the last record of a log with the bytes of its file: `at` and `next` are the record's start and end in
 * `bytes`, and `starts` has the start of each of its records. Returns null if the log ends exactly at a file boundary.
 */
function lastRecord(folder: string) {
  const files = segmentFiles(folder);
  const end = commitLogEndOffset(files);
  const last = files.find(({ startOffset, size }) => startOffset < end && end < startOffset + size);
  if (last === undefined) return null;
  const bytes = readFileSync(last.file);
  const view = dataViewOf(bytes);
  let at = 0;
  let next = recordSizeAt(view, 0, bytes.length);
  const starts = [at];
  while (last.startOffset + next < end) {
    at = next;
    starts.push(at);
    next = next + recordSizeAt(view, next, bytes.length - next);
  }
  return { file: last.file, bytes, view, starts, at, next };
}

function overwrite(file: string, position: number, bytes: Buffer): number {
  const descriptor = openSync(file, 'r+');
  try {
    return writeSync(descriptor, bytes, 0, bytes.length, position);
  } finally {
    closeSync(descriptor);
  }
}

const windowBytes = 1024 * 1024;

/**
 * The end offset of the last complete record of an inactive log, or the log's start offset if it is empty. Reads only
 * the last non-empty file, in chunks, because production files are a gigabyte each.
 */
export function commitLogEndOffset(files: readonly SegmentFile[]): number {
  const window = Buffer.allocUnsafe(windowBytes);
  for (const { file, startOffset, size } of files.toReversed()) {
    const descriptor = openSync(file, 'r');
    try {
      const end = recordsEnd(descriptor, size, window);
      if (end > 0) return startOffset + end;
    } finally {
      closeSync(descriptor);
    }
  }
  return files[0]?.startOffset ?? 0;
}

/** The end of the last complete record in one file, relative to the start of the file. */
function recordsEnd(descriptor: number, fileBytes: number, window: Buffer): number {
  const view = dataViewOf(window);
  let windowAt = 0;
  let filled = readSync(descriptor, window, 0, windowBytes, 0);
  for (let at = 0; ;) {
    if (at + headBytes > windowAt + filled && at + headBytes <= fileBytes) {
      windowAt = at;
      filled = readSync(descriptor, window, 0, windowBytes, windowAt);
    }
    const size = recordSizeAt(view, at - windowAt, fileBytes - at);
    if (size === segmentEndResult) return fileBytes;
    if (size < 0) return at;
    at += size;
  }
}

/**
 * The keys of a topic's messages in a replica's commit log on disk, whether confirmed or not. Incomplete records and
 * those with a wrong checksum are skipped. Safe while the broker is running and after a kill.
 * @param folders the commit log folder, `<store>/commitlog`, or the folders that the log is spread over
 * @param topic null for all topics
 * @param fromOffset the start of a record. If the log starts later, it is read from its start.
 */
export function keysInCommitLog(
  folders: string | readonly string[],
  topic: string | null,
  fromOffset = 0,
): Set<string> {
  const keys = new Set<string>();
  for (const file of segmentFiles(...[folders].flat())) {
    if (file.startOffset + file.size <= fromOffset) continue;
    for (const { bytes, view, at, size } of recordsFrom(file, Math.max(0, fromOffset - file.startOffset))) {
      if (!isIntact(bytes, view, at, size)) continue;
      const message = decodeRecord(bytes, at, view);
      if (topic === null || message.topic === topic) keys.add(messageLedgerKey(message));
    }
  }
  return keys;
}

/** The keys of all messages in the `data` folders of a DLedger store, whose entries wrap commit log records. */
export function keysInDledgerLog(folders: readonly string[]): Set<string> {
  const keys = new Set<string>();
  for (const file of segmentFiles(...folders))
    for (const entry of dledgerEntries(file))
      for (const message of decodeRecords(entry)) keys.add(messageLedgerKey(message));
  return keys;
}

/** The bodies of a segment's entries. An entry begins with the magic code 1 and its size. */
function* dledgerEntries({ file }: SegmentFile): Generator<Buffer> {
  const descriptor = openSync(file, 'r');
  try {
    const header = Buffer.alloc(dledgerHeaderBytes);
    while (readSync(descriptor, header) === header.length && header.readInt32BE(0) === 1) {
      const body = Buffer.alloc(header.readInt32BE(4) - header.length);
      if (body.length > 0 && readSync(descriptor, body) === body.length) yield body;
    }
  } finally {
    closeSync(descriptor);
  }
}

function* recordsFrom({ file, size: fileBytes }: SegmentFile, position: number) {
  const descriptor = openSync(file, 'r');
  try {
    let window = Buffer.allocUnsafe(windowBytes);
    for (let windowAt = position; ;) {
      const bytes = window.subarray(0, readSync(descriptor, window, 0, window.length, windowAt));
      const view = dataViewOf(bytes);
      let at = 0;
      let size = recordSizeAt(view, at, bytes.length);
      for (; size > 0; size = recordSizeAt(view, at, bytes.length - at)) {
        yield { bytes, view, at, size };
        at += size;
      }
      if (size !== incompleteRecordResult || windowAt + bytes.length >= fileBytes) return;
      if (at === 0) window = Buffer.allocUnsafe(4 * window.length);
      windowAt += at;
    }
  } finally {
    closeSync(descriptor);
  }
}
