// config/topics.changes: a journal of the changes since topics.json was written, one JSON line each:
//   {"from":DataVersion,"to":DataVersion,"topics":[TopicConfig],"deleted":[name]}
// A line applies only if the table has the version `from`. This skips stale lines, and protects a table that another
// program has rewritten.
import type { DiskFile } from '../../base/disk.ts';
import { errorText } from '../../base/errors.ts';
import type { Log } from '../../base/log.ts';
import { writeFully } from '../../base/file-io.ts';
import type { DataVersion } from '../../remoting/bodies/data-version.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';

export interface TopicChange {
  readonly from: DataVersion;
  readonly to: DataVersion;
  /** The added or changed topics, in the format of `topicConfigFields`. */
  readonly topics: readonly object[];
  readonly deleted: readonly string[];
}

/** The journal of topic changes, which persists a change without rewriting the whole table. */
export class TopicChangeJournal {
  readonly #folder: ConfigFolder;
  readonly #log: Log;
  readonly #path: string;
  #isThere: boolean;
  #file: DiskFile | null = null;
  #end = 0;

  constructor(folder: ConfigFolder) {
    this.#folder = folder;
    this.#log = folder.log;
    this.#path = folder.path('topics.changes');
    this.#isThere = folder.disk.exists(this.#path);
  }

  /** Reads the changes left by the previous process, up to any corruption from a power failure. */
  *load(): Generator<TopicChange> {
    if (!this.#isThere) return;
    const lines = this.#folder.disk.readText(this.#path).split('\n');
    for (const line of lines.slice(0, -1)) {
      const change = parse(line);
      if (change === null) {
        this.#log.warn({ path: this.#path }, 'changes of topics are damaged from here on');
        return;
      }
      yield change;
    }
  }

  /** Appends a change. Returns false on an I/O error. */
  add(change: TopicChange): boolean {
    const line = Buffer.from(`${JSON.stringify(change)}\n`);
    try {
      this.#file ??= this.#folder.disk.open(this.#path, 'w');
      this.#isThere = true;
      writeFully(this.#file, line, 0, line.length, this.#end);
      this.#end += line.length;
      return true;
    } catch (thrown) {
      this.#log.error({ path: this.#path, reason: errorText(thrown) }, 'change of a topic was not written');
      return false;
    }
  }

  /** Deletes the journal, once the table file contains all its changes. */
  forget(): void {
    if (!this.#isThere) return;
    this.#file?.close();
    this.#file = null;
    this.#end = 0;
    this.#folder.disk.remove(this.#path);
    this.#isThere = false;
  }
}

function parse(line: string): TopicChange | null {
  try {
    return JSON.parse(line) as TopicChange;
  } catch {
    return null;
  }
}
