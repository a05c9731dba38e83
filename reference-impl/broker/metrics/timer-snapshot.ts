import { readInt64, dataViewOf } from '../../base/bytes.ts';
import { systemDisk } from '../../base/disk.ts';
import { wheelSlotCount } from '../timer/slots.ts';

const slotBytes = 32;
const piece = Buffer.alloc(2048 * slotBytes);
const view = dataViewOf(piece);

/** The upper bounds of the `rocketmq_timer_message_snapshot` buckets, in seconds from now. */
export const snapshotBoundsSeconds = [5, 60, 300, 900, 3600, 14_400, 28_800, 86_400] as const;

/**
 * Counts the timer messages due in each bucket, from the `timerwheel` file, which may be up to a second old.
 * @param precisionMs the duration of a slot
 */
export function countTimerMessagesByBucket(path: string, precisionMs: number, nowMs: number): number[] {
  const counts = snapshotBoundsSeconds.map(() => 0);
  if (!systemDisk.exists(path)) return counts;
  const first = Math.floor(nowMs / precisionMs);
  const perSecond = 1000 / precisionMs;
  const end = first + snapshotBoundsSeconds.at(-1)! * perSecond;
  const file = systemDisk.open(path, 'r');
  try {
    for (let slot = first; slot < end;) {
      const index = slot % wheelSlotCount;
      const length = Math.min(piece.length, (end - slot) * slotBytes, (wheelSlotCount - index) * slotBytes);
      const read = file.read(piece, 0, length, index * slotBytes);
      if (read < slotBytes) break;
      for (let at = 0; at + slotBytes <= read; at += slotBytes, slot++) {
        // Skip a stale slot from an earlier turn of the wheel.
        if (readInt64(view, at) !== slot) continue;
        counts[snapshotBoundsSeconds.findIndex((bound) => slot < first + bound * perSecond)]! += view.getInt32(at + 24);
      }
    }
  } finally {
    file.close();
  }
  return counts;
}
