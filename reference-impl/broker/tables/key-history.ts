import { addKeys, type TableKeys } from './table.ts';

/** Each slave closes a period about once a second. A slave that has missed more than these copies whole tables. */
const periodsMax = 256;
/** Without slaves nobody closes a period, so this bounds the memory that the keys of deleted entries take. */
const openKeysMax = 200_000;

/** Which keys changed lately, so that a slave can be sent only their entries. */
export class KeyHistory {
  #closed: TableKeys[] = [];
  #open: TableKeys = new Map();
  /** The number of periods that have been closed. */
  #mark = 0;

  add(table: string, keys: Iterable<string>): void {
    addKeys(this.#open, table, keys);
    if (this.#open.get(table)!.size <= openKeysMax) return;
    this.mark();
    this.#closed = [];
  }

  /** Returns a number that stands for the present moment in `since`. */
  mark(): number {
    if (this.#open.size === 0) return this.#mark;
    this.#closed.push(this.#open);
    this.#open = new Map();
    if (this.#closed.length > periodsMax) this.#closed.shift();
    return ++this.#mark;
  }

  /** The keys that changed after `mark`, or null if that is not known. */
  since(mark: number): TableKeys | null {
    const count = this.#mark - mark;
    if (!(count >= 0 && count <= this.#closed.length)) return null;
    const changed: TableKeys = new Map();
    for (const period of [...this.#closed.slice(this.#closed.length - count), this.#open]) {
      for (const [table, keys] of period) addKeys(changed, table, keys);
    }
    return changed;
  }
}
