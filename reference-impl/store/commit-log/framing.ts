import { blankMagic, blankMarkerBytes, recordSizeAt } from '../../message/record.ts';

/**
 * How records are framed in a commit log: bare, or each inside a DLedger entry. A frame's position and size include its
 * prefix, while message offsets point at the record itself.
 */
export interface RecordFraming {
  readonly prefixBytes: number;
  /** The number of leading bytes needed to determine a frame's size. */
  readonly headBytes: number;
  /** Returns the size of the frame at `at`, or `segmentEndResult`, `invalidRecordSize` or `incompleteRecordResult`. */
  frameSizeAt(view: DataView, at: number, available: number): number;
  /** Reads the size field of the frame at `at` without validating it. `headBytes` bytes must be available. */
  frameBytesAt(view: DataView, at: number): number;
  /** Writes the prefix for a frame of `size` bytes at log position `position`. */
  writePrefix(view: DataView, at: number, size: number, position: number): void;
  /** Writes the end-of-segment marker for a segment with `left` bytes remaining. */
  writeFiller(view: DataView, at: number, left: number): void;
}

/** Bare consecutive records, in the format of `message/record.ts`. */
export const plainFraming: RecordFraming = {
  prefixBytes: 0,
  headBytes: blankMarkerBytes,
  frameSizeAt: recordSizeAt,
  frameBytesAt: (view, at) => view.getInt32(at),
  writePrefix() {},
  writeFiller(view, at, left) {
    view.setInt32(at, left);
    view.setInt32(at + 4, blankMagic);
  },
};
