import { assert } from '../base/assert.ts';

/** A Raft log entry. Indexes start at 0 and are consecutive, and terms never decrease. */
export interface RaftEntry {
  readonly index: number;
  readonly term: number;
  /** Byte offset of the entry in the data segments. It is the same on every member and is part of entry equality. */
  readonly pos: number;
  /** The entry's payload. It is empty for the entry that a new leader appends before it serves requests. */
  readonly body: Uint8Array;
}

export const entryHeaderBytes = 48;

/** Bytes reserved after the last entry of a segment, for the end-of-segment filler. */
export const segmentFillerBytes = 8;

export function entrySize(body: Uint8Array): number {
  return entryHeaderBytes + body.length;
}

/**
 * Returns the position for an entry of `size` bytes: `end` if it fits in the current segment, otherwise the start of
 * the next.
 */
export function nextEntryPosition(end: number, size: number, segmentBytes: number): number {
  assert(size + segmentFillerBytes <= segmentBytes, `an entry of ${size} bytes does not fit a segment`);
  const left = segmentBytes - (end % segmentBytes);
  return size + segmentFillerBytes <= left ? end : end + left;
}

/** Entry equality as COMPARE defines it: all fields except the unused checksums. */
export function sameEntry(a: RaftEntry, b: RaftEntry): boolean {
  if (a.index !== b.index || a.term !== b.term || a.pos !== b.pos || a.body.length !== b.body.length) return false;
  for (let i = 0; i < a.body.length; i++) if (a.body[i] !== b.body[i]) return false;
  return true;
}
