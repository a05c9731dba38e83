import { readInt64, dataViewOf, writeInt64 } from '../../base/bytes.ts';
import type { Disk, DiskFile } from '../../base/disk.ts';
import { readFully, writeFully } from '../../base/file-io.ts';

// The checkpoint file, 4096 bytes, big-endian:
//   0 physicMsgTimestamp i64 | 8 logicsMsgTimestamp i64 | 16 indexMsgTimestamp i64
//   release 5 only: 24 masterFlushedOffset i64 | 32 confirmPhyOffset i64
// The rest is zeros. Release 4.9 preserves the fields that it does not know.

const checkpointSize = 4096;
/** The safety margin that Apache RocketMQ subtracts from the checkpoint's timestamps. */
const slackMs = 3000;

/**
 * The store's checkpoint file. For the commit log, the consume queues and the key index, it records the store timestamp
 * (ms) up to which that part is durable. Crash recovery starts from there.
 */
export class StoreCheckpoint {
  /**
   * Counts calls to `lowerTo` and truncations, so that a checkpoint in progress can detect that its timestamps are
   * stale.
   */
  lowered = 0;
  readonly path: string;
  readonly #disk: Disk;
  readonly #bytes = Buffer.alloc(checkpointSize);
  readonly #view = dataViewOf(this.#bytes);

  constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.path = path;
    if (!disk.exists(path)) return;
    const file = disk.open(path, 'r');
    readFully(file, this.#bytes, 0, checkpointSize, 0);
    file.close();
  }

  /** The commit log is flushed up to the record with this timestamp. */
  get physicMsgTimestamp(): number {
    return readInt64(this.#view, 0);
  }

  set physicMsgTimestamp(timestampMs: number) {
    writeInt64(this.#view, 0, timestampMs);
  }

  /** The consume queues are flushed up to the record with this timestamp. */
  get logicsMsgTimestamp(): number {
    return readInt64(this.#view, 8);
  }

  set logicsMsgTimestamp(timestampMs: number) {
    writeInt64(this.#view, 8, timestampMs);
  }

  /** The key index is flushed up to the record with this timestamp. Only Apache RocketMQ reads this, after a crash. */
  set indexMsgTimestamp(timestampMs: number) {
    writeInt64(this.#view, 16, timestampMs);
  }

  get confirmPhyOffset(): number {
    return readInt64(this.#view, 32);
  }

  set confirmPhyOffset(offset: number) {
    writeInt64(this.#view, 32, offset);
  }

  /** The timestamp up to which both the commit log and the queues are complete. */
  get minTimestamp(): number {
    return Math.max(0, Math.min(this.physicMsgTimestamp, this.logicsMsgTimestamp) - slackMs);
  }

  /**
   * Durably lowers the timestamps, so that recovery does not start after records that it must dispatch. This is needed
   * when a new record has a timestamp that the checkpoint already covers, after a truncation or a backward clock step.
   * The key index tracks its progress by offset and is unaffected.
   */
  lowerTo(timestampMs: number): void {
    this.lowered++;
    this.physicMsgTimestamp = Math.min(this.physicMsgTimestamp, timestampMs);
    this.logicsMsgTimestamp = Math.min(this.logicsMsgTimestamp, timestampMs);
    const file = this.#open();
    file.sync();
    file.close();
  }

  /** Writes the file without syncing it. */
  write(): void {
    this.#open().close();
  }

  #open(): DiskFile {
    const file = this.#disk.open(this.path, this.#disk.exists(this.path) ? 'r+' : 'w+');
    writeFully(file, this.#bytes, 0, checkpointSize, 0);
    return file;
  }
}
