import { assert } from '../base/assert.ts';
import { type RaftEntry, entrySize, nextEntryPosition, segmentFillerBytes } from './entry.ts';

/** A read-only view of the log on disk. The driver appends to it from `RaftReady.entries`. */
export interface StoredLog {
  /** Index of the first retained entry, or 0 for an empty log. Older segments may have been deleted. */
  readonly beginIndex: number;
  /** Index of the last entry, or -1 for an empty log. */
  readonly endIndex: number;
  entry(index: number): RaftEntry | undefined;
}

/**
 * The Raft log: the entries on disk, overlaid with "unstable" entries that have not been written yet. The unstable
 * entries can start at any index, so they can replace the end of the stored log.
 */
export class RaftLog {
  readonly #stored: StoredLog;
  readonly #segmentBytes: number;
  #unstable: RaftEntry[] = [];
  /**
   * The first index of the log after `beginAnew` has discarded the old entries. Null again once the new entries are
   * stored.
   */
  #anewFrom: number | null = null;

  constructor(stored: StoredLog, segmentBytes: number) {
    this.#stored = stored;
    this.#segmentBytes = segmentBytes;
  }

  get endIndex(): number {
    return this.#unstable.at(-1)?.index ?? this.#stored.endIndex;
  }

  /** Index of the first entry, or -1 for an empty log. */
  get beginIndex(): number {
    return this.endIndex < 0 ? -1 : (this.#anewFrom ?? this.#stored.beginIndex);
  }

  /** Whether the stored log must be discarded before the unstable entries are written. */
  get beginsAnew(): boolean {
    return this.#anewFrom !== null;
  }

  get endTerm(): number {
    return this.entry(this.endIndex)?.term ?? -1;
  }

  /** The last index whose entry is on disk and not about to be replaced. */
  get stableIndex(): number {
    const first = this.#unstable[0];
    return first === undefined ? this.#stored.endIndex : first.index - 1;
  }

  entry(index: number): RaftEntry | undefined {
    const first = this.#unstable[0];
    if (this.#anewFrom !== null && index < this.#anewFrom) return undefined;
    if (first === undefined || index < first.index) return this.#stored.entry(index);
    return this.#unstable[index - first.index];
  }

  positionAt(index: number, size: number): number {
    const before = this.entry(index - 1);
    // If older segments were deleted, the first entry keeps its position.
    const end = before === undefined ? (this.entry(index)?.pos ?? 0) : before.pos + entrySize(before.body);
    return nextEntryPosition(end, size, this.#segmentBytes);
  }

  /** Whether an entry from a peer has a valid index, size and position for this log. */
  accepts(entry: RaftEntry): boolean {
    const fits = entrySize(entry.body) + segmentFillerBytes <= this.#segmentBytes;
    const follows = entry.index >= 0 && entry.index <= this.endIndex + 1;
    return follows && fits && entry.pos === this.positionAt(entry.index, entrySize(entry.body));
  }

  /**
   * Whether a log can start with this entry. It must be at the start of a segment, because only whole segments are
   * deleted.
   */
  canBeginWith({ body, pos }: RaftEntry): boolean {
    return entrySize(body) + segmentFillerBytes <= this.#segmentBytes && pos % this.#segmentBytes === 0;
  }

  append(entry: RaftEntry): void {
    this.replaceFrom(entry);
  }

  replaceFrom(entry: RaftEntry): void {
    assert(this.accepts(entry), `entry ${entry.index} is at the wrong position`);
    const first = this.#unstable[0];
    if (first === undefined || entry.index <= first.index) this.#unstable = [entry];
    else this.#unstable.splice(entry.index - first.index, Infinity, entry);
  }

  /** Discards the whole log and restarts it with `entry`, which may have any index. */
  beginAnew(entry: RaftEntry): void {
    this.#unstable = [entry];
    this.#anewFrom = entry.index;
  }

  /** Returns the entries that must be stored. The first one may replace a stored entry and everything after it. */
  unstable(): readonly RaftEntry[] {
    return this.#unstable.slice();
  }

  stored(entries: readonly RaftEntry[]): void {
    const last = entries.at(-1);
    const at = last === undefined ? -1 : this.#unstable.indexOf(last);
    // The tail was replaced while it was being written, so it must be written again.
    if (at < 0) return;
    this.#unstable.splice(0, at + 1);
    this.#anewFrom = null;
  }
}
