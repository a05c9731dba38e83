// The marker file `<root>/unflushed` contains the boot id of the host, as text. Only a broker in controller mode writes
// it.
//
// The file exists while producers or replicas may rely on log data that this store has not flushed. If it names an
// earlier boot, the host has lost power, and that data may be gone. See docs/development/protocol.md.
import { dirname, join } from 'node:path';
import { systemClock } from '../../base/clock.ts';
import type { Disk } from '../../base/disk.ts';
import { replaceFileDurably } from '../../base/durable-file.ts';
import type { DiskGuard } from '../disk-guard.ts';
import { ChangeListeners } from '../listeners.ts';
import type { UnflushedLogTail, StoreOptions } from '../types.ts';
import type { CommitLog } from './commit-log.ts';
import type { Flusher } from './flusher.ts';

const unmarkDelayMs = 1;

/**
 * Decides how much of the written log may be acknowledged or replicated, and records when that includes unflushed data.
 */
export class UnflushedTail implements UnflushedLogTail {
  readonly #options: StoreOptions;
  readonly #disk: Disk;
  readonly #guard: DiskGuard;
  readonly #log: CommitLog;
  readonly #flusher: Flusher;
  /** The path of the `unflushed` marker file, or null outside controller mode. */
  readonly #path: string | null;
  #marker: 'NONE' | 'THIS_BOOT' | 'EARLIER_BOOT' = 'NONE';
  #isOnlyCopy = false;
  /** The end of the data that was made available for acknowledgement or replication without being flushed. */
  #releasedOffset = 0;
  readonly #restored = new ChangeListeners();

  constructor(options: StoreOptions, disk: Disk, guard: DiskGuard, log: CommitLog, flusher: Flusher) {
    this.#options = options;
    this.#disk = disk;
    this.#guard = guard;
    this.#log = log;
    this.#flusher = flusher;
    const isControlled = options.confirmOffsetLimitsDispatch && options.dledger === null;
    this.#path = isControlled ? join(options.storePathRootDir, 'unflushed') : null;
    if (this.#path === null || !disk.exists(this.#path)) return;
    this.#marker = disk.readText(this.#path) === disk.bootId() ? 'THIS_BOOT' : 'EARLIER_BOOT';
    this.#releasedOffset = log.writtenOffset;
  }

  get safeOffset(): number {
    const { flushedOffset } = this.#flusher;
    if (this.#options.flushDiskType === 'SYNC_FLUSH') return flushedOffset;
    return this.#path === null ? this.#log.writtenOffset : Math.max(flushedOffset, this.#releasedOffset);
  }

  get mayBeLost(): boolean {
    return this.#marker === 'EARLIER_BOOT';
  }

  restored(): void {
    if (!this.mayBeLost || !this.#mark()) return;
    this.#releasedOffset = this.#log.writtenOffset;
    this.#options.log.info({ offset: this.#releasedOffset }, 'The log is complete again after a power loss');
    this.#restored.notify();
  }

  onRestored(listener: () => void): void {
    this.#restored.add(listener);
  }

  setOnlyCopy(isOnlyCopy: boolean): void {
    if (isOnlyCopy === this.#isOnlyCopy) return;
    this.#isOnlyCopy = isOnlyCopy;
    if (!isOnlyCopy) return;
    this.#flusher.start();
    // Remove the marker file after a short delay. The removal blocks the process, and a new master should announce its
    // role first. The flush of its first message would also remove the file.
    (this.#options.clock ?? systemClock).after(unmarkDelayMs, () => this.flushed());
  }

  pinEnd(): void {
    if (this.safeOffset === this.#log.writtenOffset) return;
    this.#guard.run(() => this.#log.syncNow(this.#flusher.flushedOffset));
  }

  /**
   * Must be called after each write of the log. Starts a flush if every write must be flushed. Otherwise makes sure
   * that the marker file exists, and advances `safeOffset`.
   */
  written(): void {
    if (this.#flushesEveryWrite) this.#flusher.start();
    else if (this.#marker !== 'NONE' || this.#mark()) this.#releasedOffset = this.#log.writtenOffset;
  }

  /**
   * Must be called after each flush of the log. If every write is being flushed, removes the marker file once it is no
   * longer needed.
   */
  flushed(): void {
    if (this.#flushesEveryWrite) this.unmark();
  }

  truncateTo(offset: number): void {
    this.#releasedOffset = Math.min(this.#releasedOffset, offset);
  }

  /**
   * Removes the `unflushed` marker file if all data that was available for acknowledgement or replication is now
   * flushed.
   */
  unmark(): void {
    const path = this.#path;
    if (path === null || this.#marker !== 'THIS_BOOT' || this.#flusher.flushedOffset < this.#releasedOffset) return;
    this.#guard.run(() => {
      this.#disk.remove(path);
      this.#marker = 'NONE';
      this.#disk.syncDirectory(dirname(path));
    });
  }

  get #flushesEveryWrite(): boolean {
    return this.#isOnlyCopy || this.#options.flushDiskType === 'SYNC_FLUSH';
  }

  /** Writes the `unflushed` marker file with the current boot id. Returns false if the disk has failed. */
  #mark(): boolean {
    return this.#guard.run(() => {
      if (this.#path !== null) replaceFileDurably(this.#disk, this.#path, this.#disk.bootId());
      this.#marker = 'THIS_BOOT';
    });
  }
}
