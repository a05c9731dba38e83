// MANIFEST: a log of version edits. Each is a sequence of fields: a varint tag, then its content. Tags used here:
//   1 comparator name | 2 number of the oldest live log | 3 next file number | 4 last sequence
//   6 deleted table: level, number
//   103 new table: level, number, size, smallest and largest key and sequence, custom fields until tag 1
//   200 the edit's column family | 201 add column family: name | 202 drop column family
import { ByteReader, encodeLengthPrefixed, encodeVarint } from './byte-reader.ts';
import { encodeLogRecord, readLogRecords } from './log-records.ts';

const Tag = {
  COMPARATOR: 1,
  LOG_NUMBER: 2,
  NEXT_FILE_NUMBER: 3,
  LAST_SEQUENCE: 4,
  DELETED_FILE: 6,
  PREVIOUS_LOG_NUMBER: 9,
  MIN_LOG_NUMBER: 10,
  NEW_FILE: 103,
  COLUMN_FAMILY: 200,
  COLUMN_FAMILY_ADD: 201,
  COLUMN_FAMILY_DROP: 202,
  MAX_COLUMN_FAMILY: 203,
  IN_ATOMIC_GROUP: 300,
} as const;
/** Unknown tags from this value upward can safely be skipped. */
const firstIgnorableTag = 8192;

/** The state of the default column family, according to the MANIFEST. */
export interface Manifest {
  /** File numbers of the live SST files. */
  readonly tables: ReadonlySet<number>;
  /** The number of the oldest live write-ahead log. Logs with a lower number have been flushed to SST files. */
  readonly logNumber: number;
  readonly lastSequence: number;
}

export function readManifest(bytes: Buffer): Manifest {
  const tables = new Set<number>();
  const numbers = { logNumber: 0, lastSequence: 0 };
  for (const record of readLogRecords(bytes)) applyEdit(new ByteReader(record), tables, numbers);
  return { tables, ...numbers };
}

/** Encodes a MANIFEST without SST files, for a database whose entries are all in the log. */
export function encodeManifest(logNumber: number, nextFileNumber: number, lastSequence: number): Buffer {
  const fields = [
    [Tag.COMPARATOR, encodeLengthPrefixed(Buffer.from('leveldb.BytewiseComparator'))],
    [Tag.LOG_NUMBER, encodeVarint(logNumber)],
    [Tag.PREVIOUS_LOG_NUMBER, encodeVarint(0)],
    [Tag.NEXT_FILE_NUMBER, encodeVarint(nextFileNumber)],
    [Tag.LAST_SEQUENCE, encodeVarint(lastSequence)],
  ] as const;
  return encodeLogRecord(Buffer.concat(fields.flatMap(([tag, content]) => [encodeVarint(tag), content])), 0);
}

function applyEdit(
  reader: ByteReader,
  tables: Set<number>,
  numbers: { logNumber: number; lastSequence: number },
): void {
  const addedTables: number[] = [];
  const deletedTables: number[] = [];
  let logNumber: number | null = null;
  let family = 0;
  while (!reader.atEnd) {
    const tag = reader.varint();
    if (tag === Tag.LOG_NUMBER) logNumber = reader.varint();
    else if (tag === Tag.LAST_SEQUENCE) numbers.lastSequence = reader.varint();
    else if (tag === Tag.COLUMN_FAMILY) family = reader.varint();
    else if (tag === Tag.DELETED_FILE) deletedTables.push(fileNumber(reader));
    else if (tag === Tag.NEW_FILE) addedTables.push(newFile(reader));
    else skip(tag, reader);
  }
  if (family !== 0) return;
  for (const number of deletedTables) tables.delete(number);
  for (const number of addedTables) tables.add(number);
  numbers.logNumber = logNumber ?? numbers.logNumber;
}

function fileNumber(reader: ByteReader): number {
  reader.varint(); // Skip the level.
  return reader.varint();
}

function newFile(reader: ByteReader): number {
  const number = fileNumber(reader);
  reader.varint();
  reader.sized();
  reader.sized();
  reader.varint();
  reader.varint();
  while (reader.varint() !== 1) reader.sized();
  return number;
}

function skip(tag: number, reader: ByteReader): void {
  if (tag === Tag.COLUMN_FAMILY_DROP) return;
  if (tag === Tag.COMPARATOR || tag === Tag.COLUMN_FAMILY_ADD || tag >= firstIgnorableTag) reader.sized();
  else if (numberTags.has(tag)) reader.varint();
  else throw new Error(`a field ${tag}`);
}

const numberTags: ReadonlySet<number> = new Set([
  Tag.NEXT_FILE_NUMBER,
  Tag.PREVIOUS_LOG_NUMBER,
  Tag.MIN_LOG_NUMBER,
  Tag.MAX_COLUMN_FAMILY,
  Tag.IN_ATOMIC_GROUP,
]);
