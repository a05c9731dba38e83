import { type Disk, systemDisk } from './disk.ts';

/** Wraps the real disk so that a test can delay the completion of `datasync`, and observe syncs and renames. */
export class StallableDisk {
  held = false;
  /** The paths of synchronous syncs and renames, in order. */
  readonly done: string[] = [];
  readonly #waiting: (() => void)[] = [];

  /** Completes the flushes that began while `held` was set. */
  release(): void {
    this.held = false;
    for (const go of this.#waiting.splice(0)) go();
  }

  get waiting(): number {
    return this.#waiting.length;
  }

  readonly disk: Disk = {
    ...systemDisk,
    open: (path, mode) => {
      const file = systemDisk.open(path, mode);
      return {
        read: (...args) => file.read(...args),
        write: (...args) => file.write(...args),
        resize: (size) => file.resize(size),
        sync: () => {
          file.sync();
          this.done.push(path);
        },
        close: () => file.close(),
        datasync: (done) => {
          if (!this.held) return file.datasync(done);
          // Start the real sync at once and delay only its callback, since the file may be closed in the meantime.
          let outcome: Error | null | undefined;
          let isReleased = false;
          file.datasync((error) => {
            outcome = error;
            if (isReleased) done(error);
          });
          this.#waiting.push(() => {
            isReleased = true;
            if (outcome !== undefined) done(outcome);
          });
        },
      };
    },
    rename: (from, to) => {
      systemDisk.rename(from, to);
      this.done.push(`${from} -> ${to}`);
    },
    syncDirectory: (path) => {
      systemDisk.syncDirectory(path);
      this.done.push(path);
    },
  };
}
