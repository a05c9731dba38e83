// The format of config/deletedTopics.json, which Apache's broker ignores:
// {"deletedTopics":{"<topic>":<time of the deletion on the master, in ms>}}
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';

/** How long after a topic's deletion has reached a slave the topic's last messages can still arrive there. */
const messagesLateMs = 3_600_000;

/**
 * The topic deletions that a slave has copied from its master. The messages of a deleted topic stay in the slave's log,
 * and the slave would restore the topic from them if it became master. The deletions must therefore survive a restart.
 */
export class CopiedTopicDeletions {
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
