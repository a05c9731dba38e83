import { type RaftEntry, entryHeaderBytes } from '../raft/entry.ts';
import type { SegmentedBytes } from './disk.ts';
import { decodeEntryHeader, encodeIndexUnit, fillerMagic, indexUnitBytes } from './entry-format.ts';

/**
 * Recovery scans the last three segments, as DLedger does. A segment and its index units are flushed before the next
 * one starts.
 */
const scannedSegments = 3;

/**
 * Finds the last valid entry, or returns null for an empty log. Scans the last segments forward and stops at the first
 * entry that is out of sequence or has an invalid body. Rewrites missing or wrong index units, but truncates neither
 * data nor index.
 * @param plausible validates a body; entries have no checksum, and a torn body contains zeros
 */
export function lastGoodEntry(
  data: SegmentedBytes,
  index: SegmentedBytes,
  segmentBytes: number,
  plausible: (body: Uint8Array) => boolean,
): RaftEntry | null {
  const starts = data.all.map(({ startOffset }) => startOffset);
  let from = Math.max(0, starts.length - scannedSegments);
  while (from > 0 && !agreesWithIndex(data, index, starts[from]!)) from--;
  let position = starts[from] ?? 0;
  let last: RaftEntry | null = null;
  for (;;) {
    const header = data.read(position, entryHeaderBytes);
    if (isFiller(header)) {
      position += segmentBytes - (position % segmentBytes);
      continue;
    }
    const entry = entryAt(data, position, last, plausible);
    if (entry === null) return last;
    const unit = encodeIndexUnit(entry);
    if (!index.read(entry.index * indexUnitBytes, indexUnitBytes).equals(unit)) {
      index.write(entry.index * indexUnitBytes, unit);
    }
    last = entry;
    position += entryHeaderBytes + entry.body.length;
  }
}

function isFiller(header: Buffer): boolean {
  return header.length >= 4 && header.readInt32BE(0) === fillerMagic;
}

function entryAt(
  data: SegmentedBytes,
  position: number,
  previous: RaftEntry | null,
  plausible: (body: Uint8Array) => boolean,
): RaftEntry | null {
  const bytes = data.read(position, entryHeaderBytes);
  const header = bytes.length === entryHeaderBytes ? decodeEntryHeader(bytes) : null;
  if (header === null || header.pos !== position) return null;
  if (previous !== null && (header.index !== previous.index + 1 || header.term < previous.term)) return null;
  if (previous === null && position === 0 && header.index !== 0) return null;
  const body = data.read(position + entryHeaderBytes, header.size - entryHeaderBytes);
  if (body.length !== header.size - entryHeaderBytes || !plausible(body)) return null;
  return { index: header.index, term: header.term, pos: position, body };
}

function agreesWithIndex(data: SegmentedBytes, index: SegmentedBytes, start: number): boolean {
  const entry = entryAt(data, start, null, () => true);
  return entry !== null && index.read(entry.index * indexUnitBytes, indexUnitBytes).equals(encodeIndexUnit(entry));
}
