// epochFileCheckpoint, UTF-8 text, every line ends with LF:
//   <number of entries>
//   <CRC-32 & 0x7fffffff over all entry lines with their line ends; 0 switches the check off>
//   <epoch>-<startOffset>      one line per entry, ascending
// An empty list has no file. The previous content is kept in `<file>.bak`, which is read if the file is corrupt.
// Source: EpochFileCache and CheckpointFile, 5.3.3.
import { dirname } from 'node:path';
import { javaCrc32 } from '../base/bytes.ts';
import type { Disk } from '../base/disk.ts';
import { replaceFileDurably } from '../base/durable-file.ts';
import { SwitchlabError } from '../base/errors.ts';
import type { EpochStart } from './epoch-list.ts';

export function formatEpochFile(epochs: readonly EpochStart[]): string {
  const lines = epochs.map(({ epoch, startOffset }) => `${epoch}-${startOffset}\n`).join('');
  return `${epochs.length}\n${javaCrc32(Buffer.from(lines))}\n${lines}`;
}

/** Parses an epoch file. Returns null if the text is empty or corrupt. */
export function parseEpochFile(text: string): readonly EpochStart[] | null {
  const [count, crc, ...lines] = text.split('\n');
  if (lines.pop() !== '' || lines.length === 0 || Number(count) !== lines.length) return null;
  if (crc !== '0' && Number(crc) !== javaCrc32(Buffer.from(`${lines.join('\n')}\n`))) return null;
  const epochs = lines.map(parseEntry);
  return epochs.includes(null) ? null : (epochs as EpochStart[]);
}

function parseEntry(line: string): EpochStart | null {
  const match = /^(\d+)-(\d+)$/.exec(line);
  return match === null ? null : { epoch: Number(match[1]), startOffset: Number(match[2]) };
}

/**
 * Reads the epochs from `path`, falling back to its `.bak` if it is missing or corrupt. Returns an empty list if
 * neither exists. Throws STORE_CORRUPT if no copy is valid, because truncating the log by guesswork could lose records.
 */
export function readEpochFile(disk: Disk, path: string): readonly EpochStart[] {
  const files = [path, `${path}.bak`].filter((file) => disk.exists(file));
  const texts = files.map((file) => disk.readText(file));
  for (const text of texts) {
    const epochs = parseEpochFile(text);
    if (epochs !== null) return epochs;
  }
  if (texts.every((text) => text === '')) return [];
  throw new SwitchlabError('STORE_CORRUPT', `Epoch file ${path}: neither it nor its .bak is whole.`);
}

/**
 * Replaces the epoch file atomically and durably, so that an epoch's entry is on disk before any log data of that
 * epoch.
 */
export function writeEpochFile(disk: Disk, path: string, epochs: readonly EpochStart[]): void {
  if (epochs.length === 0) {
    // Remove the backup first: if only the backup survived a crash, it would be loaded.
    for (const file of [`${path}.bak`, path]) disk.remove(file);
    return disk.syncDirectory(dirname(path));
  }
  // Do not overwrite a valid backup with a corrupt file.
  const backsUp = disk.exists(path) && parseEpochFile(disk.readText(path)) !== null;
  replaceFileDurably(disk, path, formatEpochFile(epochs), { backsUp });
}
