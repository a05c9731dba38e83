import { readInt64, dataViewOf, writeInt64 } from '../../../base/bytes.ts';
import type { Disk, DiskFile } from '../../../base/disk.ts';
import type { DataVersion } from '../../../remoting/bodies/data-version.ts';
import { readFully, writeFully } from '../../../base/file-io.ts';

// config/timercheck is 4096 bytes. Its first 56 are also the response to GET_TIMER_CHECK_POINT. Big-endian:
//    0 lastReadTimeMs i64         | 8 lastTimerLogFlushPos i64 | 16 lastTimerQueueOffset i64
//   24 masterTimerQueueOffset i64 | 32 stateVersion i64 | 40 timestamp i64 | 48 counter i64

const fileBytes = 4096;
const checkBytes = 56;

export interface TimerCheckpoint {
  /** The next slot to deliver, in ms, or 0 before the first. */
  readonly lastReadTimeMs: number;
  /** The wheel file reflects all timer log units before this position. */
  readonly lastTimerLogFlushPos: number;
  /** The next offset of the timer topic to enqueue. */
  readonly lastTimerQueueOffset: number;
  /** The master's `lastTimerQueueOffset`, beyond which a slave does not enqueue. */
  readonly masterTimerQueueOffset: number;
  readonly dataVersion: DataVersion;
}

export function encodeTimerCheckpoint(check: TimerCheckpoint): Buffer {
  const { stateVersion, timestamp, counter } = check.dataVersion;
  const bytes = Buffer.alloc(checkBytes);
  const fields = [
    check.lastReadTimeMs,
    check.lastTimerLogFlushPos,
    check.lastTimerQueueOffset,
    check.masterTimerQueueOffset,
    stateVersion,
    timestamp,
    counter,
  ];
  for (const [i, field] of fields.entries()) writeInt64(dataViewOf(bytes), 8 * i, field);
  return bytes;
}

/** Decodes a timer checkpoint. Missing trailing fields are read as 0, because early releases write no version. */
export function decodeTimerCheckpoint(bytes: Uint8Array): TimerCheckpoint {
  const view = dataViewOf(bytes);
  const field = (i: number) => (8 * i + 8 <= bytes.length ? readInt64(view, 8 * i) : 0);
  return {
    lastReadTimeMs: field(0),
    lastTimerLogFlushPos: field(1),
    lastTimerQueueOffset: field(2),
    masterTimerQueueOffset: field(3),
    dataVersion: { stateVersion: field(4), timestamp: field(5), counter: field(6) },
  };
}

export function readTimerCheckpoint(disk: Disk, path: string): TimerCheckpoint | null {
  if (!disk.exists(path)) return null;
  const bytes = Buffer.alloc(checkBytes);
  const file = disk.open(path, 'r');
  try {
    return decodeTimerCheckpoint(bytes.subarray(0, readFully(file, bytes, 0, checkBytes, 0)));
  } finally {
    file.close();
  }
}

/**
 * Writes the checkpoint to a temporary file. The caller must sync that file and then call `commitTimerCheckpoint`, so
 * that a crash leaves either the old checkpoint or the new one.
 */
export function writeTimerCheckpoint(disk: Disk, path: string, check: TimerCheckpoint): DiskFile {
  const file = disk.open(`${path}.tmp`, 'w+');
  file.resize(fileBytes);
  writeFully(file, encodeTimerCheckpoint(check), 0, checkBytes, 0);
  return file;
}

export function commitTimerCheckpoint(disk: Disk, path: string, file: DiskFile): void {
  file.close();
  disk.rename(`${path}.tmp`, path);
}
