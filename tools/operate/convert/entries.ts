import { entryLocationAt, type EntryLocation } from '../../../reference-impl/dledger/entry-format.ts';
import { isBodyIntact, propertiesLengthPosition } from '../../../reference-impl/message/record.ts';
import { entryHeaderBytes } from '../../../reference-impl/raft/entry.ts';
import type { LogCursor } from './log-cursor.ts';

/** The header of the DLedger entry at the cursor; null in the plain (pre-DLedger) part of a log. */
export function entryHeaderAtCursor(cursor: LogCursor): EntryLocation | null {
  return cursor.file!.isPlain ? null : entryLocationAt(cursor.view, cursor.at - entryHeaderBytes);
}

/**
 * Whether the frame at the cursor is intact and follows `previous`. DLedger stores no checksum, so a torn write is
 * detected from the record itself.
 */
export function isIntactFrame(cursor: LogCursor, previous: EntryLocation | null): boolean {
  const { bytes, view, at, size, position } = cursor;
  const entry = entryHeaderAtCursor(cursor);
  if (entry !== null) {
    if (entry.pos !== position) return false;
    if (previous !== null && (entry.index !== previous.index + 1 || entry.term < previous.term)) return false;
    if (size === 0) return true;
  }
  return propertiesLengthPosition(view, at, size) !== -1 && isBodyIntact(bytes, view, at);
}
