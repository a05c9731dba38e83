/** One version of a key. The highest sequence number wins; a null value is a tombstone. */
export interface RocksDbEntry {
  readonly key: string;
  readonly sequence: number;
  readonly value: string | null;
}

/** Entry types, shared by SST files and the write-ahead log. */
export const EntryType = { DELETION: 0, VALUE: 1, SINGLE_DELETION: 7 } as const;
