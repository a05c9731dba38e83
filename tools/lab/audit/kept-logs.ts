import { statSync } from 'node:fs';
import path from 'node:path';
import { type Violation, violationsOf } from '../check/ledger.ts';
import { segmentFiles } from '../traffic/commit-log.ts';

/** A broker with the folder of its commit log. */
export interface LogOwner {
  readonly name: string;
  readonly commitLog: string;
}

interface FirstFile {
  readonly file: string;
  /** Another one after the file was deleted and recreated. */
  readonly identity: string;
}

/**
 * Knows with which files the logs of brokers began. A slave that throws its log away and copies it again has the same messages in the end:
 * only the files tell.
 */
export class KeptLogs {
  readonly #first = new Map<string, FirstFile>();

  /** Logs that have begun since the last poll are known from now on. */
  look(owners: readonly LogOwner[]): void {
    for (const { name, commitLog } of owners) {
      const first = firstFileOf(commitLog);
      if (first !== null && !this.#first.has(name)) this.#first.set(name, first);
    }
  }

  /** Logs that begin with another file of the same name. */
  replaced(owners: readonly LogOwner[]): Violation[] {
    const again = owners.flatMap(({ name, commitLog }) => {
      const [before, now] = [this.#first.get(name), firstFileOf(commitLog)];
      const isReplaced = before !== undefined && now?.file === before.file && now.identity !== before.identity;
      return isReplaced ? [{ broker: name, file: path.basename(now.file) }] : [];
    });
    return violationsOf('log-kept', again, 'brokers discarded their whole log and copied it again');
  }
}

/** Null: there is none, or the broker deletes it just now. */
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
