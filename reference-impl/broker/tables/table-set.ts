import type { Clock, Timer } from '../../base/clock.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { fingerprint, type JournalLine, type TableJournal } from './journal.ts';
import { KeyHistory } from './key-history.ts';
import { addKeys, changeOf, type Table, type TableChange, type TableChanges, type TableKeys } from './table.ts';

/** The file of a smaller table is written with every save, so that Apache's broker finds it current after a crash. */
const largeTableSize = 256;
/** The file of a larger table waits this long for each of its entries, which keeps its share of the time constant. */
const fileDelayMsPerEntry = 2;
const journalBytesMin = 1 << 20;
const journalBytesPerEntry = 1024;

/**
 * Saves the tables of a broker at a cost that depends on the change, and not on their size. A change is durable once it
 * is in the journal. The tables' own files follow, and a checkpoint empties the journal.
 *
 * A file never has a change that the journal lacks. Replaying the whole journal on any content that this broker gave
 * the file therefore yields the last state.
 */
export class TableSet {
  /** The keys that this broker has changed itself. */
  readonly history = new KeyHistory();
  readonly #journal: TableJournal;
  readonly #clock: Clock;
  readonly #tables = new Map<string, Table>();
  /** The lines that the previous process left, until `start`. */
  #leftLines: readonly JournalLine[] | null = null;
  /** Whether another program has written one of the files since the journal was written. */
  #isRewritten = false;
  #logOffset: number | undefined;
  /** The changes that the journal lacks. A table without keys has a new version. */
  readonly #unjournalled: TableKeys = new Map();
  /** The tables that have changes in the journal. */
  readonly #journalled = new Set<Table>();
  /** The tables whose file has their present content. */
  readonly #current = new Set<Table>();
  readonly #fileTimers = new Map<Table, Timer>();
  #watched: TableKeys | null = null;

  constructor(journal: TableJournal, clock: Clock) {
    this.#journal = journal;
    this.#clock = clock;
  }

  get all(): Iterable<Table> {
    return this.#tables.values();
  }

