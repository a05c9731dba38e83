// One record of the write-ahead log, little-endian:  0 sequence of its first entry i64 | 8 entries i32 | 12 entries
//   type u8 [column family varint] key [value], each after its length
import { ByteReader, encodeLengthPrefixed } from './byte-reader.ts';
import { type RocksDbEntry, EntryType } from './entry.ts';

/** Entry types for non-default column families. The family's id follows the type. */
const inFamily = { DELETION: 4, VALUE: 5, SINGLE_DELETION: 8 } as const;
const LOG_DATA = 3;
const NOOP = 13;

/** Decodes a write batch, and returns only the entries of the default column family. */
export function readWriteBatch(batch: Buffer): RocksDbEntry[] {
  const reader = new ByteReader(batch);
  const entries: RocksDbEntry[] = [];
  let sequence = reader.uint64();
  reader.uint32();
  while (!reader.atEnd) {
    const type = reader.byte();
    if (type === NOOP) continue;
    if (type === LOG_DATA) {
      reader.sized();
      continue;
    }
    const isOther = type === inFamily.DELETION || type === inFamily.VALUE || type === inFamily.SINGLE_DELETION;
    const family = isOther ? reader.varint() : 0;
    const hasValue = type === EntryType.VALUE || type === inFamily.VALUE;
    if (!isOther && !hasValue && type !== EntryType.DELETION && type !== EntryType.SINGLE_DELETION) {
      throw new Error(`an entry of type ${type}`);
    }
    const key = reader.sized().toString();
    const value = hasValue ? reader.sized().toString() : null;
    if (family === 0) entries.push({ key, sequence, value });
    sequence++;
  }
  return entries;
}

/**
 * Encodes changes as one write batch, whose first entry gets the sequence number `sequence`.
 * @param changes the new values by key; null deletes the key
 */
export function encodeWriteBatch(sequence: number, changes: ReadonlyMap<string, string | null>): Buffer {
  const head = Buffer.alloc(12);
  head.writeBigUInt64LE(BigInt(sequence), 0);
  head.writeUInt32LE(changes.size, 8);
  const entries = [...changes].map(([key, value]) =>
    value === null
      ? [Buffer.of(EntryType.DELETION), encodeLengthPrefixed(Buffer.from(key))]
      : [Buffer.of(EntryType.VALUE), encodeLengthPrefixed(Buffer.from(key)), encodeLengthPrefixed(Buffer.from(value))],
  );
  return Buffer.concat([head, ...entries.flat()]);
}
