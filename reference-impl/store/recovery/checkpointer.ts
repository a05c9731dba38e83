import type { Disk } from '../../base/disk.ts';
import { datasync } from '../../base/file-io.ts';
import type { DiskGuard } from '../disk-guard.ts';
import type { Flusher } from '../commit-log/flusher.ts';
import type { StoreParts } from './recovery.ts';

/** Syncs the commit log, queues and key index, and only then updates the checkpoint, because recovery trusts it. */
export class Checkpointer {
  readonly #parts: StoreParts;
  readonly #flusher: Flusher;
  readonly #disk: Disk;
  readonly #guard: DiskGuard;
  readonly #confirmOffset: () => number | null;
  #running: Promise<void> | null = null;
  /** The offset up to which this process knows the log, queues and index to be durable. */
  durableOffset = 0;

  /** @param confirmOffset returns the confirm offset to store in the checkpoint, or null outside controller mode */
  constructor(parts: StoreParts, flusher: Flusher, disk: Disk, guard: DiskGuard, confirmOffset: () => number | null) {
    this.#parts = parts;
    this.#flusher = flusher;
    this.#disk = disk;
    this.#guard = guard;
    this.#confirmOffset = confirmOffset;
  }

  start(): void {
    this.#running ??= this.#round();
  }

  /** Runs a full checkpoint that starts after this call. */
  async run(): Promise<void> {
    await this.#running;
    this.start();
    await this.#running;
  }

  async #round(): Promise<void> {
    try {
      if (this.#guard.writeable) await this.#write();
    } catch (thrown) {
      this.#guard.fail(thrown);
    } finally {
      this.#running = null;
    }
  }

  async #write(): Promise<void> {
    const { queues, index, dispatcher, checkpoint } = this.#parts;
    const { storeTimestamp } = dispatcher;
    const { lowered } = checkpoint;
    const { offset } = dispatcher;
    const indexTimestamp = index.endTimestamp;
    const confirmOffset = this.#confirmOffset();
    queues.write();
    const files = [...queues.takeUnsyncedFiles(), ...index.write()];
    const directories = [...queues.takeUnsyncedDirectories(), ...index.takeUnsyncedDirectories()];
    // The timestamps were captured before the first await, because new messages can arrive during it.
    await this.#flusher.flushed();
    for (const file of files) {
      await syncFile(this.#disk, file);
      // Sync only two directories after each file. A directory sync blocks the event loop, and there can be many
      // directories if many queues are new.
      this.#syncNames(directories.splice(0, 2));
    }
    this.#syncNames(directories);
    if (!this.#guard.writeable || checkpoint.lowered !== lowered) return;
    this.durableOffset = offset;
    if (storeTimestamp > 0) {
      checkpoint.physicMsgTimestamp = storeTimestamp;
      checkpoint.logicsMsgTimestamp = storeTimestamp;
    }
    if (indexTimestamp > 0) checkpoint.indexMsgTimestamp = indexTimestamp;
    if (confirmOffset !== null) checkpoint.confirmPhyOffset = confirmOffset;
    checkpoint.write();
    // Sync asynchronously: a blocking sync could stall the broker while the file system writes all other dirty data.
    await syncFile(this.#disk, checkpoint.path);
  }

  #syncNames(directories: readonly string[]): void {
    for (const directory of directories) if (this.#disk.exists(directory)) this.#disk.syncDirectory(directory);
  }
}

/** Syncs a file, unless it has been deleted in the meantime. */
async function syncFile(disk: Disk, path: string): Promise<void> {
  if (!disk.exists(path)) return;
  const file = disk.open(path, 'r');
  try {
    await datasync(file);
  } finally {
    file.close();
  }
}
