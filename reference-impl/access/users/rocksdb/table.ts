// SST file, little-endian. Footer, 53 bytes:
//   0 checksum type u8 | 1 meta index handle | .. index handle | 41 format version u32 | 45 magic u64
//   A handle (`Place`) is offset and size, as varints. Each block is followed by compression u8 and checksum u32.
// Block: entries | restart points, u32 each | number of restart points u32
//   entry: shared key length varint | unshared key length varint | value size varint | unshared key bytes | value
//   An index entry's value is a block handle, with no value size. Data keys end in type u8 and a 56-bit sequence.
import { ByteReader } from './byte-reader.ts';
import { type RocksDbEntry, EntryType } from './entry.ts';

const footerSize = 53;
const magic = 0x88e241b785f4cff7n;
/** The SST format version that Apache RocketMQ configures. Other versions have a different index format. */
const formatVersion = 5;

interface Place {
  readonly offset: number;
  readonly size: number;
}

/** Reads all entries of an uncompressed SST file. Throws if it is corrupt or in another format. */
export function readSstFile(table: Buffer): RocksDbEntry[] {
  const footer = table.subarray(-footerSize);
  if (footer.length < footerSize || footer.readBigUInt64LE(45) !== magic) throw new Error('not a table');
  const version = footer.readUInt32LE(41);
  if (version !== formatVersion) throw new Error(`a table of format ${version}`);
  const places = new ByteReader(footer, 1);
  readPlace(places);
  return blocksOf(table, readPlace(places)).flatMap((place) => dataEntries(block(table, place)));
}

function readPlace(reader: ByteReader): Place {
  return { offset: reader.varint(), size: reader.varint() };
}

/** Returns a block's entries, without its restart points and trailer. */
function block(table: Buffer, { offset, size }: Place): Buffer {
  const bytes = new ByteReader(table, offset).take(size + 1);
  if (bytes[size] !== 0) throw new Error(`compression ${bytes[size]}`);
  const restarts = bytes.readUInt32LE(size - 4) & 0x7fffffff;
  return new ByteReader(bytes).take(size - 4 - 4 * restarts);
}

function blocksOf(table: Buffer, index: Place): Place[] {
  const reader = new ByteReader(block(table, index));
  const places: Place[] = [];
  while (!reader.atEnd) {
    if (reader.varint() !== 0) throw new Error('an index with shortened places');
    reader.sized();
    places.push(readPlace(reader));
  }
  return places;
}

function dataEntries(bytes: Buffer): RocksDbEntry[] {
  const reader = new ByteReader(bytes);
  const entries: RocksDbEntry[] = [];
  let key: Buffer = Buffer.alloc(0);
  while (!reader.atEnd) {
    const shared = reader.varint();
    const unsharedBytes = reader.varint();
    const valueSize = reader.varint();
    key = Buffer.concat([key.subarray(0, shared), reader.take(unsharedBytes)]);
    entries.push(entry(key, reader.take(valueSize)));
  }
  return entries;
}

function entry(internalKey: Buffer, value: Buffer): RocksDbEntry {
  const end = internalKey.length - 8;
  const type = internalKey.readUInt8(end);
  const sequence = internalKey.readUIntLE(end + 1, 3) + internalKey.readUInt32LE(end + 4) * 2 ** 24;
  const key = internalKey.toString('utf8', 0, end);
  if (type === EntryType.VALUE) return { key, sequence, value: value.toString() };
  if (type === EntryType.DELETION || type === EntryType.SINGLE_DELETION) return { key, sequence, value: null };
  throw new Error(`an entry of type ${type}`);
}
