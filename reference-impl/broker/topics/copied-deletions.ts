// config/deletedTopics.json, which Apache's broker ignores: {"deletedTopics":{"<topic>":<time of the deletion on the
// master, in ms>}}
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';

/** The last messages of a deleted topic can reach a slave this long after the deletion has. */
const messagesLateMs = 3_600_000;

/**
 * The topics whose deletion a slave has copied. Their messages stay in its log, from which it would restore them as
 * master, so the deletions must survive a restart.
 */
export class CopiedDeletions {
  readonly #file: ConfigFile;
  readonly #deletedMs: Map<string, number>;

  /** Loads the file. Throws STORE_CORRUPT. */
  constructor(folder: ConfigFolder) {
    this.#file = folder.file('deletedTopics.json');
    const stored = this.#file.load()?.deletedTopics ?? {};
    this.#deletedMs = new Map(Object.entries(stored as Record<string, number>));
  }

  timeOf(topic: string): number | undefined {
    return this.#deletedMs.get(topic);
  }

  /**
   * Saves these deletions, and forgets old ones that no longer matter.
   * @param storedTopics the topics that have queues in the store
   */
  add(topics: readonly string[], deletedMs: number, storedTopics: ReadonlySet<string>): void {
    for (const [topic, earlierMs] of this.#deletedMs)
      if (!storedTopics.has(topic) && earlierMs < deletedMs - messagesLateMs) this.#deletedMs.delete(topic);
    for (const topic of topics) this.#deletedMs.set(topic, deletedMs);
    this.#file.save(JSON.stringify({ deletedTopics: Object.fromEntries(this.#deletedMs) }));
  }
}
