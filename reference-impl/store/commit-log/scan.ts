import { segmentEndResult, blankMarkerBytes, incompleteRecordResult, invalidRecordSize } from '../../message/record.ts';
import type { CommitLog } from './commit-log.ts';
import type { RecordFraming } from './framing.ts';

/**
 * Called for each record of a scan, with the record's position in `bytes` and its log offset. Returning false stops the
 * scan before it.
 */
export type RecordVisitor = (bytes: Buffer, view: DataView, at: number, size: number, offset: number) => boolean;

/**
 * Why a scan stopped: it reached the limit, the next record extends past the limit, or the next bytes are not a record.
 */
export type ScanStopReason = 'limit' | 'incomplete' | 'not a record';

/**
 * Visits every complete record from `from`, which must be the start of a frame, up to `limit`.
 * @returns the offset at which the scan stopped, and why
 */
export function scanRecords(
  log: CommitLog,
  from: number,
  limit: number,
  visit: RecordVisitor,
): { readonly offset: number; readonly end: ScanStopReason } {
  const { framing } = log;
  const { prefixBytes } = framing;
  let offset = from;
  let needed = blankMarkerBytes;
  while (offset < limit) {
    const window = log.written.windowForScan(offset, needed);
    if (window === null) return { offset, end: 'incomplete' };
    const { bytes, view, startOffset } = window;
    const stop = Math.min(window.endOffset, limit) - startOffset;
    let at = offset - startOffset;
    let size = incompleteRecordResult;
    while (at < stop) {
      size = framing.frameSizeAt(view, at, stop - at);
      if (size <= 0) break;
      const recordAt = at + prefixBytes;
      const isWhole = visit(bytes, view, recordAt, size - prefixBytes, startOffset + recordAt);
      if (!isWhole) return { offset: startOffset + at, end: 'not a record' };
      at += size;
    }
    offset = startOffset + at;
    needed = blankMarkerBytes;
    if (size === invalidRecordSize) return { offset, end: 'not a record' };
    if (offset >= limit) break;
    const segmentEnd = log.segmentEnd(offset);
    if (size === segmentEndResult) {
      if (segmentEnd > limit) return { offset, end: 'incomplete' };
      offset = segmentEnd;
    } else if (size === incompleteRecordResult) {
      needed = neededBytes(framing, view, at, stop - at);
      if (offset + needed > Math.min(segmentEnd, limit)) return { offset, end: 'incomplete' };
    }
  }
  return { offset, end: 'limit' };
}

function neededBytes(framing: RecordFraming, view: DataView, at: number, available: number): number {
  if (available < blankMarkerBytes) return blankMarkerBytes;
  return available < framing.headBytes ? framing.headBytes : framing.frameBytesAt(view, at);
}
