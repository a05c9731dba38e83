// Reads a broker's epoch files, which have this layout:
// epochFileCheckpoint: count | CRC-32 & 0x7fffffff of the entries, or 0 | one `epoch-startOffset` line per entry
// epochFileCheckpoint.bak: the previous contents
import { readFileSync, statSync } from 'node:fs';
import { javaCrc32 } from '../../../../reference-impl/base/bytes.ts';

export interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}

/**
 * How an epoch file is damaged. `folder`: a folder exists in place of the file. `stops`: the damage makes the broker
 * exit. `lost`: the broker runs, but without its epochs.
 */
export type EpochDamage = 'folder' | 'stops' | 'lost';

export interface StoredEpochs {
  /** The epochs in ascending order; empty if there is no epoch file. */
  readonly epochs: readonly EpochStart[];
  /** How the epoch file is damaged; null if it is valid or does not exist yet. */
  readonly epochDamage: EpochDamage | null;
}

export function readEpochs(file: string): StoredEpochs {
  if (statSync(file, { throwIfNoEntry: false })?.isDirectory()) return { epochs: [], epochDamage: 'folder' };
  const mainEntries = entriesOf(file);
  // RocketMQ falls back to the .bak file if the entries are invalid, but not if the count or CRC is missing.
  const read =
    mainEntries === 'stops' || (mainEntries !== 'lost' && mainEntries.length > 0)
      ? mainEntries
      : entriesOf(`${file}.bak`);
  return typeof read === 'string' ? { epochs: [], epochDamage: read } : { epochs: read, epochDamage: null };
}

function entriesOf(file: string): readonly EpochStart[] | 'stops' | 'lost' {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return [];
  const [count = '', crc = '', ...lines] = readFileSync(file, 'utf8')
    .replace(/\r?\n$/, '')
    .split(/\r?\n/);
  if (![count, crc].every((number) => /^\d+$/.test(number))) return 'stops';
  const entries = lines.flatMap((line) => {
    const [, epoch, startOffset] = /^(\d+)-(\d+)$/.exec(line) ?? [];
    return epoch === undefined ? [] : [{ epoch: Number(epoch), startOffset: Number(startOffset) }];
  });
  const isWhole = crc === '0' || Number(crc) === javaCrc32(Buffer.from(lines.map((line) => `${line}\n`).join('')));
  return isWhole && entries.length === Number(count) ? entries : 'lost';
}
