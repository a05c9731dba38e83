// Changes of tables have one form in the journal, in the commit log and between brokers:
//   {"<table>":{"entries":[[key, entry or null],…],"version":DataVersion,"isWhole":true},…}
// A null entry is a deletion. With "isWhole", so is every key that is not listed. Only "entries" is required.
import type { ConfigFile } from '../../base/config-file.ts';
import type { DataVersion } from '../../remoting/bodies/data-version.ts';
import type { TableVersion } from '../config-files/data-version.ts';

/** A table that a `TableSet` saves and copies entry by entry. It reports each of its own changes to that set. */
export interface Table {
  readonly name: string;
  readonly file: ConfigFile;
  readonly version?: TableVersion;
  readonly size: number;
  keys(): Iterable<string>;
  /** Everything that the table has for a key, as a JSON value, or null. */
  entry(key: string): unknown;
  /** Stores an entry that comes from the journal or from a master, and reports nothing. Throws BODY_MALFORMED. */
  take(key: string, entry: unknown): void;
  /** The content of the table's file, in Apache's format. */
  text(): string;
}

export type TableEntry = readonly [key: string, entry: unknown];

export interface TableChange {
  readonly entries: readonly TableEntry[];
  readonly version?: DataVersion;
  readonly isWhole?: boolean;
}

/** Changes by the name of their table. */
export type TableChanges = Readonly<Record<string, TableChange | undefined>>;

/** Keys by the name of their table. */
export type TableKeys = Map<string, Set<string>>;

export function addKeys(all: TableKeys, table: string, keys: Iterable<string>): void {
  const known = all.get(table) ?? new Set();
  for (const key of keys) known.add(key);
  all.set(table, known);
}

/** The present entries of these keys, with the table's version. */
export function changeOf(table: Table, keys: Iterable<string>): TableChange {
  return { entries: Array.from(keys, (key) => [key, table.entry(key)]), version: table.version?.copy() };
}
