// Write-ahead log and MANIFEST: blocks of 32 KiB, with records that do not cross them, little-endian.
//   0 masked CRC-32C u32 of type and data | 4 length u16 | 6 type u8 | 7 data
//   type: 1 whole, 2 first, 3 middle, 4 last part. Fewer than 7 bytes at the end of a block are zeros.
import { maskedCrc32c } from './crc32c.ts';

const blockSize = 32_768;
const headerSize = 7;
const PartType = { WHOLE: 1, FIRST: 2, MIDDLE: 3, LAST: 4 } as const;

interface Part {
  readonly type: number;
  readonly data: Buffer;
  readonly end: number;
}

/**
 * Reads a log's records. A torn record at the end is ignored, since it was never acknowledged. Throws if a valid record
 * follows a corrupt one.
 */
export function readLogRecords(log: Buffer): Buffer[] {
  const records: Buffer[] = [];
  let parts: Buffer[] = [];
  let at = 0;
  for (;;) {
    at = pastPadding(at);
    const part = partAt(log, at);
    if (part === null) break;
    if (part.type === PartType.WHOLE || part.type === PartType.FIRST) parts = [];
    parts.push(part.data);
    if (part.type === PartType.WHOLE || part.type === PartType.LAST) records.push(Buffer.concat(parts));
    at = part.end;
  }
  if (hasValidRecordAfter(log, at)) throw new Error(`a damaged record at ${at}`);
  return records;
}

/** Encodes `record` for appending at `position`, splitting it at block boundaries. */
export function encodeLogRecord(record: Buffer, position: number): Buffer {
  const out: Buffer[] = [];
  let at = position;
  let from = 0;
  let isFirst = true;
  do {
    const start = pastPadding(at);
    out.push(Buffer.alloc(start - at));
    const room = blockSize - (start % blockSize) - headerSize;
    const data = record.subarray(from, from + room);
    from += data.length;
    out.push(part(partType(isFirst, from === record.length), data));
    at = start + headerSize + data.length;
    isFirst = false;
  } while (from < record.length);
  return Buffer.concat(out);
}

function partType(isFirst: boolean, isLast: boolean): number {
  if (isFirst) return isLast ? PartType.WHOLE : PartType.FIRST;
  return isLast ? PartType.LAST : PartType.MIDDLE;
}

function part(type: number, data: Buffer): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(headerSize), data]);
  bytes.writeUInt16LE(data.length, 4);
  bytes.writeUInt8(type, 6);
  bytes.writeUInt32LE(maskedCrc32c(bytes.subarray(6)), 0);
  return bytes;
}

function pastPadding(position: number): number {
  const room = blockSize - (position % blockSize);
  return room < headerSize ? position + room : position;
}

function partAt(log: Buffer, at: number): Part | null {
  if (at + headerSize > log.length) return null;
  const end = at + headerSize + log.readUInt16LE(at + 4);
  const type = log.readUInt8(at + 6);
  if (type < PartType.WHOLE || type > PartType.LAST || end > log.length) return null;
  if (maskedCrc32c(log.subarray(at + 6, end)) !== log.readUInt32LE(at)) return null;
  return { type, data: log.subarray(at + headerSize, end), end };
}

/** Whether a valid record follows the corrupt one at `at`. */
function hasValidRecordAfter(log: Buffer, at: number): boolean {
  if (at + headerSize > log.length) return false;
  const next = pastPadding(at + headerSize + log.readUInt16LE(at + 4));
  const block = at + blockSize - (at % blockSize);
  return partAt(log, next) !== null || partAt(log, block) !== null;
}
