// DLedger log entry, big-endian:  0 magic = 1 i32 | 4 size i32 (48 + body) | 8 index i64 | 16 term i64 | 24 pos i64 |
//                                 32 channel i32 | 36 chainCrc i32 | 40 bodyCrc i32 | 44 body length i32 | 48 body
//   channel, chainCrc and bodyCrc are always 0, so no checksum can detect a torn body.
// Segment end: 0 magic = -1 i32 | 4 bytes left in the segment, including this marker, i32
// Index unit, 32 bytes:  0 magic = 1 i32 | 4 pos i64 | 12 size i32 | 16 index i64 | 24 term i64
// Source: DLedgerEntryCoder, DLedgerIndexEntry, DLedgerMmapFileStore 0.3.1.2.
import { readInt64, dataViewOf, writeInt64 } from '../base/bytes.ts';
import { type RaftEntry, entryHeaderBytes, entrySize } from '../raft/entry.ts';

/** The location of an entry in the log. `size` includes the header. */
export interface EntryLocation {
  readonly index: number;
  readonly term: number;
  readonly pos: number;
  readonly size: number;
}

export const entryMagic = 1;
export const fillerMagic = -1;
export const indexUnitBytes = 32;

export function encodeEntry(entry: RaftEntry): Buffer {
  const bytes = Buffer.alloc(entrySize(entry.body));
  const view = dataViewOf(bytes);
  view.setInt32(0, entryMagic);
  view.setInt32(4, bytes.length);
  writeInt64(view, 8, entry.index);
  writeInt64(view, 16, entry.term);
  writeInt64(view, 24, entry.pos);
  view.setInt32(44, entry.body.length);
  bytes.set(entry.body, entryHeaderBytes);
  return bytes;
}

export function decodeEntryHeader(bytes: Uint8Array): EntryLocation | null {
  return entryLocationAt(dataViewOf(bytes), 0);
}

export function entryLocationAt(view: DataView, at: number): EntryLocation | null {
  const size = view.getInt32(at + 4);
  const magic = view.getInt32(at);
  const fits = magic === entryMagic && size >= entryHeaderBytes && view.getInt32(at + 44) === size - entryHeaderBytes;
  if (!fits) return null;
  return { index: readInt64(view, at + 8), term: readInt64(view, at + 16), pos: readInt64(view, at + 24), size };
}

export function encodeSegmentEndMarker(left: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeInt32BE(fillerMagic, 0);
  bytes.writeInt32BE(left, 4);
  return bytes;
}

export function encodeIndexUnit({ pos, index, term, body }: RaftEntry): Buffer {
  const bytes = Buffer.alloc(indexUnitBytes);
  writeIndexUnit(dataViewOf(bytes), 0, { pos, index, term, size: entrySize(body) });
  return bytes;
}

export function writeIndexUnit(view: DataView, at: number, { pos, size, index, term }: EntryLocation): void {
  view.setInt32(at, entryMagic);
  writeInt64(view, at + 4, pos);
  view.setInt32(at + 12, size);
  writeInt64(view, at + 16, index);
  writeInt64(view, at + 24, term);
}

/** Decodes an index unit. Returns null if the unit was never written. */
export function decodeIndexUnit(bytes: Uint8Array): EntryLocation | null {
  const view = dataViewOf(bytes);
  if (view.getInt32(0) !== entryMagic) return null;
  return { pos: readInt64(view, 4), size: view.getInt32(12), index: readInt64(view, 16), term: readInt64(view, 24) };
}
