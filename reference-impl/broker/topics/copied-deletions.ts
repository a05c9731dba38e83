// The format of config/deletedTopics.json, which Apache's broker ignores:
// {"deletedTopics":{"<topic>":<time of the deletion on the master, in ms>}}
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';

/** How long after a topic's deletion has reached a slave the topic's last messages can still arrive there. */
const messagesLateMs = 3_600_000;

/**
 * The topic deletions that a slave has learned from its master's table and not from the log, as with every Apache master.
 * The queues of such a topic stay, because that master may only have lost it. The slave would restore the topic from them
 * if it became master, so the deletions must survive a restart.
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
