import { readInt64, viewOf } from '../../base/bytes.ts';
import { systemDisk } from '../../base/disk.ts';
import { slotCount } from '../timer/slots.ts';

const slotBytes = 32;
const piece = Buffer.alloc(2048 * slotBytes);
const view = viewOf(piece);

/** The upper bounds of the `rocketmq_timer_message_snapshot` buckets, in seconds from now. */
export const snapshotBounds = [5, 60, 300, 900, 3600, 14_400, 28_800, 86_400] as const;

/**
 * Counts the timer messages due in each bucket, from the `timerwheel` file, which may be up to a second old.
 * @param precisionMs the duration of a slot
 */
export function timerSnapshot(path: string, precisionMs: number, nowMs: number): number[] {
  const counts = snapshotBounds.map(() => 0);
  if (!systemDisk.exists(path)) return counts;
  const first = Math.floor(nowMs / precisionMs);
  const perSecond = 1000 / precisionMs;
  const end = first + snapshotBounds.at(-1)! * perSecond;
  const file = systemDisk.open(path, 'r');
  try {
    for (let slot = first; slot < end; ) {
      const index = slot % slotCount;
      const length = Math.min(piece.length, (end - slot) * slotBytes, (slotCount - index) * slotBytes);
      const read = file.read(piece, 0, length, index * slotBytes);
      if (read < slotBytes) break;
      for (let at = 0; at + slotBytes <= read; at += slotBytes, slot++) {
        // Skip a stale slot from an earlier turn of the wheel.
        if (readInt64(view, at) !== slot) continue;
        counts[snapshotBounds.findIndex((bound) => slot < first + bound * perSecond)]! += view.getInt32(at + 24);
      }
    }
  } finally {
    file.close();
  }
  return counts;
}
