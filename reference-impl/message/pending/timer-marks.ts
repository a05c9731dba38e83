import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readInt64, dataViewOf } from '../../base/bytes.ts';
import type { TimerCheckpoint } from './source.ts';

// Fields read from config/timercheck (4096 bytes):  0 lastReadTimeMs i64 | 16 lastTimerQueueOffset i64

/** Reads the timer checkpoint. Without the file, a broker processes all timer messages from the start. */
export function readTimerCheckpoint(root: string): TimerCheckpoint {
  const path = join(root, 'config', 'timercheck');
  if (!existsSync(path)) return { readTimeMs: 0, queueOffset: 0 };
  // Pad with zeros, because a crash may have left the file short.
  const view = dataViewOf(Buffer.concat([readFileSync(path), Buffer.alloc(24)]));
  return { readTimeMs: readInt64(view, 0), queueOffset: readInt64(view, 16) };
}
