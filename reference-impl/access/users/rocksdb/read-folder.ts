import { join } from 'node:path';
import type { Disk } from '../../../base/disk.ts';
import { errorText, SwitchlabError } from '../../../base/errors.ts';
import type { RocksDbEntry } from './entry.ts';
import { readLogRecords } from './log-records.ts';
import { readManifest } from './manifest.ts';
import { readSstFile } from './table.ts';
import { readWriteBatch } from './write-batch.ts';

export interface RocksDbContent {
  readonly values: ReadonlyMap<string, string>;
  readonly sequence: number;
}

/**
 * Reads the RocksDB database that a stopped or killed broker left in `folder`. A missing database is treated as empty.
 * Throws STORE_CORRUPT.
 */
export function readRocksDbFolder(disk: Disk, folder: string): RocksDbContent {
  const newest = new Map<string, RocksDbEntry>();
  if (!disk.exists(join(folder, 'CURRENT'))) return { values: new Map(), sequence: 0 };
  const parse = <T>(file: string, parser: (bytes: Buffer) => T) => parseFile(disk, join(folder, file), parser);
  const manifest = parse(disk.readText(join(folder, 'CURRENT')).trim(), readManifest);
  const logs = disk
    .list(folder)
    .map(({ name }) => name)
    .filter((name) => /^\d+\.log$/.test(name) && Number.parseInt(name, 10) >= manifest.logNumber)
    .sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
  const entries = [
    ...[...manifest.tables].map((number) => parse(`${formatFileNumber(number)}.sst`, readSstFile)),
    ...logs.map((log) => parse(log, (bytes) => readLogRecords(bytes).flatMap(readWriteBatch))),
  ].flat();
  let sequence = manifest.lastSequence;
  for (const entry of entries) {
    if (entry.sequence >= (newest.get(entry.key)?.sequence ?? 0)) newest.set(entry.key, entry);
    sequence = Math.max(sequence, entry.sequence);
  }
  const values = new Map<string, string>();
  for (const { key, value } of newest.values()) if (value !== null) values.set(key, value);
  return { values, sequence };
}

export function formatFileNumber(number: number): string {
  return String(number).padStart(6, '0');
}

function parseFile<T>(disk: Disk, path: string, parser: (bytes: Buffer) => T): T {
  try {
    return parser(readBytes(disk, path));
  } catch (thrown) {
    throw new SwitchlabError('STORE_CORRUPT', `${path}: ${errorText(thrown)}.`, { cause: thrown });
  }
}

function readBytes(disk: Disk, path: string): Buffer {
  const bytes = Buffer.alloc(disk.size(path));
  const file = disk.open(path, 'r');
  try {
    let length = 0;
    while (length < bytes.length) {
      const read = file.read(bytes, length, bytes.length - length, length);
      if (read === 0) break;
      length += read;
    }
    return bytes.subarray(0, length);
  } finally {
    file.close();
  }
}
