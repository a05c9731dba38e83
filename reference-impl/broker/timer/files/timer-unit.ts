import { readInt64, writeInt64 } from '../../../base/bytes.ts';
import { minRecordBytes } from '../../../message/record.ts';

// timerlog/<20 digits>: sparse segments of mappedFileSizeTimerLog bytes. Units of 52 bytes, big-endian:
//    0 size i32 = 52         | 4 prevPos i64: previous unit of the slot, -1 = none | 12 magic i32: 1, +2 roll, +4
// recall
//   16 currWriteTime i64, ms | 24 delay i32: slot = currWriteTime + delay          | 28 commit log offset i64
//   36 record size i32       | 40 Java hash of the real topic i32                  | 44 0 i64
// A full segment ends with a marker:  0 bytes left i32 | 4 0 i64 | 12 blankMagic i32

export const timerUnitBytes = 52;
export const endMarkBytes = 16;
const blankMagic = 0xcbd43194 | 0;
const magicMax = 15;
export const UnitMagic = { MESSAGE: 1, ROLLS: 2, DROPS: 4 } as const;

/** A timer log entry, which places one message in a slot. */
export interface TimerUnit {
  readonly prevPos: number;
  readonly magic: number;
  readonly writeMs: number;
  readonly slotMs: number;
  readonly physicalOffset: number;
  readonly size: number;
  readonly topicHash: number;
}

export function writeTimerUnit(view: DataView, at: number, unit: TimerUnit): void {
  view.setInt32(at, timerUnitBytes);
  writeInt64(view, at + 4, unit.prevPos);
  view.setInt32(at + 12, unit.magic);
  writeInt64(view, at + 16, unit.writeMs);
  view.setInt32(at + 24, unit.slotMs - unit.writeMs);
  writeInt64(view, at + 28, unit.physicalOffset);
  view.setInt32(at + 36, unit.size);
  view.setInt32(at + 40, unit.topicHash);
  writeInt64(view, at + 44, 0);
}

/**
 * Decodes the unit at `at`. Returns null if no unit starts there, or if the unit was only partly written, in which case
 * its end is zeros.
 */
export function readTimerUnit(view: DataView, at: number): TimerUnit | null {
  const magic = view.getInt32(at + 12);
  const size = view.getInt32(at + 36);
  if (view.getInt32(at) !== timerUnitBytes || magic < 0 || magic > magicMax || size < minRecordBytes) return null;
  const writeMs = readInt64(view, at + 16);
  return {
    prevPos: readInt64(view, at + 4),
    magic,
    writeMs,
    slotMs: writeMs + view.getInt32(at + 24),
    physicalOffset: readInt64(view, at + 28),
    size,
    topicHash: view.getInt32(at + 40),
  };
}

/**
 * Writes the marker that ends a full segment.
 * @param left the number of bytes remaining in the segment
 */
export function writeEndMark(view: DataView, at: number, left: number): void {
  for (let i = 0; i < left; i++) view.setUint8(at + i, 0);
  view.setInt32(at, left);
  view.setInt32(at + 12, blankMagic);
}

export function isEndMark(view: DataView, at: number): boolean {
  return view.getInt32(at + 12) === blankMagic;
}