  /** Adds a table that has loaded its file, and gives it the journalled changes. Throws BODY_MALFORMED. */
  open(table: Table): void {
    const { name, file } = table;
    const lines = (this.#leftLines ??= this.#journal.read());
    this.#tables.set(name, table);
    const found = fingerprint(file.text);
    if (!file.isBackup && !lines.some(({ files }) => files?.[name] === found)) {
      this.#isRewritten = true;
      return;
    }
    for (const change of lines.flatMap(({ changes }) => changes?.[name] ?? [])) {
      for (const [key, entry] of change.entries) table.take(key, entry);
      if (change.version !== undefined) table.version?.assign(change.version);
      this.#journalled.add(table);
    }
  }

  /**
   * Begins a new journal, once every table is open.
   * @returns the offset from which the commit log may have changes that the tables lack
   */
  start(logEnd: number): number {
    // Old changes in the log must not undo what another program has done since.
    const left = this.#isRewritten ? undefined : this.#leftLines?.findLast((line) => line.logOffset !== undefined);
    this.#leftLines = [];
    this.#logOffset = Math.min(left?.logOffset ?? logEnd, logEnd);
    this.#checkpoint();
    return this.#logOffset;
  }

  /** Leaves every change in the tables' own files. Call it only when the tables reflect the whole log. */
  stop(): void {
    for (const timer of this.#fileTimers.values()) timer.cancel();
    this.#logOffset = undefined;
    this.#checkpoint();
    this.#journal.close();
  }

  /** Notes that this broker has changed entries of a table, or only its version. */
  changed(table: Table, keys: readonly string[]): void {
    this.#noteUnsaved(table, keys);
    this.history.add(table.name, keys);
    if (this.#watched !== null) addKeys(this.#watched, table.name, keys);
  }

  /** Runs `work`, and adds the keys that it changes before it returns to `keys`. */
  watch<T>(keys: TableKeys, work: () => T): T {
    this.#watched = keys;
    try {
      return work();
    } finally {
      this.#watched = null;
    }
  }

  /** The present entries of these keys. Unknown tables are left out. */
  changesOf(keys: TableKeys): TableChanges {
    const tables = [...this.all].filter(({ name }) => keys.has(name));
    return Object.fromEntries(tables.map((table) => [table.name, changeOf(table, keys.get(table.name)!)]));
  }

  /** Takes over and saves a master's changes. Throws BODY_MALFORMED. */
  take(changes: TableChanges): void {
    for (const table of this.all) {
      const change = changes[table.name];
      if (change !== undefined) this.#take(table, change);
      if (change !== undefined && this.#unjournalled.has(table.name)) this.save(table);
    }
  }

  /** Writes the changes of these tables to the journal, where they survive the end of the process. */
  journal(...tables: readonly Table[]): boolean {
    const changed = tables.filter(({ name }) => this.#unjournalled.has(name));
    if (changed.length === 0) return true;
    const keys: TableKeys = new Map(changed.map(({ name }) => [name, this.#unjournalled.get(name)!]));
    if (!this.#journal.append({ changes: this.changesOf(keys) })) return false;
    for (const table of changed) {
      this.#unjournalled.delete(table.name);
      this.#journalled.add(table);
    }
    return true;
  }

  /** Like `journal`, but also starts to make the changes durable, and has the table's file written. */
  save(table: Table): void {
    if (this.#current.has(table)) return;
    if (table.size < largeTableSize) return this.#writeFile(table);
    if (this.journal(table)) void this.#journal.sync();
    if (this.#fileTimers.has(table)) return;
    const timer = this.#clock.after(table.size * fileDelayMsPerEntry, () => {
      this.#fileTimers.delete(table);
      this.#writeFile(table);
    });
    this.#fileTimers.set(table, timer);
  }

  /** Saves the changes of these keys' tables, and resolves to whether they have become durable. */
  async saveDurably(keys: TableKeys): Promise<boolean> {
    const tables = [...this.all].filter(({ name }) => keys.has(name));
    if (!this.journal(...tables)) return false;
    for (const table of tables) this.save(table);
    return await this.#journal.sync();
  }

  /** Records that the saved tables reflect every change in the commit log before `logOffset`. */
  reached(logOffset: number): void {
    if (logOffset === this.#logOffset) return;
    this.#logOffset = logOffset;
    this.#journal.append({ logOffset });
  }

  /** Empties the journal if it has outgrown the tables, or begins it again after an I/O error. */
  tidy(): void {
    const entries = [...this.all].reduce((sum, { size }) => sum + size, 0);
    const isLong = this.#journal.bytes > journalBytesMin + entries * journalBytesPerEntry;
    if (isLong || !this.#journal.isOpen) this.#checkpoint();
  }

  #take(table: Table, { entries, version, isWhole }: TableChange): void {
    const listed = new Set(entries.map(([key]) => key));
    const unlisted = isWhole === true ? [...table.keys()].filter((key) => !listed.has(key)) : [];
    for (const [key, entry] of [...entries, ...unlisted.map((key) => [key, null] as const)]) {
      if (writeFastjson(table.entry(key)) === writeFastjson(entry)) continue;
      table.take(key, entry);
      this.#noteUnsaved(table, [key]);
    }
    if (version === undefined || table.version === undefined || table.version.equals(version)) return;
    table.version.assign(version);
    this.#noteUnsaved(table, []);
  }

  #noteUnsaved(table: Table, keys: readonly string[]): void {
    addKeys(this.#unjournalled, table.name, keys);
    this.#current.delete(table);
  }

  #writeFile(table: Table): void {
    if (this.#current.has(table)) return;
    const text = table.text();
    // Without a journal the file is all there is. Its unknown fingerprint then keeps old lines from being replayed.
    if (this.#journal.isOpen) {
      const isAnnounced = this.journal(table) && this.#journal.append({ files: { [table.name]: fingerprint(text) } });
      if (!isAnnounced) return;
      this.#journalled.add(table);
      void this.#journal.sync();
    }
    if (table.file.save(text)) this.#current.add(table);
  }

  #checkpoint(): void {
    for (const table of this.all) {
      const isChanged = this.#journalled.has(table) || this.#unjournalled.has(table.name);
      if (!isChanged) continue;
      const text = table.text();
      this.journal(table);
      this.#journal.append({ files: { [table.name]: fingerprint(text) } });
      if (!table.file.saveDurably(text)) return;
      this.#journalled.delete(table);
      this.#unjournalled.delete(table.name);
      this.#current.add(table);
    }
    const files = Object.fromEntries(Array.from(this.all, ({ name, file }) => [name, fingerprint(file.text)]));
    this.#journal.begin({ files, logOffset: this.#logOffset });
  }
}
