// Classic replication, one TCP connection that the slave opens; big-endian, no handshake, no version.
//   slave -> master   report    0 maxOffset i64
//   master -> slave   transfer  0 offset i64 | 8 size i32 | 12 data          size 0: heartbeat
// Source: HAClient and HAConnection, 4.9.7; DefaultHAClient and DefaultHAConnection, 5.3.3.
import { readInt64, dataViewOf, writeInt64 } from '../base/bytes.ts';
import { SwitchlabError } from '../base/errors.ts';
import type { FrameFormat } from './frame-reader.ts';

/** The slave's written offset, which serves as both an acknowledgement and a request for more data. */
export interface ClassicReport {
  readonly maxOffset: number;
}

/** Header of a data frame: `size` log bytes that start at `offset`. */
export interface ClassicTransferHeader {
  readonly offset: number;
  readonly size: number;
}

export const classicReportFormat: FrameFormat<ClassicReport> = {
  prefixSize: 8,
  headerSize: () => 8,
  decode: (header) => ({ maxOffset: readInt64(header, 0) }),
  bodySize: () => 0,
};

export const classicTransferFormat: FrameFormat<ClassicTransferHeader> = {
  prefixSize: 12,
  headerSize: () => 12,
  decode(header) {
    const size = header.getInt32(8);
    if (size < 0) throw new SwitchlabError('FRAME_MALFORMED', `A classic transfer frame names ${size} bytes.`);
    return { offset: readInt64(header, 0), size };
  },
  bodySize: (header) => header.size,
};

export function encodeClassicReport(maxOffset: number): Buffer {
  const frame = Buffer.allocUnsafe(8);
  writeInt64(dataViewOf(frame), 0, maxOffset);
  return frame;
}

/** Encodes only the header. The caller writes the data after it. */
export function encodeClassicTransfer(offset: number, size: number): Buffer {
  const frame = Buffer.allocUnsafe(12);
  const view = dataViewOf(frame);
  writeInt64(view, 0, offset);
  view.setInt32(8, size);
  return frame;
}
