import { writeInt64 } from '../../base/bytes.ts';
import {
  segmentEndResult,
  blankMarkerBytes,
  incompleteRecordResult,
  invalidRecordSize,
  minRecordBytes,
} from '../../message/record.ts';
import { entryMagic, fillerMagic } from '../../dledger/entry-format.ts';
import type { RecordFraming } from '../commit-log/framing.ts';

const prefixBytes = 48;

/**
 * The framing of a DLedger commit log. Each record is the body of an entry (see dledger/entry-format.ts), and starts 48
 * bytes after the start of the entry. The end-of-segment marker has the same two fields as in a plain log, in reverse
 * order.
 */
export class DLedgerFraming implements RecordFraming {
  readonly prefixBytes = prefixBytes;
  readonly headBytes = prefixBytes;
  /** The index and term for the next entry to be written. */
  index = 0;
  term = 0;

  frameSizeAt(view: DataView, at: number, available: number): number {
    if (available < blankMarkerBytes) return incompleteRecordResult;
    const magic = view.getInt32(at);
    if (magic === fillerMagic) return segmentEndResult;
    const size = view.getInt32(at + 4);
    if (magic !== entryMagic || size < prefixBytes + minRecordBytes) return invalidRecordSize;
    if (available < prefixBytes) return incompleteRecordResult;
    if (view.getInt32(at + 44) !== size - prefixBytes) return invalidRecordSize;
    return size > available ? incompleteRecordResult : size;
  }

  frameBytesAt(view: DataView, at: number): number {
    return view.getInt32(at + 4);
  }

  writePrefix(view: DataView, at: number, size: number, position: number): void {
    view.setInt32(at, entryMagic);
    view.setInt32(at + 4, size);
    writeInt64(view, at + 8, this.index);
    writeInt64(view, at + 16, this.term);
    writeInt64(view, at + 24, position);
    view.setInt32(at + 32, 0);
    view.setInt32(at + 36, 0);
    view.setInt32(at + 40, 0);
    view.setInt32(at + 44, size - prefixBytes);
  }

  writeFiller(view: DataView, at: number, left: number): void {
    view.setInt32(at, fillerMagic);
    view.setInt32(at + 4, left);
  }
}
