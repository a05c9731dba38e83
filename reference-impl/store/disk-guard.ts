import { SwitchlabError, errorText } from '../base/errors.ts';
import type { Log } from '../base/log.ts';

/**
 * Guards all writes of a store. After the first I/O error it blocks further writes, so nothing more can be
 * acknowledged.
 */
export class DiskGuard {
  readonly #rootDir: string;
  readonly #log: Log;
  #writeable = true;

  constructor(rootDir: string, log: Log) {
    this.#rootDir = rootDir;
    this.#log = log;
  }

  get writeable(): boolean {
    return this.#writeable;
  }

  /** Runs `write`. Returns false if it fails or the store is no longer writable. */
  run(write: () => void): boolean {
    if (!this.#writeable) return false;
    try {
      write();
      return true;
    } catch (thrown) {
      this.fail(thrown);
      return false;
    }
  }

  /** Marks the store as failed. Rethrows anything that is not a system call error, because that is a bug. */
  fail(thrown: unknown): void {
    const wasWriteable = this.#writeable;
    this.#writeable = false;
    if (!isDiskError(thrown)) throw thrown;
    if (!wasWriteable) return;
    this.#log.error(
      { storePathRootDir: this.#rootDir, error: errorText(thrown) },
      'the disk failed: nothing more is stored',
    );
  }

  close(): void {
    this.#writeable = false;
  }

  closed(): SwitchlabError {
    return new SwitchlabError('STORE_CLOSED', `The store at ${this.#rootDir} takes no more writes.`);
  }

  assertWriteable(): void {
    if (!this.#writeable) throw this.closed();
  }
}

export function isDiskError(thrown: unknown): boolean {
  return thrown instanceof Error && 'syscall' in thrown;
}
