import { statSync } from 'node:fs';
import path from 'node:path';
import { segmentFiles } from '../traffic/commit-log.ts';
import { type SafetyProbeResult, createProbeResult } from '../judge/probes.ts';

export interface LogOwner {
  readonly name: string;
  readonly commitLog: string;
}

interface FirstFile {
  readonly file: string;
  /** Inode and creation time. Changes if the file is deleted and recreated. */
  readonly identity: string;
}

/**
 * Remembers the first file of each broker's commit log. A slave that discards its log and copies it again ends up with
 * the same messages, so only the identity of the files reveals it.
 */
export class DiscardedLogDetector {
  readonly #first = new Map<string, FirstFile>();

  record(owners: readonly LogOwner[]): void {
    for (const { name, commitLog } of owners) {
      const first = firstFileOf(commitLog);
      if (first !== null && !this.#first.has(name)) this.#first.set(name, first);
    }
  }

  replaced(owners: readonly LogOwner[]): SafetyProbeResult {
    const again = owners.flatMap(({ name, commitLog }) => {
      const before = this.#first.get(name);
      const now = firstFileOf(commitLog);
      const isReplaced = before !== undefined && now?.file === before.file && now.identity !== before.identity;
      return isReplaced ? [{ broker: name, file: path.basename(now.file) }] : [];
    });
    return createProbeResult(
      'log-files',
      owners.some(({ name }) => this.#first.has(name)),
      again,
    );
  }
}

/** Returns null if the log has no file, or if the broker is deleting the file right now. */
function firstFileOf(commitLog: string): FirstFile | null {
  try {
    const [first] = segmentFiles(commitLog);
    if (first === undefined) return null;
    const { ino, birthtimeMs } = statSync(first.file);
    return { file: first.file, identity: `${ino} ${birthtimeMs}` };
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw thrown;
  }
}
